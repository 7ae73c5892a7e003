/** A partitioned log: each offset is a key of its own, and one compare-and-set both claims it and stores the record. */
import { keyValueService, sequential } from "distlab";
import type { SequentialNode } from "distlab";

/** Nothing here needs to be saved. */
type State = {
  /** For each partition, an offset below which every key is taken. It is only a guess at the end. */
  ends: { [partition: string]: number };
  /** The records that this server has seen, by key. A record never changes, so this cache is never stale. */
  seen: { [key: string]: string };
};

/** A poll must keep up with the appends, and still answer in time. */
const recordsPerPoll = 5;

const kv = keyValueService().at("kv");

function noteTaken(node: SequentialNode<State>, partition: string, offset: number) {
  return node.local(({ ends }) => void (ends[partition] = Math.max(ends[partition] ?? 0, offset + 1)));
}

function* recordAt(node: SequentialNode<State>, partition: string, offset: number) {
  const known = yield* node.local(({ seen }) => seen[`${partition}/${offset}`] ?? null);
  if (known !== null) return known;
  const record = yield* kv.read<string>(`${partition}/${offset}`);
  if (record === null) return null;
  yield* node.local(({ seen }) => (seen[`${partition}/${offset}`] = record));
  yield* noteTaken(node, partition, offset);
  return record;
}

export const server = () =>
  sequential({
    state: (): State => ({ ends: {}, seen: {} }),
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
        yield* node.local(({ seen }) => (seen[`${partition}/${offset}`] = record));
        return offset;
      },
      *poll({ partition, offset }: { partition: string; offset: number }, node) {
        const records: string[] = [];
        while (records.length < recordsPerPoll) {
          const record = yield* recordAt(node, partition, offset + records.length);
          if (record === null) break;
          records.push(record);
        }
        return records;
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
