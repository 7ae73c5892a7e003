import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "crashes-explained", cell: "crashes", replace: [["slider(4,", "slider(6,"]], shows: /db\.save +18, 18/ },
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
    shows: /emails: 0 or 1$/,
  },
  {
    invited: "source-to-sink",
    cell: "mail-once",
    replace: [["mail.send(", "mail.sendAndWait("]],
    shows: /emails: 1\n.*1 lost message.*emails: 1$/,
  },
  {
    invited: "takeover-explained",
    cell: "one-transaction",
    replace: [["db.count })));", 'db.count }), { network: "unordered" }));']],
    shows: /unordered links → count: 2 or 3/,
  },
  {
    invited: "watermarks-explained",
    cell: "watermarks",
    replace: [["slider(240,", "slider(380,"]],
    shows: /12:00:00 +12:08:20 +14/,
  },
  { invited: "summary-text", cell: "summary-code", replace: [[", { key: order }", ""]], shows: /emails 2/ },
  {
    invited: "summary-text",
    cell: "summary-code",
    replace: [["if (generation < row.generation) return false;", ""]],
    shows: /in 3 saves/,
  },
];
