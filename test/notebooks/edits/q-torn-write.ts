/** The edits that q-torn-write invites, and the faults that its advice must survive or exclude. */
import type { Edit } from "../edits";

/** The disk is full after 10 bytes of a record, and has room again for the next commit. */
const fillsDisk = (onError: string, shows: RegExp): Edit => ({
  invited: "repaired",
  cell: "every-tear",
  replace: [
    [
      "show(table([",
      `const full = { log: "" };
      const withRoom = (room: number): Disk => ({
        write(text) { full.log += text.slice(0, room); if (text.length > room) throw new Error("disk full"); },
        fsync() {},
      });
      commitChecked(withRoom(Infinity), "ann=900 bob=100");
      try { commitChecked(withRoom(10), "ann=650 bob=350"); } catch { ${onError} }
      commitChecked(withRoom(Infinity), "ann=1 bob=999");
      console.log("After the full disk: " + Object.entries(recoverChecked(full)).join(" "));
      show(table([`,
    ],
  ],
  shows,
});

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(10,", "slider(5,"]], shows: /"ann=6"/ },
  {
    invited: "repaired",
    cell: "repair",
    replace: [["disk.fsync();", ""]],
    run: "every-tear",
    shows: /checksums .*✗ lost/,
  },
  // A second crash, after a commit behind the torn record.
  {
    invited: "repaired",
    cell: "repair",
    replace: [["file.log = intact;", ""]],
    run: "every-tear",
    shows: /checksums +378 +0 +✗ lost/,
  },
  // A record that lacks only its newline is kept, and the next one joins it.
  {
    invited: "repaired",
    cell: "repair",
    replace: [
      [".slice(0, -1)", ""],
      ["file.log = intact;", "file.log = file.log.slice(0, intact.length);"],
    ],
    run: "every-tear",
    shows: /checksums +378 +0 +✗ lost/,
  },
  // A short write on a full disk loses the next commit, unless the program recovers first.
  fillsDisk("", /After the full disk: ann,900 bob,100/),
  fillsDisk("recoverChecked(full);", /After the full disk: ann,1 bob,999/),
];
