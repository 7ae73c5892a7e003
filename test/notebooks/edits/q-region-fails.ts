/** The edits that q-region-fails invites, and the faults that its advice must survive or exclude. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(1500,", "slider(500,"]], shows: /are lost: 5\b/ },
  {
    invited: "repaired",
    cell: "mechanism",
    replace: [["yield* store(order, east);", ""]],
    run: "compared",
    shows: /✗ loses 80 orders/,
  },
  {
    invited: "repaired",
    cell: "repair",
    replace: [["east.call(", "east.send("]],
    run: "compared",
    shows: /writeAndWait +15 /,
  },
  // An order reaches the west twice.
  {
    invited: "repaired",
    cell: "picture",
    replace: [
      ["faults: [partition(", 'faults: [duplicate({ from: "east", to: "west", nth: 1 }), partition('],
      ["import { show,", "import { duplicate, show,"],
      [
        "const counts =",
        'console.log("Copies of the first order:", run.states.west!.orders.filter((order) => order === 0).length);\nconst counts =',
      ],
    ],
    shows: /first order: 1\b/,
  },
  // The west restarts before the east fails.
  {
    invited: "why",
    cell: "picture",
    replace: [
      ["faults: [partition(", 'faults: [crash("west", { atMs: 3010, restartAtMs: 3020 }), partition('],
      ["import { show,", "import { crash, show,"],
      ["const counts =", 'console.log("Lost after a restart:", lost);\nconst counts ='],
    ],
    shows: /after a restart: 15\b/,
  },
];
