/** Finds what a rehearsal in Jupyter has left in the chapters' own files, from which handouts and sites are made. */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { isObject } from "../notebook/json";
import { readNotebook, type Cell } from "../notebook/notebook";
import { questionOf } from "../notebook/prediction";
import { Checkout } from "./git";

/**
 * One line for each notebook with such traces.
 * @param only absolute paths of notebooks. Default: all
 */
export async function rehearsalTraces(root: string, only?: readonly string[]): Promise<readonly string[]> {
  const git = new Checkout(root);
  const edited = ((await git.ask("diff", "--name-only", "--relative", "-z", "HEAD", "--", "notebooks")) ?? "").split(
    "\0",
  );
  const paths = (await readdir(join(root, "notebooks")).catch(() => [])).map((name) => `notebooks/${name}`);
  const lines: string[] = [];
  for (const path of paths.filter((one) => one.endsWith(".ipynb") && only?.includes(join(root, one)) !== false)) {
    const cells = chapterCells(await readFile(join(root, path)));
    const committed = edited.includes(path) ? await git.fileAt("HEAD", `./${path}`) : null;
    const sources = new Set((committed === null ? cells : chapterCells(committed)).map(({ source }) => source));
    const kinds: readonly (readonly [string, (cell: Cell) => boolean])[] = [
      ["an answered prediction", (cell) => typeof questionOf(cell)?.mine === "string"],
      ["points for an exercise", hasPoints],
      ["a Jupyter widget", (cell) => outputsOf(cell, "application/vnd.jupyter.widget-view+json").length > 0],
      ["an edit that is not committed", ({ source }) => !sources.has(source)],
    ];
    const found = kinds.flatMap(([what, isIn]) => {
      const [first, ...others] = cells.filter(isIn);
      return first ? [`${what} (cell ${first.id}${others.length > 0 ? ` and ${others.length} more` : ""})`] : [];
    });
    if (found.length > 0) lines.push(`${path}: ${found.join(", ")}`);
  }
  return lines;
}

function chapterCells(bytes: Buffer): readonly Cell[] {
  try {
    const { cells, metadata } = readNotebook(JSON.parse(bytes.toString("utf8")));
    return metadata["distlab"] === undefined ? [] : cells;
  } catch {
    // A chapter that cannot be read says so on its own page.
    return [];
  }
}

const outputsOf = ({ outputs }: Cell, mimeType: string): readonly unknown[] =>
  outputs.flatMap((output) => ("data" in output && mimeType in output.data ? [output.data[mimeType]] : []));

const hasPoints = (cell: Cell): boolean =>
  outputsOf(cell, "application/vnd.distlab.check+json").some((check) => isObject(check) && Number(check["score"]) > 0);
