/** A notebook as GitHub shows it, which is with nbconvert 7: the lesson without its set-up, and no failing stub. */
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { parseHTML } from "linkedom";
import { describe, expect, test } from "vitest";
import { exerciseOf } from "../../app/notebook/exercise";
import { isFoldedCode } from "../../app/notebook/folding";
import { readNotebook } from "../../app/notebook/notebook";
import { needs } from "../support/needs";
import { sampledIf } from "../support/sample";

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

/** What the export shows, beside the ids of the code cells that the course's page leaves open and folds. */
function exported(name: string, ...flags: readonly string[]) {
  const path = join(folder, name);
  const html = execFileSync(nbconvert, ["--to", "html", "--stdout", ...flags, path], {
    encoding: "utf8",
    maxBuffer: 2 ** 27,
    stdio: "pipe",
  });
  const { document } = parseHTML(html);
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
  for (const name of notebooks.map((id) => `${id}.ipynb`))
    test(`shows ${name} without folded code or a failing stub`, sampledIf(/^(?:05|11|14)-/.test(name)), () => {
      const { opening, shownIds, checkResults, code } = exported(name);
      expect(opening).toMatch(/^On GitHub .* npm start /);
      expect(shownIds).toEqual(code.filter((cell) => !isFoldedCode(cell)).map(({ id }) => id));
      expect(checkResults).toEqual(checkResults.map(() => "No answer has been checked yet."));
    });

  test("shows all the code with the flag that the manual gives", () => {
    const manual = readFileSync(join(folder, "../docs/running-notebooks.md"), "utf8");
    const { shownIds, code } = exported("q-canary.ipynb", /jupyter nbconvert --to html (--\S+)/.exec(manual)![1]!);
    expect(code.some(isFoldedCode)).toBe(true);
    expect(shownIds).toEqual(code.map(({ id }) => id));
  });
});
