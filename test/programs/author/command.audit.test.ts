/** `npm run author` with its slow steps, which run the known answers and the rules of house style. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { newChapterText } from "../../../app/tools/author/templates";
import { afterEdit, author, notebook, read, root, text } from "./trial-course";

test("it passes the slow steps once, and each mistake is reported with its file", () => {
  expect(author("90")).toMatch(/✓ 90-trial is finished\.\nexit 0$/);
  expect(author("90")).toBe("✓ 90-trial is finished.\nexit 0");
  const finished = read(notebook);
  expect(afterEdit(text, "seed: 1", "seed: nothing")).toMatch(
    /✗ \.distlab\/author\/90-trial\.txt[^]*nothing[^]*exit 1$/,
  );
  expect(read(notebook)).toBe(finished);
  expect(afterEdit("test/mutants/90-trial/on-trial.md", "servers - 1", "(servers >> 1) + 1")).toMatch(
    /wrong answer "all-but-one" is caught by no check[^]*exit 1$/,
  );
  expect(afterEdit(text, /"right": ?"The client/, '"right": "The server')).toMatch(/one of its choices[^]*exit 1$/);
});

test("a brief in American English, with a pasted picture and one wrong answer, is finished without warnings", () => {
  expect(author("91-ours", "--new-chapter", "--new-brief", "our-reports")).toMatch(/exit 0$/);
  const path = ".distlab/author/91-ours.txt";
  const cell =
    '%% md rack {"attachments":{"our rack.png":{"image/png":"AAAA"}}}\nOur data center: ![](attachment:our%20rack.png)';
  writeFileSync(join(root, path), `${read(path)}\n${cell}\n`);
  const printed = author("91");
  expect(printed).toMatch(/✓ 91-ours is finished\.\nexit 0$/);
  expect(printed).not.toContain("Warnings");
});

test("a chapter of the course gets warnings about house style", () => {
  writeFileSync(join(root, ".distlab/author/40-ours.txt"), newChapterText("40-ours").replace("an arrow", "an arow"));
  expect(author("40", "--new-exercise", "our-majority")).toMatch(/exit 0$/);
  const path = "test/exercises/40-ours/our-majority.checks.ts";
  writeFileSync(join(root, path), read(path).replace("more than half?", "more than half."));
  expect(author("40")).toMatch(/one-request:3: arow .*words\.txt[^]*hint asks a question[^]*exit 0$/);
});
