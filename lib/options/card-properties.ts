/** The default properties of a check: those of the protocols' contract cards. */
import type { AnyProtocol, Contract, NodeId, Property, World } from "../protocol";

/** Where one protocol runs in several disjoint groups, such as Raft in each shard, each group is judged by itself. */
export function cardProperties(
  protocols: readonly AnyProtocol[],
  select: (card: Contract) => readonly Property[],
): readonly Property[] {
  const all = [...new Set(protocols)];
  const groups = all.filter(({ members = [] }) => members.length > 0);
  return all.flatMap(({ name, members = [], contract }) => {
    const isApart = (other: AnyProtocol): boolean =>
      other.name === name && !other.members!.some((node) => members.includes(node));
    const properties = contract ? select(contract) : [];
    return members.length > 0 && groups.some(isApart)
      ? properties.map((property) => among(members, property))
      : properties;
  });
}

function among(members: readonly NodeId[], property: Property): Property {
  const seenBy = (world: World): World => ({
    nodes: world.nodes.filter((node) => members.includes(node)),
    state: (node) => world.state(node),
    saved: (node) => world.saved(node),
    get messages() {
      return world.messages.filter(({ from, to }) => members.includes(from) || members.includes(to));
    },
    get history() {
      return world.history;
    },
  });
  const holds: Property["holds"] = (world) => property.holds(seenBy(world));
  return { ...property, name: `${property.name} (${members.join(", ")})`, holds };
}
