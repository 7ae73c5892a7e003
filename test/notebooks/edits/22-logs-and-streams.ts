import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "crashes-explained",
    cell: "crashes",
    replace: [["slider(4,", "slider(6,"]],
    shows: /db\.save, and ends with count: 18/,
  },
  {
    // The lag that the broker reports after the repair.
    invited: "exactly-once",
    cell: "one-transaction",
    replace: [["// The checker", 'console.log("last lag:", lagOf(oneTransaction).at(-1)!.lag);\n// The checker']],
    shows: /last lag: 60\b/,
  },
  {
    invited: "exactly-once",
    cell: "one-transaction",
    replace: [
      ["or neither\n", "or neither\nyield* broker.commit(offset);\n"],
      ["// The checker", 'console.log("last lag:", lagOf(oneTransaction).at(-1)!.lag);\n// The checker'],
    ],
    shows: /^[^✗]*last lag: \d\b[^✗]*count: 3 +✓[^✗]*$/,
  },
  {
    invited: "card-explained",
    cell: "card",
    replace: [
      [
        "contractCard(streamCounter({ orders: 2 }));",
        'import { checkContract } from "distlab";\nconsole.log(String(checkContract(streamCounter({ orders: 2 }), { switchOff: ["saves"] })));',
      ],
    ],
    shows: /may lose saved data\n +✓ all properties hold/,
  },
  {
    invited: "mails-explained",
    cell: "mails-checked",
    replace: [
      ["    yield* db.save({ count, offset });\n", ""],
      ["    for (const order", "    yield* db.save({ count, offset });\n    for (const order"],
    ],
    shows: /^count: 3; emails: 0 +✗ wrong\ncount: 3; emails: 1 +✓ right\nBounds/m,
  },
  {
    invited: "source-to-sink",
    cell: "mail-once",
    replace: [["mail.send(", "mail.sendAndWait("]],
    shows: /─\ncount: 3; emails: 1 +✓ right\nBounds: .*1 lost message/,
  },
  {
    invited: "takeover-explained",
    cell: "one-transaction",
    replace: [["db.count }));", 'db.count }), { network: "unordered" });']],
    shows: /^count: 2 +✗ wrong/m,
  },
  {
    invited: "watermarks-explained",
    cell: "watermarks",
    replace: [["slider(240,", "slider(380,"]],
    shows: /12:00:00 +12:08:20 +14/,
  },
  {
    invited: "mails-setup",
    cell: "mail-once",
    replace: [["key: order", 'key: "email"']],
    shows: /^✗[^✓]*emails: 0 +✗/,
  },
  {
    invited: "mails-setup",
    cell: "mail-once",
    replace: [["count += orders.length;", ""]],
    shows: /count: 0; emails: 1 +✗/,
  },
  {
    invited: "write-once",
    cell: "one-transaction",
    replace: [["orderCount = 3", "orderCount = 4"]],
    shows: /^count: 4 +✓/m,
  },
  // Right code gets no cross with another number of orders.
  {
    invited: "summary-text",
    cell: "shop",
    replace: [["ordersInLog = 12", "ordersInLog = 8"]],
    run: "one-transaction",
    shows: /^[^✗]*the count ends at 8[^✗]*$/,
  },
];
