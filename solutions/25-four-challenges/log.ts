/** A partitioned log: each offset is a key of its own, and one compare-and-set both claims it and stores the record. */
import { keyValueService, sequential } from "distlab";
import type { SequentialNode } from "distlab";

/** For each partition, an offset below which every key is taken. It is only a guess at the end, and need not be saved. */
type State = { ends: { [partition: string]: number } };

const kv = keyValueService().at("kv");

function noteTaken(node: SequentialNode<State>, partition: string, offset: number) {
  return node.local(({ ends }) => void (ends[partition] = Math.max(ends[partition] ?? 0, offset + 1)));
}

export const server = () =>
  sequential({
    state: (): State => ({ ends: {} }),
    retryMs: 100,
    requests: {
      *append({ partition, record }: { partition: string; record: string }, node) {
        // An offset is tried only when all before it are taken, so no crash can leave a gap.
        let offset = yield* node.local(({ ends }) => ends[partition] ?? 0);
        while (!(yield* kv.compareAndSet(`${partition}/${offset}`, null, record))) {
          yield* noteTaken(node, partition, offset);
          offset += 1;
        }
        yield* noteTaken(node, partition, offset);
        return offset;
      },
      *poll({ partition, offset }: { partition: string; offset: number }, node) {
        const record = yield* kv.read<string>(`${partition}/${offset}`);
        if (record === null) return [];
        yield* noteTaken(node, partition, offset);
        return [record];
      },
      *commit({ partition, offset }: { partition: string; offset: number }) {
        // A plain write could replace a higher offset that another server has committed meanwhile.
        while (true) {
          const old = yield* kv.read<number>(`${partition}/committed`);
          if (offset <= (old ?? 0)) return;
          if (yield* kv.compareAndSet(`${partition}/committed`, old, offset)) return;
        }
      },
      *committed({ partition }: { partition: string }) {
        return (yield* kv.read<number>(`${partition}/committed`)) ?? 0;
      },
    },
  });
