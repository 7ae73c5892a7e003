/** The edits that q-two-people-edit-one-text invites, and the faults that its advice must survive or exclude. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "why",
    cell: "picture",
    replace: [["slider(300,", "slider(100,"]],
    shows: /Ann sees: buy red lamps today/,
  },
  {
    invited: "same-place-text",
    cell: "repair",
    replace: [[".sort((a, b) => (a.id < b.id ? 1 : -1))", ".reverse()"]],
    run: "same-place",
    shows: /Ann sees: buy two red lamps\s+Ben sees: buy red two lamps/,
  },
  // A repeated edit.
  {
    invited: "repaired",
    cell: "repair",
    replace: [["!doc.some((old) => old.id === id)", 'id !== ""']],
    run: "same-place",
    shows: /Ann sees: buy two red lamps\s+Ben sees: (?!buy two red lamps)/,
  },
  // Ann gets Ben's edit before a long one that Ben had seen. Her next letter still lands where she types it.
  {
    invited: "same-place-text",
    cell: "same-place",
    replace: [
      [
        "const textAfter =",
        'const late = edit(opened, { at: 9, text: " for the hall" }, "Cy");\nconst early = edit(apply(opened, late), { at: 4, text: "big " }, "Ben");\nconst next = edit(apply(opened, early), { at: 4, text: "a " }, "Ann");\nconst textAfter =',
      ],
      ["textAfter(red, two)", "textAfter(early, next, late)"],
    ],
    shows: /Ann sees: buy a big lamps for the hall/,
  },
  // Two tabs with one name.
  {
    invited: "same-place-text",
    cell: "same-place",
    replace: [['"two " }, "Ben"', '"two " }, "Ann"']],
    shows: /Ann sees: buy red lamps\s+Ben sees: buy two lamps/,
  },
];
