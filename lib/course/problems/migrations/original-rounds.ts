/**
 * `originalRoundOf` generates the problems for `practise(id, { mine })`. A notebook with that call stores answers but
 * not their problems, so it must get the same problems as in release 0.2.0: in the order of the mistakes, without their
 * `needs`, and never with the answer "none of these".
 */
import type { ProblemKind } from "../kind";
import { drawRound } from "../problem";
import type { Problem } from "../problem";

const originalKinds: readonly string[] = [
  "05-two-generals/retries",
  "07-clocks/happened-before",
  "07-clocks/timestamps",
  "07-clocks/consistent-cuts",
  "09-sharding/moved-keys",
  "11-quorums/read-result",
  "13-paxos/proposed-value",
  "13-paxos/acceptor-replies",
  "15-raft-log/next-leader",
  "15-raft-log/safe-entries",
  "15-raft-log/possible-logs",
  "21-isolation/serial-orders",
];

/** Undefined for a kind that the release did not have. */
export function originalRoundOf(kind: ProblemKind, round: number): readonly Problem[] | undefined {
  if (!originalKinds.includes(kind.id)) return undefined;
  const mistakes = Object.fromEntries(
    Object.entries(kind.mistakes).map(([name, { hint, holds }]) => [name, { hint, holds }]),
  );
  return drawRound(
    { ...kind, mistakes, none: undefined, generate: (random) => kind.generate(random, false, true) },
    round,
  );
}
