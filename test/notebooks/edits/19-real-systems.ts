import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "second-replica",
    cell: "patched",
    replace: [["have.length >= 1", 'have.includes("west")']],
    shows: /semi-synchronous +2 +0/,
  },
  {
    invited: "pre-vote",
    cell: "pre-vote-rule",
    replace: [[" && isUpToDate && missesLeader", ""]],
    shows: /^[1-9]\.\d +\d+ +\d+ +B/m,
  },
  {
    invited: "keep-or-lose",
    cell: "redis-patched",
    replace: [
      ["cutFor(400)", '[partition([["n1", "n2", "old"], ["n3", "n4", "new"], ["n5"]], { atMs: 150, healAtMs: 550 })]'],
    ],
    shows: /consensus +0 +0/,
  },
  {
    invited: "choose-a-promise",
    cell: "promise-figure",
    replace: [['choice("PostgreSQL (default)"', 'choice("Kafka 4.1 (min.insync.replicas=2)"']],
    shows: /a successor must have the write/,
  },
];
