/** Resetting only a chapter's file, or only the page's copy, leaves the other as it is. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { resetChapter } from "../../../app/work/disk/original-chapter";

const name = "05-two-generals.ipynb";
const original = readFileSync(new URL(`../../sample-course/${name}`, import.meta.url), "utf8");
const editedBy = (editor: string): string => original.replace('"source": [', `"source": [\n    "${editor}. ",`);

function editedCheckout() {
  const root = mkdtempSync(join(tmpdir(), "distlab-reset-"));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const [file, copy] = [join(root, "notebooks", name), join(root, ".distlab/notebooks", name)];
  for (const path of [file, copy]) mkdirSync(dirname(path), { recursive: true });
  writeFileSync(file, original);
  for (const args of [["init"], ["add", "notebooks"], ["commit", "--message", "Course"]])
    execFileSync("git", ["-c", "user.name=a", "-c", "user.email=a@localhost", ...args], { cwd: root, stdio: "pipe" });
  writeFileSync(file, editedBy("Jupyter"));
  writeFileSync(copy, editedBy("The page"));
  return { folders: { course: root, learner: root }, file, copy };
}

test("a reset of the file leaves the page's copy", async () => {
  const { folders, file, copy } = editedCheckout();
  await resetChapter(folders, name, "file");
  expect(readFileSync(file, "utf8")).toBe(original);
  expect(readFileSync(copy, "utf8")).toBe(editedBy("The page"));
});

test("a reset of the page's copy leaves the file", async () => {
  const { folders, file, copy } = editedCheckout();
  await resetChapter(folders, name, "copy");
  expect([readFileSync(file, "utf8"), existsSync(copy)]).toEqual([editedBy("Jupyter"), false]);
});
