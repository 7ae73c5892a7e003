// A group goes through the maps one at a time, and fetches the shards that it gains.
import { sequential } from "distlab";
import type { SequentialNode } from "distlab";

type Owners = { [shard: string]: string };
type Shard = { values: { [key: string]: string }; done: { [client: string]: number } };
type Disk = { entered: number; finished: number; shards: { [name: string]: Shard | null } };
type Node = SequentialNode<{ disk: Disk }>;
type Request = { shard: string; key: string; value: string; client: string; seq: number };

const change = (node: Node, edit: (disk: Disk) => unknown) =>
  node.local(({ disk }, out) => (edit(disk), out.save(disk)));

function* gain(node: Node, part: string, number: number, from: string) {
  const name = `${part} for ${number}`;
  while (yield* node.local(({ disk }) => !disk.shards[part])) {
    const shard = yield* node.call<Shard | null>(from, { kind: "fetch", name });
    yield* shard ? change(node, (disk) => (disk.shards[part] = shard)) : node.sleep(50);
  }
  yield* node.call(from, { kind: "drop", name });
}

export function server({ first }: { first: Owners }) {
  return sequential({
    retryMs: 100,
    state: (saved: Disk | null) => ({ disk: saved ?? { entered: -1, finished: -1, shards: {} } }),
    *main(node) {
      for (let maps = [first]; ;) {
        const number = yield* node.local(({ disk }) => disk.finished + 1);
        while (!maps[number]) {
          yield* node.sleep(100);
          maps = yield* node.call<Owners[]>("controller", { kind: "maps" });
        }
        const [old, now] = [maps[number - 1], maps[number]!];
        const mine = Object.keys(now).filter((part) => now[part] === node.self);
        yield* change(node, (disk) => {
          if (disk.entered === number) return;
          disk.entered = number;
          for (const part of Object.keys(now)) {
            if (!old && mine.includes(part)) disk.shards[part] = { values: {}, done: {} };
            if (old?.[part] !== node.self || mine.includes(part)) continue;
            [disk.shards[`${part} for ${number}`], disk.shards[part]] = [disk.shards[part]!, null];
          }
        });
        if (old)
          yield* node.all(
            mine.filter((part) => old[part] !== node.self).map((part) => gain(node, part, number, old[part]!)),
          );
        yield* change(node, (disk) => (disk.finished = number));
      }
    },
    requests: {
      fetch: ({ name }: { name: string }, node) => node.local(({ disk }) => disk.shards[name] ?? null),
      drop: ({ name }: { name: string }, node) => change(node, (disk) => (disk.shards[name] = null)),
      get: ({ shard, key }: Request, node) =>
        node.local(({ disk }) => ({ ok: Boolean(disk.shards[shard]), value: disk.shards[shard]?.values[key] ?? "" })),
      append: ({ shard, key, value, client, seq }: Request, node) =>
        node.local(({ disk }, out) => {
          const old = disk.shards[shard];
          if (!old || seq <= (old.done[client] ?? 0)) return { ok: Boolean(old) };
          disk.shards[shard] = {
            values: { ...old.values, [key]: (old.values[key] ?? "") + value },
            done: { ...old.done, [client]: seq },
          };
          out.save(disk);
          return { ok: true };
        }),
    },
  });
}
