/** The edits that q-deployment-drops-requests invites, and the faults that its advice must survive or exclude. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(0,", "slider(2000,"]], shows: /\b0 refused, 0 cut off/ },
  {
    invited: "why",
    cell: "mechanism",
    replace: [
      ["server.sleep(ms);", "server.sleep(2000);"],
      ["server.finishRequests();", ""],
    ],
    run: "picture",
    shows: /\b0 refused, [1-9]\d* cut off/,
  },
  {
    invited: "why",
    cell: "mechanism",
    replace: [
      ["server.stopListening();", ""],
      ["server.exit();", ""],
    ],
    run: "picture",
    shows: /never exits/,
  },
  // The balancer hears later than the sleep allows.
  {
    invited: "why",
    cell: "picture",
    replace: [
      ["slider(0,", "slider(2000,"],
      [
        "shutDown(server, sleepMs);",
        "server.leaveBalancer = () => void (server.leftAt = 3000);\nshutDown(server, sleepMs);",
      ],
    ],
    shows: /\b100 refused/,
  },
];
