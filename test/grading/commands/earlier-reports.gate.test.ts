/** Reports of earlier releases resume. Each one's grader wrote test/formats/N/reports, for the class below. */
import { commandLine } from "../class/shared-judges";
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { id, right, root as course, write } from "../class/submissions/class";

test.each([16, 17, 18])(
  "format %i: a saved file keeps its score and its entry by hand, and an entry for work that has changed is questioned",
  async (format) => {
    const { root, type } = commandLine({ course });
    cpSync(join(import.meta.dirname, `../../formats/${format}/reports`), join(root, "out"), { recursive: true });
    const saved = readFileSync(join(course, `test/formats/${format}/distlab-work.json`), "utf8");
    const solved = JSON.parse(saved);
    solved.files[`exercises/${id}.ts`].text = right;
    // Cy is new. Bob had 5 points, and has handed in again since.
    write(root, {
      "in/Ada/distlab-work.json": saved,
      "in/Cy/distlab-work.json": JSON.stringify(solved),
      "in/Bob/find-disagreement.ts": right,
    });
    const read = (name: string): string => readFileSync(join(root, "out", name), "utf8");
    const entries = read("by-hand.csv");
    const [{ score }] = JSON.parse(read("results.json")).submissions;
    const grade = (exercise: string) =>
      type(..."grade in --out out --resume --jobs 1 --allow-weak-sandbox --exercise".split(" "), exercise);

    expect((await grade("07-clocks/lamport")).exitCode).toBe(2);
    expect((await grade(id)).exitCode).toBe(1);
    expect(JSON.parse(read("results.json")).submissions).toMatchObject([
      { learner: "Ada", score, byHand: { points: 1, comment: "Neat" } },
      { learner: "Bob", doubts: [expect.stringContaining('(2, "Nearly")')] },
      { learner: "Cy", score: 11 },
    ]);
    expect(read("by-hand.csv").slice(0, entries.length)).toBe(entries);
  },
);
