/** The edits that chapter 08 invites. */
import type { Edit } from "../edits";

const fence = "for (const backup of backups) yield* backup.raiseEpoch({ epoch: 2 });";

export const edits: Edit[] = [
  {
    invited: "failover-explained",
    cell: "failover-run",
    replace: [['choice("semi-synchronous"', 'choice("synchronous"']],
    shows: /^(?![^]*Ann gets done)[^]*C has epoch = 2/,
  },
  {
    invited: "card",
    cell: "fenced",
    replace: [
      [fence, ""],
      ["const newest", `${fence}\nconst newest`],
    ],
    shows: /semi-synchronous +✗/,
  },
  {
    invited: "removing",
    cell: "laws-tried",
    replace: [["ours + theirs", "(ours + theirs) / 2"]],
    shows: /sum +✓ +✗ +✓/,
  },
  // The summary's checks catch a broken mechanism.
  {
    invited: "summary-text",
    cell: "summary-code",
    replace: [["node.first(1,", "node.first(0,"]],
    shows: /write: violated/,
  },
  {
    invited: "summary-text",
    cell: "summary-code-merging",
    replace: [
      ["Math.max(n, b[at])", "n + b[at]"],
      ["union(a.gone, b.gone)", "b.added"],
    ],
    shows: /✗ the counter[^]*✗ the set[^]*✗ a concurrent/,
  },
];
