/**
 * Shards that move
 *
 * Write one group of a sharded key-value store. A controller keeps giving shards to other groups, and clients must
 * not notice: every append takes effect once, and every read is up to date. Chapter 27 has the rules and the stages.
 *
 *   get { shard, key, client, seq }             reply { ok: true, value }; "" if the key was never written
 *   append { shard, key, value, client, seq }   reply { ok: true }
 *
 * Reply { ok: false } if you cannot serve the shard now. `first` is map 0, and all maps so far are returned by
 * `yield* node.call<ShardMap[]>("controller", { kind: "maps" })`. You may also write the group with handlers.
 */
import { sequential } from "distlab";

type ShardMap = { [shard: string]: string };
type Get = { shard: string; key: string; client: string; seq: number };
type State = { map: ShardMap; values: { [key: string]: string } };

export const server = ({ first }: { servers: string[]; first: ShardMap }) =>
  sequential({
    retryMs: 100,
    state: (): State => ({ map: first, values: {} }),
    requests: {
      *get({ key }: Get, node) {
        return { ok: true, value: yield* node.local(({ values }) => values[key] ?? "") };
      },
      *append({ key, value }: Get & { value: string }, node) {
        yield* node.local(({ values }) => (values[key] = (values[key] ?? "") + value));
        return { ok: true };
      },
    },
  });
