/** What this short answer says that its edits will show. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "why",
    cell: "picture",
    replace: [["choice(2,", "choice(16,"]],
    shows: /for 1000 tenants with cells, and for 1000 with/,
  },
  {
    invited: "why",
    cell: "picture",
    replace: [["choice(2,", "choice(4,"]],
    shows: /lost some .* 7\d\d\n[^]*for 0 with shuffle/,
  },
  {
    invited: "why",
    cell: "mechanism",
    replace: [["(tenant * size) % 16", "tenant * size"]],
    run: "picture",
    shows: /for 993 tenants with cells/,
  },
];
