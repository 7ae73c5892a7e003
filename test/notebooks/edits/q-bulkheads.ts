/** The edits that q-bulkheads invites, and the faults that its advice must survive or exclude. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "why",
    cell: "picture",
    replace: [["slider(50,", "slider(20,"]],
    shows: /Refused: 0 checkouts in all, and 0 calls/,
  },
  {
    invited: "why",
    cell: "picture",
    replace: [["slider(50,", "slider(4,"]],
    shows: /and 1\d\d calls for reviews before/,
  },
  { invited: "why", cell: "picture", replace: [["slowMs = 5000", "slowMs = 300"]], shows: /Refused: 0 checkouts/ },
  {
    invited: "why",
    cell: "mechanism",
    replace: [["if (free === 0) return false;", ""]],
    run: "picture",
    shows: /all 50 threads were busy/,
  },
  // Calls that never return.
  {
    invited: "why",
    cell: "picture",
    replace: [
      ["slider(50,", "slider(20,"],
      ["slowMs = 5000", "slowMs = Infinity"],
      [
        "const rows =",
        'console.log("Reviews after the fault:", requests.filter((one) => one.kind === "reviews" && one.served && one.second >= 25).length);\nconst rows =',
      ],
    ],
    shows: /after the fault: 0\b[^]*Refused: 0 checkouts/,
  },
];
