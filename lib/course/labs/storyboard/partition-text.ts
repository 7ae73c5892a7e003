/** Describes which links are cut at each frame (step shown) of a lab's failing run, without the clients' links. */
import type { NodeId } from "../../../base/protocol";
import type { CutEvent, Trace } from "../../../base/trace/trace";
import type { StoryFrame } from "../evidence";

/** Directed links, each as a sender and a receiver. */
export type Links = CutEvent["links"];

/** Describes the links that are cut at a frame. Empty if there are none. */
export type CutsAt = (frame: StoryFrame) => string;

/**
 * Returns a function that describes the links that are cut at a frame.
 * @param permanentCuts links that stay cut after a shrunk schedule ends; the trace has no events for these cuts
 */
export function cutsOf(
  trace: Trace,
  clients: ReadonlySet<NodeId>,
  permanentCuts: { readonly afterStep: number; readonly links: Links },
): CutsAt {
  const nodes = trace.nodes.filter((node) => !clients.has(node));
  const cutLinksAt = cutLinksOf(trace);
  return ({ step, event }) =>
    formatLinks([...cutLinksAt(event), ...(step > permanentCuts.afterStep ? permanentCuts.links : [])], nodes);
}

/** Returns a function that gives the links that are cut before an event of the trace. */
export function cutLinksOf({ events }: Trace): (event: number) => Links {
  const changes = events.flatMap((change, place) => ("links" in change ? { ...change, place } : []));
  return (event) => {
    const cuts = new Map<number, Links>();
    for (const { kind, id, links, place } of changes) if (place < event) cuts.set(id, kind === "cut" ? links : []);
    return [...cuts.values()].flat();
  };
}

/** One node's cut links, for example `cannot reach B or west`. Empty if there are none. */
export function cutOffText(node: NodeId, links: Links, clients: ReadonlySet<NodeId>): string {
  const inner = links.filter((link) => !link.some((end) => clients.has(end)));
  const unreached = new Set(inner.flatMap(([from, to]) => (from === node ? to : [])));
  const unheard = new Set(inner.flatMap(([from, to]) => (to === node && !unreached.has(from) ? from : [])));
  return Object.entries({ reach: unreached, hear: unheard })
    .flatMap(([verb, peers]) => (peers.size === 0 ? [] : `cannot ${verb} ${[...peers].join(" or ")}`))
    .join(", ");
}

/** For example `A, D ↔ B, C and E → A`. */
function formatLinks(links: Links, nodes: readonly NodeId[]): string {
  const isCut = (from: NodeId, to: NodeId): boolean => links.some((link) => link[0] === from && link[1] === to);
  const disconnectedPeersOf = (from: NodeId): readonly NodeId[] =>
    nodes.filter((to) => isCut(from, to) && isCut(to, from));
  const listedNodes = new Set<NodeId>();
  const parts: string[] = [];
  for (const node of nodes.toSorted(
    (candidate, other) => disconnectedPeersOf(other).length - disconnectedPeersOf(candidate).length,
  )) {
    const otherSide = disconnectedPeersOf(node).filter((other) => !listedNodes.has(other));
    if (otherSide.length > 0 && !listedNodes.has(node)) {
      const sameSide = nodes.filter((other) => disconnectedPeersOf(other).join() === disconnectedPeersOf(node).join());
      for (const other of sameSide) listedNodes.add(other);
      parts.push(`${sameSide.join(", ")} ↔ ${otherSide.join(", ")}`);
    }
    const oneWayTargets = nodes.filter((to) => isCut(node, to) && !isCut(to, node));
    if (oneWayTargets.length > 0) parts.push(`${node} → ${oneWayTargets.join(", ")}`);
  }
  return parts.join(" and ");
}

/** Adds `links` to each frame at which the cut links differ from the previous frame's. */
export function withCuts(frames: readonly StoryFrame[], cutsAt: CutsAt, previousText = ""): readonly StoryFrame[] {
  const texts = frames.map(cutsAt);
  return frames.map((frame, index) => {
    if (texts[index] === (texts[index - 1] ?? previousText)) return frame;
    return { ...frame, links: texts[index] === "" ? "links healed" : `links cut: ${texts[index]}` };
  });
}
