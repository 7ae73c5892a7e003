/** The edits that chapter 17 invites. */
import type { Edit } from "../edits";

const save = "yield* disk.save({ decision });";
const vote = 'out.send("C", { kind: "Vote", yes: canCommit });';
const record = "out.save({ record: state.phase });";

export const edits: Edit[] = [
  {
    invited: "must-remember",
    cell: "crashes",
    replace: [['"abort"', '"commit"']],
    shows: /P1\.prepare +70 +50 +✗[^✗]*$/,
  },
  {
    invited: "promise",
    cell: "logged",
    replace: [
      [save, ""],
      ["}\nfunction* recoverFromLog", `${save}\n}\nfunction* recoverFromLog`],
    ],
    shows: /P1\.finish +70 +50 +✗[^]*pounds in all: 120 +✗/,
  },
  {
    invited: "two-worlds",
    cell: "blocked",
    replace: [["atMs: 55", "atMs: 55, restartAtMs: 300"]],
    shows: /P1 and P2 have aborted transfer 2/,
  },
  {
    invited: "saved-nothing",
    cell: "fast-vote",
    run: "vote-first",
    replace: [[`${vote}\n    ${record}`, `${record}\n    ${vote}`]],
    shows: /^no two nodes decide differently +✓ holds in all/m,
  },
  {
    invited: "summary-text",
    cell: "summary-code",
    replace: [["out.save({ log }); // the commit point", ""]],
    run: "summary-check",
    shows: /^a commit is saved by C, and promised by all +✗/m,
  },
  // Code that breaks a rule gets no tick.
  { invited: "promise", cell: "logged", replace: [['vote !== "yes"', "vote === undefined"]], shows: /✗ P1 votes no/ },
  {
    invited: "promise",
    cell: "logged",
    replace: [["commit point\n  for (const bank of participants) yield* bank.finish({ decision });", "commit point"]],
    shows: /pounds in all: locked +✗/,
  },
  {
    invited: "coordinator-setting",
    cell: "good-day",
    replace: [['let decision = "commit"', 'let decision = "abort"']],
    shows: /✗ both banks vote yes/,
  },
  {
    invited: "not-torn",
    cell: "impatient",
    replace: [['state.phase === "commit" || state.phase === "abort"', 'state.phase !== "working"']],
    shows: /decide differently +✓ holds in all/,
  },
  {
    invited: "summary-text",
    cell: "summary-code",
    replace: [['vote === "yes"', "vote !== undefined"]],
    run: "summary-check",
    shows: /must vote no +✗/,
  },
  {
    invited: "summary-text",
    cell: "summary-code",
    replace: [["isLocked || ", ""]],
    run: "summary-check",
    shows: /two transactions +✗/,
  },
  {
    invited: "summary-text",
    cell: "summary-code",
    replace: [
      ['only once", records[t] === undefined', 'only once", records[t] !== "prepared" && records[t] !== "commit"'],
    ],
    run: "summary-check",
    shows: /gives up +✗/,
  },
  {
    invited: "summary-text",
    cell: "summary-code",
    replace: [["if (isNew) ", ""]],
    run: "summary-check",
    shows: /a repeated request +✗/,
  },
  {
    invited: "summary-text",
    cell: "summary-code",
    replace: [["durable = true", "durable = false"]],
    run: "summary-check",
    shows: /a bank that restarts +✗/,
  },
  // Right code gets no cross with other numbers.
  {
    invited: "two-banks",
    cell: "one-after-the-other",
    replace: [
      ["amount = 30", "amount = 45"],
      ["aberdeen: 100", "aberdeen: 200"],
    ],
    run: "logged",
    shows: /^[^✗]*155 +95 +✓[^✗]*pounds in all: 250 +✓[^✗]*$/,
  },
  // A second transfer needs a record of its own: this log still holds the first one's decision.
  {
    invited: "promise",
    cell: "participants",
    replace: [["({ decision: null })", '({ decision: "commit" })']],
    run: "logged",
    shows: /P1\.prepare +70 +50 +✗/,
  },
];
