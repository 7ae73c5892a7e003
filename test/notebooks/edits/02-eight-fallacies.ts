import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "all-eight", cell: "repaired", replace: [["??=", "="]], shows: /^7\. .*✗.*✗/m },
  {
    invited: "notation-reference",
    cell: "counting-warehouse",
    replace: [["out.save(state);", ""]],
    shows: /shipped: 0/,
  },
  { invited: "it-waits", cell: "spoilt", replace: [["slider(12,", "slider(13,"]], shows: /seed 13/ },
  { invited: "on-the-authors-desk", cell: "the-till", replace: [["loss: 0", "loss: 0.5"]], shows: /sold: [0-4]/ },
  {
    invited: "two-quantities",
    cell: "blocked-figure",
    replace: [["slider(10,", "slider(100,"]],
    shows: /arrives: 90 ms/,
  },
  // The reliable call's checks catch a broken mechanism.
  {
    invited: "reliable-call-rules",
    cell: "summary-code",
    replace: [["!(id in state.replies)", "true"]],
    run: "summary-check",
    shows: /^one bicycle is taken for each id +✗/m,
  },
  {
    invited: "all-eight",
    cell: "repaired",
    replace: [['"idText", ', ""]],
    shows: /^8\. .*✗.*✗ the till shows “Please phone/m,
  },
  // A picture follows the visible code.
  {
    invited: "waits",
    cell: "retry",
    replace: [["within(1000", "within(700"]],
    run: "village-sale",
    shows: /timeout at 700 ms/,
  },
  // An order that is repeated on the way is shipped twice, as the text warns.
  {
    invited: "still-phones",
    cell: "repaired",
    replace: [
      ["function* repaired", 'import { duplicate } from "distlab";\nfunction* repaired'],
      [
        'testAll({ "first checkout": checkout, "last checkout": repaired });',
        'show(verdictOn(repaired, { faults: [duplicate({ from: "till", to: "warehouse-1", nth: 3 })] }));',
      ],
    ],
    shows: /✗ an order is shipped twice/,
  },
];
