// Keeps six records under each key, and gives a poll all that follow its offset there.
import { keyValueService, sequential } from "distlab";

const kv = keyValueService().at("kv");
const size = 6;

export const server = () =>
  sequential({
    state: () => ({ last: {} as { [partition: string]: number } }),
    retryMs: 200,
    requests: {
      *append({ partition, record }: { partition: string; record: string }, node) {
        let chunk = yield* node.local(({ last }) => last[partition] ?? 0);
        while (true) {
          const old = yield* kv.read<string[]>(`${partition} ${chunk}`);
          const records = old ?? [];
          if (records.length === size) {
            const next = ++chunk;
            yield* node.local(({ last }) => (last[partition] = next));
          } else if (yield* kv.compareAndSet(`${partition} ${chunk}`, old, [...records, record])) {
            return chunk * size + records.length;
          }
        }
      },
      *poll({ partition, offset }: { partition: string; offset: number }) {
        const records = yield* kv.read<string[]>(`${partition} ${Math.floor(offset / size)}`);
        return (records ?? []).slice(offset % size);
      },
      *commit({ partition, offset }: { partition: string; offset: number }) {
        let old: number | null;
        do old = yield* kv.read<number>(partition);
        while ((old ?? 0) < offset && !(yield* kv.compareAndSet(partition, old, offset)));
      },
      *committed({ partition }: { partition: string }) {
        return (yield* kv.read(partition)) ?? 0;
      },
    },
  });
