/** What this short answer says that its edits will show. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "why",
    cell: "picture",
    replace: [["slider(0.8,", "slider(5,"]],
    shows: /burn rate alert fires at 10:1\d/,
  },
  { invited: "why", cell: "picture", replace: [["slider(0.8,", "slider(0.5,"]], shows: /burn rate alert never fires/ },
];
