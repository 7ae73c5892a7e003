/** A notebook as GitHub shows it, which is with nbconvert 7: the lesson without its set-up, and no failing stub. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { join } from "node:path";
import { parseHTML } from "linkedom";
import { beforeAll, describe, expect, test } from "vitest";
import { exerciseOf } from "../../app/notebook/exercise";
import { isFoldedCode } from "../../app/notebook/folding";
import { readNotebook } from "../../app/notebook/notebook";
import { needs } from "../support/needs";

const folder = join(import.meta.dirname, "../../notebooks");
/** Where install-nbconvert.sh puts it. */
const tools = process.env["DISTLAB_NBCONVERT"] ?? join(homedir(), ".cache/distlab-nbconvert");
const nbconvert = join(tools, "bin/jupyter-nbconvert");
/** Each kind of notebook. One function writes all the files, and the `repository` suite checks that they have its form. */
const notebooks = [
  "02-eight-fallacies",
  "05-two-generals",
  "11-quorums",
  "14-raft-election",
  "24-build-a-store",
  "28-design-a-service",
  "famous-failures",
  "on-call",
  "q-canary",
];

let pages: string;

/** Writes the notebooks as HTML into `pages`, all with one start of nbconvert. */
function convert(ids: readonly string[], ...flags: readonly string[]): void {
  const paths = ids.map((id) => join(folder, `${id}.ipynb`));
  execFileSync(nbconvert, ["--to", "html", "--output-dir", pages, ...flags, ...paths], { stdio: "pipe" });
}

/** What a converted notebook shows, beside the ids of the code cells that the course's page leaves open and folds. */
function exported(name: string) {
  const path = join(folder, `${name}.ipynb`);
  const { document } = parseHTML(readFileSync(join(pages, `${name}.html`), "utf8"));
  const textOf = (id: string, part: string): string | undefined =>
    document.querySelector(`[id="cell-id=${id}"] ${part}`)?.textContent?.trim();
  const code = readNotebook(JSON.parse(readFileSync(path, "utf8"))).cells.filter(({ kind }) => kind === "code");
  return {
    opening: document.querySelector(".jp-RenderedMarkdown")?.textContent?.trim(),
    shownIds: code.map(({ id }) => id).filter((id) => textOf(id, ".jp-InputArea-editor") !== undefined),
    checkResults: code.filter((cell) => exerciseOf(cell) !== null).map(({ id }) => textOf(id, ".jp-OutputArea")),
    code,
  };
}

describe("nbconvert 7", needs("nbconvert 7, from test/notebooks/install-nbconvert.sh", existsSync(nbconvert)), () => {
  beforeAll(() => {
    pages = mkdtempSync(join(tmpdir(), "distlab-still-pages-"));
    convert(notebooks);
    return () => rmSync(pages, { recursive: true });
  });

  for (const name of notebooks)
    test(`shows ${name} without folded code or a failing stub`, () => {
      const { opening, shownIds, checkResults, code } = exported(name);
      expect(opening).toMatch(/^On GitHub .* npm start /);
      expect(shownIds).toEqual(code.filter((cell) => !isFoldedCode(cell)).map(({ id }) => id));
      expect(checkResults).toEqual(checkResults.map(() => "No answer has been checked yet."));
    });

  test("shows all the code with the flag that the manual gives", () => {
    const manual = readFileSync(join(folder, "../docs/running-notebooks.md"), "utf8");
    convert(["q-conditional-write"], /jupyter nbconvert --to html (--\S+)/.exec(manual)![1]!);
    const { shownIds, code } = exported("q-conditional-write");
    expect(code.some(isFoldedCode)).toBe(true);
    expect(shownIds).toEqual(code.map(({ id }) => id));
  });
});
