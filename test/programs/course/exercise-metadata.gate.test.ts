/** A chapter's header decides about minutes, optional exercises and labs, wherever the course is read. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { optionalAmong } from "../../../app/course/chapter-headers";
import { courseRoot } from "../../../app/course/paths";
import { graderFiles } from "../../../app/classroom/portable/grader-files";
import { formatNotebook } from "../../../app/notebook/nbformat";
import { fromText } from "../../../app/notebook/text-form";
import { exerciseIds } from "../../../lib/course/grading/loader";
import { commandLine } from "../cli/fakes";
import { write } from "../work/term/teacher";

const chapterWith = (facts: string): string =>
  `---\nid: 30-x\nexercises: [{"id": "30-x/drill", "points": 4}]\n${facts}---\n%% ts a\n1\n`;
const chapters = {
  "30-x": chapterWith(`exerciseFacts: {"drill": {"minutes": 20, "optional": true}}
offers: [
  {"exercise": "31-lab/b", "title": "Late"}, {"exercise": "31-lab/a", "title": "Early", "first": true},
  {"exercise": "32-removed/a", "title": "Gone"}
]\n`),
  "31-lab": "---\nid: 31-lab\n---\n%% ts a\n1\n",
};

test.each(["notebooks", ".distlab/notebooks"])(
  "the path has the facts, also for a reader with an old copy in %s",
  async (folder) => {
    const { root, type } = commandLine({ chapters, learner: "home" });
    write(join(root, "home", folder, "30-x.ipynb"), formatNotebook(fromText(chapterWith(""))));
    expect((await type("list")).out.match(/(?:lab|main) {2}.*/g)).toEqual([
      "lab       Early (chapter 31)",
      "main      30-x/drill  4 points, 20 min",
      "lab       Late (chapter 31)",
    ]);
    expect([...optionalAmong(root, ["30-x/drill", "31-lab/a"])]).toEqual(["30-x/drill"]);
  },
);

test("a packed grader has the headers, and reads which exercises are optional from them", () => {
  const { root } = commandLine();
  const ids = exerciseIds(courseRoot());
  for (const { name, bytes } of graderFiles(courseRoot(), ids))
    if (name.startsWith("course/headers/"))
      write(join(root, name), String(bytes).replace('"lamport":{', '$&"optional":true,'));
  expect(optionalAmong(join(root, "course"), ids)).toEqual(
    new Set([...optionalAmong(courseRoot(), ids), "07-clocks/lamport"]),
  );
});
