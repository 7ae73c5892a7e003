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
];
