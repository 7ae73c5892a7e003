/** The seeds with which each protocol runs under the adversary. */
import { isSoak, seedsFor } from "../../search/search";

const count = Number(process.env["DISTLAB_RUNS"] ?? 25);

/** Seeds that have found a bug, by subject. Add each one that the soak run reports. */
const regressionSeeds: Record<string, readonly number[]> = {
  raft: [1114],
  "raft, with changing members": [326],
  "multiLeader, keep all": [475],
  "multiLeader, last write wins": [177],
  pbft: [190],
  "quorumStore, sloppy": [976],
  chainReplication: [30],
};

/** The seeds of the quick tests. */
export const firstSeedsOf = (subject: string): readonly number[] => [
  1,
  2,
  3,
  4,
  5,
  ...(regressionSeeds[subject] ?? []),
];

/** The seeds of the gate, and of the search. */
export function* furtherSeeds(): Generator<number> {
  for (let seed = 6; seed <= count; seed++) yield seed;
  if (isSoak) yield* seedsFor(3);
}
