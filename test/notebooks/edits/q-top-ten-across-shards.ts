/** The edits that the short answer q-top-ten-across-shards invites. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(10,", "slider(50,"]], shows: /Exact counts: 10 of 10/ },
  {
    invited: "why",
    cell: "picture",
    replace: [["hash32(sale.order)", "hash32(sale.product)"]],
    shows: /Exact counts: 10 of 10/,
  },
  {
    invited: "why",
    cell: "mechanism",
    replace: [["(sums.get(product) ?? 0) + sold", "sold"]],
    run: "picture",
    shows: /Exact counts: 0 of 10/,
  },
];
