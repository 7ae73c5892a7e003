/** The edits that the short answer q-two-people-edit-one-text invites. */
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
];
