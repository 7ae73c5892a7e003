/** The edits that chapter 23 invites. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "one-leak",
    cell: "network",
    replace: [["random.between(5, 100)", "5 + 95 * Math.random()"]],
    run: "play",
    shows: /different/,
  },
  {
    invited: "own-explained",
    cell: "last-lamp",
    replace: [
      ["  stock.lamps -= 1;\n", ""],
      ["  await pause(); // The card", "  stock.lamps -= 1;\n  await pause(); // The card"],
    ],
    run: "two-customers",
    shows: /in 0 of 100 runs/,
  },
  {
    invited: "proved",
    cell: "one-timer-more",
    replace: [["{ append: append }", "{ append: appendOnce }"]],
    shows: /✓ holds in all/,
  },
];
