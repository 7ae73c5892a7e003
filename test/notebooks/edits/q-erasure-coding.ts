/** The edits that q-erasure-coding invites, and the faults that its advice must survive or exclude. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "why",
    cell: "picture",
    replace: [["slider(3,", "slider(4,"]],
    shows: /3 copies .* 1\.82%\n.* 27\.3%\n.* 25\.5%\n *8 \+ 4 +0%/,
  },
  { invited: "why", cell: "picture", replace: [["slider(3,", "slider(5,"]], shows: /8 \+ 4 .* 100%/ },
  { invited: "placement", cell: "machines", replace: [["machines = 4", "machines = 12"]], shows: /8 \+ 4 +1\.5 × +4/ },
  { invited: "why", cell: "mechanism", replace: [["y += term;", ""]], run: "picture", shows: /8 \+ 4 .* 100%/ },
  // One parity piece belongs to another version.
  {
    invited: "placement",
    cell: "picture",
    replace: [
      [
        "const pieces = encode(k, m);",
        "const pieces = encode(k, m).map(({ x, y }) => ({ x, y: x === k ? y + 1000 : y }));",
      ],
    ],
    shows: /8 \+ 4 .* [1-9][\d.]*%/,
  },
];
