// Does without the key-value service: the first server keeps everything on its disk, and the others forward to it.
import { sequential } from "distlab";
import type { ChallengeConfig, Data, SequentialNode } from "distlab";

type Request = { kind: string; partition: string; record?: string; offset?: number; id?: Data };
type State = { partitions: { [name: string]: { records: string[]; committed: number } } };

function apply({ partitions }: State, { kind, partition, record = "", offset = 0 }: Request): Data {
  const own = (partitions[partition] ??= { records: [], committed: 0 });
  if (kind === "poll") return own.records.slice(offset, offset + 5);
  if (kind === "commit") own.committed = Math.max(own.committed, offset);
  if (kind !== "append") return own.committed;
  // A forwarded append may arrive again, even after a crash.
  return own.records.includes(record) ? own.records.indexOf(record) : own.records.push(record) - 1;
}

export function server({ servers }: ChallengeConfig) {
  function serve({ id: _id, ...request }: Request, node: SequentialNode<State>) {
    if (node.self !== servers[0]) return node.call(servers[0]!, request);
    return node.local((state, out) => {
      const result = apply(state, request);
      out.save(state.partitions);
      return result;
    });
  }
  return sequential({
    state: (saved: State["partitions"] | null): State => ({ partitions: saved ?? {} }),
    requests: { append: serve, poll: serve, commit: serve, committed: serve },
  });
}
