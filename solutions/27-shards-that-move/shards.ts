/** At most one group serves a shard. Its values, its clients' sequence numbers and a map number travel together. */
import { sequential } from "distlab";
import type { SequentialNode, Steps } from "distlab";

type ShardMap = { [shard: string]: string };
type Get = { shard: string; key: string; client: string; seq: number };
type Contents = { values: { [key: string]: string }; applied: { [client: string]: number } };
/** `number` is the map under which the shard came here or, once it is leaving, under which it goes. */
type Slot = { status: "serving" | "leaving" | "absent"; number: number; contents: Contents };
type State = { maps: ShardMap[]; slots: { [shard: string]: Slot } };
type Node = SequentialNode<State>;

const empty = (): Contents => ({ values: {}, applied: {} });

function* pollMaps(node: Node): Steps<void> {
  for (;;) {
    const maps = yield* node.call<ShardMap[]>("controller", { kind: "maps" });
    yield* node.local((state) => void (state.maps = maps));
    yield* node.sleep(200);
  }
}

/** Freezes the shard if a later map names another owner, and returns the handover that is open. */
const freeze = (node: Node, shard: string) =>
  node.local((state, out) => {
    const slot = state.slots[shard]!;
    const next = state.maps.findIndex((map, number) => number > slot.number && map[shard] !== node.self);
    if (slot.status === "serving" && next >= 0) {
      slot.status = "leaving";
      slot.number = next;
      out.save(state); // Otherwise a restart would serve the shard again.
    }
    return slot.status === "leaving" ? { ...slot, to: state.maps[slot.number]![shard]! } : null;
  });

function* handOver(node: Node, shard: string): Steps<void> {
  const open = yield* freeze(node, shard);
  if (open === null) return;
  const { to, number, contents } = open;
  yield* node.call(to, { kind: "install", shard, number, contents });
  yield* node.local((state, out) => {
    // The shard may have come back while the acknowledgement was on its way.
    if (state.slots[shard]!.number !== number) return;
    state.slots[shard] = { status: "absent", number, contents: empty() };
    out.save(state); // The new owner has the shard on its disk.
  });
}

function* watch(node: Node, shard: string): Steps<void> {
  for (;;) {
    yield* handOver(node, shard);
    yield* node.sleep(200);
  }
}

export const server = ({ first }: { first: ShardMap }) =>
  sequential({
    retryMs: 100,
    state: (saved: State | null): State => saved ?? { maps: [first], slots: {} },
    *main(node) {
      const shards = Object.keys(first);
      for (const shard of shards) {
        const status = first[shard] === node.self ? "serving" : "absent";
        yield* node.local(({ slots }) => void (slots[shard] ??= { status, number: 0, contents: empty() }));
      }
      yield* node.all([pollMaps(node), ...shards.map((shard) => watch(node, shard))]);
    },
    requests: {
      get: ({ shard, key }: Get, node) =>
        node.local(({ slots }): { ok: boolean; value?: string } => {
          const { status, contents } = slots[shard]!;
          return status === "serving" ? { ok: true, value: contents.values[key] ?? "" } : { ok: false };
        }),
      append: ({ shard, key, value, client, seq }: Get & { value: string }, node) =>
        node.local((state, out) => {
          const { status, contents } = state.slots[shard]!;
          if (status !== "serving") return { ok: false };
          if (seq <= (contents.applied[client] ?? 0)) return { ok: true };
          contents.applied[client] = seq;
          contents.values[key] = (contents.values[key] ?? "") + value;
          out.save(state); // The value and its sequence number survive together.
          return { ok: true };
        }),
      *install({ shard, number, contents }: { shard: string; number: number; contents: Contents }, node) {
        yield* node.local((state, out) => {
          if (number <= state.slots[shard]!.number) return;
          state.slots[shard] = { status: "serving", number, contents: JSON.parse(JSON.stringify(contents)) };
          out.save(state); // The reply lets the sender forget the shard.
        });
      },
    },
  });
