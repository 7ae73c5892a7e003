/** The edits that q-rolling-restart invites, and the faults that its advice must survive or exclude. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(10,", "slider(40,"]], shows: /delayed during 0 s/ },
  {
    invited: "why",
    cell: "picture",
    replace: [
      ["slider(10,", "slider(40,"],
      ["writesPerSecond = 100", "writesPerSecond = 120"],
    ],
    shows: /delayed during 78 s/,
  },
  {
    invited: "why",
    cell: "mechanism",
    replace: [["yield* wait(pause);", "while (members.some(({ log }) => log > member.log)) yield;"]],
    run: "picture",
    shows: /delayed during 0 s/,
  },
  {
    invited: "why",
    cell: "repair",
    replace: [["log <= member.log", "log < member.log"]],
    shows: /0 of 3 had restarted/,
  },
  // Only the previous member is asked, while a third is down.
  {
    invited: "why",
    cell: "repair",
    replace: [["!members.every(isReady)", "!isReady(members[members.indexOf(member) - 1] ?? member)"]],
    shows: /during 0 s[^]*C is down at first\. Writes were delayed during [1-9]/,
  },
  // C fails while A restarts.
  {
    invited: "one-spare",
    cell: "picture",
    replace: [
      [
        "if (second >= 10) operator.next();",
        "if (second >= 10) operator.next();\nif (second === 15 || second === 25) members[2]!.up = second === 25;",
      ],
    ],
    run: "repair",
    shows: /^Writes were delayed during [1-9]/,
  },
];
