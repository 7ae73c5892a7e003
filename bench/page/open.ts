/** The built page in Chromium, served by the built server, for benchmarks. */
import { mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { BrowserContext } from "playwright-core";
import { launchChromium } from "./chromium";
import { courseRoot } from "../../app/course/paths";
import type { CourseServer, StartServerOptions } from "../../app/server/main";

const token = "0123456789abcdef0123456789abcdef";

export const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1]!;

/** A new folder with one chapter, 01-bench. @param sources code by the cell's id */
export function courseOfCells(sources: Readonly<Record<string, string>>): string {
  const root = mkdtempSync(join(tmpdir(), "distlab-bench-"));
  mkdirSync(join(root, "notebooks"));
  symlinkSync(join(courseRoot(), "node_modules"), join(root, "node_modules"));
  const cells = Object.entries(sources).map(([id, source]) => {
    return { cell_type: "code", id, metadata: {}, source, outputs: [], execution_count: null };
  });
  const notebook = { cells, metadata: {}, nbformat: 4, nbformat_minor: 5 };
  writeFileSync(join(root, "notebooks/01-bench.ipynb"), JSON.stringify(notebook));
  return root;
}

/** A course that is served, and browsers that are logged in to it. */
export interface ServedCourse {
  /** A chapter's address. */
  readonly address: (chapter: string) => string;
  /** A browser that has not been here before. */
  readonly newContext: () => Promise<BrowserContext>;
}

/** Serves the course in a folder while `measure` runs. */
export async function serving<Result>(
  root: string,
  measure: (course: ServedCourse) => Promise<Result>,
): Promise<Result> {
  const dist = join(courseRoot(), "app/dist");
  const { startServer } = (await import(pathToFileURL(join(dist, "server/main.js")).href)) as {
    startServer: (options: StartServerOptions) => Promise<CourseServer>;
  };
  const options = { root, port: 0, token, quiet: true, handleSignals: false, pageFolder: join(dist, "page") };
  const server = await startServer(options);
  const browser = await launchChromium();
  const origin = `http://127.0.0.1:${server.port}`;
  const newContext = async (): Promise<BrowserContext> => {
    const context = await browser.newContext({ viewport: { width: 1280, height: 900 } });
    await context.request.get(`${origin}/?token=${token}`);
    return context;
  };
  try {
    return await measure({ address: (chapter) => `${origin}/${chapter === "" ? "" : `${chapter}.html`}`, newContext });
  } finally {
    await browser.close();
    await server.close();
  }
}
