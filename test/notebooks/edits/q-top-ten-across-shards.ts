/** The edits that q-top-ten-across-shards invites, and the faults that its advice must survive or exclude. */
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
  // One shard does not answer.
  {
    invited: "why",
    cell: "picture",
    replace: [["topTen(shards, perShard)", "topTen(shards.slice(1), Infinity)"]],
    shows: /Exact counts: [01] of 10/,
  },
  // The sales of p1 move from shard 0 to shard 1 between the answers of the two: both report them, or neither does.
  ...[
    '[...shards[1]!, ...shards[0]!.filter(([product]) => product === "p1")], shards[0]!',
    'shards[1]!, shards[0]!.filter(([product]) => product !== "p1")',
  ].map((answers): Edit => ({
    invited: "why",
    cell: "picture",
    replace: [["topTen(shards, perShard)", `topTen([${answers}, ...shards.slice(2)], Infinity)`]],
    shows: /Missing: 0\. Exact counts: 9 of 10/,
  })),
];
