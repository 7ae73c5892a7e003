/** What this short answer says that its edits will show. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "why",
    cell: "picture",
    replace: [['choice("orders",', 'choice("stock",']],
    shows: /stock .* 2000\n *payments +0/,
  },
  {
    invited: "decide-once",
    cell: "follow",
    replace: [["parent?.keep ?? ", ""]],
    run: "compare",
    shows: /head +\d+ +0 /,
  },
  // The queue is asynchronous: the gateway and orders have answered before the slow work ends.
  {
    invited: "reading",
    cell: "compare",
    replace: [
      [
        "const ways =",
        `const queued = head.filter(([first]) => first.end - first.start > 300)
          .map((trace) => trace.map((span, at) => (at < 2 ? { ...span, end: trace[2].start + 5 * (2 - at) } : span)));
        console.log(queued.map(tail).filter((trace) => kept(trace) === 5).length + " of " + queued.length + " are kept");
        const ways =`,
      ],
    ],
    shows: /^19 of 19 are kept/m,
  },
];
