/** The edits that q-shuffle-sharding invites, and the faults that its advice must survive or exclude. */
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
  // Crashed servers leave the list, so the harmful tenant gets new ones.
  {
    invited: "why",
    cell: "picture",
    replace: [
      [
        "const down = serversOf(0, size);",
        "const down: number[] = [];\n  while (servers.length > 0) {\n    for (const one of serversOf(0, size)) down.push(...servers.splice(servers.indexOf(one), 1));\n  }\n  servers.push(...Array(16).keys());",
      ],
    ],
    shows: /and for 1000 with shuffle/,
  },
];
