/** The edits that q-move-a-shard invites, and the faults that its advice must survive or exclude. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(10,", "slider(0,"]], shows: /Lost: 40 writes/ },
  {
    invited: "repaired",
    cell: "mechanism",
    replace: [["> 100", "> 1000"]],
    run: "repair",
    shows: /Lost: 0 writes\. Blocked: 1\d00 ms/,
  },
  {
    invited: "repaired",
    cell: "repair",
    replace: [["from.refuses = true;", "from.refuses = true; map.owner = to;"]],
    shows: /map changes: 40 rows/,
  },
  // A restarted mover that begins again blocks writes for a whole snapshot.
  {
    invited: "repaired",
    cell: "repair",
    replace: [["if (!from.refuses) ", ""]],
    run: "mover-crashes",
    shows: /down for 1 s\. Lost: 0 writes\. Blocked: [6-9]\d00 ms/,
  },
  // The mover runs again after the cutover.
  {
    invited: "repaired",
    cell: "repair",
    replace: [["if (map.owner !== from) return;", ""]],
    run: "mover-crashes",
    shows: /The row is back/,
  },
  // A second mover begins while the first is at work, and is not fenced.
  {
    invited: "repaired",
    cell: "repair",
    replace: [
      [
        "console.log(run(moveSafely).summary);",
        "console.log(run(function* (from, to, map) {\n  let tick = 0;\n  for (const _tick of moveSafely(from, to, map)) {\n    if (++tick === 20) moveSafely(from, to, map).next();\n    yield;\n  }\n}).summary);",
      ],
    ],
    shows: /Lost: [1-9]/,
  },
];
