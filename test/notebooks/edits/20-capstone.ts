import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "atomic-commitment",
    cell: "two-writes",
    replace: [
      ["  yield* shardOf(to).add({ amount });\n", ""],
      ["  yield* shardOf(from)", "  yield* shardOf(to).add({ amount });\n  yield* shardOf(from)"],
    ],
    shows: /shardA\.add +100 +130 +✗/,
  },
  { invited: "who-decides", cell: "dead-teller", replace: [["slider(365,", "slider(385,"]], shows: /y: 100; y: 130/ },
  {
    invited: "design-bytes",
    cell: "design-bottleneck",
    replace: [["20_000", "40_000"]],
    shows: /wait: 510 s[^]*limit: 1333/,
  },
  {
    invited: "design-failure",
    cell: "design-direct",
    replace: [["slider(100,", "slider(200,"]],
    shows: /in front of the workers/,
  },
  {
    invited: "design-limits",
    cell: "design-repair",
    replace: [["insertIfAbsent", "insert"]],
    run: "design-check",
    shows: /^captions are saved only once +✗/m,
  },
];
