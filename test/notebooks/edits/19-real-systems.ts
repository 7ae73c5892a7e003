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
    invited: "summary-text",
    cell: "summary-code",
    replace: [["fence({ epoch: 2 })", "fence({ epoch: 1 })"]],
    run: "summary-check",
    shows: /^the new primary has every acknowledged write +✗/m,
  },
];
