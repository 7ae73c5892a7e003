/** Every fault that a notebook gives to a simulation or to a service hits something, in at least one of its cell's runs. */
import { readdirSync, readFileSync } from "node:fs";
import { faultText, simulate, simulateService } from "distlab";
import type { ServiceDesign, ServiceScene } from "distlab";
import { transformSync } from "esbuild";
import { expect, test } from "vitest";
import { emptyKernelValues, planOf } from "../../../app/notebook/dependencies/analysis";
import { readNotebook } from "../../../app/notebook/notebook";
import { codeCellsOf } from "../../../app/page/model/cell-code";
import { warningsOf } from "../../../lib/course/designs/warnings";
import { evaluate } from "../../support/evaluate";

interface Code {
  readonly id: string;
  readonly source: string;
}

const folder = new URL("../../../notebooks/", import.meta.url);
const isMiss = (note: string): boolean => /had no effect|never began/.test(note);
/** All of the library is in scope, so an import only needs to declare the names that it gives with `as`. */
const aliasesOf = (line: string): string =>
  [...line.matchAll(/(\w+) as (\w+)/g)]
    .map(([, name, alias]) => `const ${alias} = require("distlab").${name};`)
    .join("");

async function missedFaults(cells: readonly Code[]): Promise<readonly string[]> {
  const misses = new Map<string, string>();
  const hits = new Set<string>();
  let cell = "";
  const record = (fault: string, miss: string | undefined): void =>
    void (miss ? misses.set(`${cell} ${fault}`, `${cell}: ${miss}`) : hits.add(`${cell} ${fault}`));
  const checkedService = (design: ServiceDesign, scene: ServiceScene) => {
    const result = simulateService(design, scene);
    for (const fault of scene.faults ?? [])
      record(JSON.stringify(fault), warningsOf(result, { ...scene, faults: [fault] }).find(isMiss));
    return result;
  };
  const code = cells.map(({ id, source }) => `enterCell("${id}");\n${source}`).join(";\n");
  const body = `async function cells() {${code.replace(/^import [^;]*"distlab";/gm, aliasesOf)}\n}`;
  await evaluate(`${transformSync(body, { loader: "ts" }).code}\nreturn cells();`, {
    enterCell: (id: string) => (cell = id),
    show() {},
    player() {},
    console: { log() {} },
    slider: (value: number) => value,
    choice: (value: unknown) => value,
    simulateService: checkedService,
    servicePlayer: (design: ServiceDesign, scene: ServiceScene) => ({ result: checkedService(design, scene) }),
    simulate(options: Parameters<typeof simulate>[0]) {
      const run = simulate(options);
      for (const text of Array.isArray(options.faults) ? options.faults.map(faultText) : [])
        record(
          text,
          run.notes.filter(isMiss).find((note) => note.startsWith(text)),
        );
      return run;
    },
  });
  return [...misses].filter(([key]) => !hits.has(key)).map(([, miss]) => miss);
}

/** The cells that name a fault, and those that they need. */
function cellsWithFaults(file: string): readonly Code[] {
  const notebook = readNotebook(JSON.parse(readFileSync(new URL(file, folder), "utf8")));
  const namesFault = /\bfaults\b|\b(?:crash|partition|cutLinks|holdLinks|pause|slow|drop|delay|duplicate)\(/;
  const wanted = notebook.cells.filter(
    ({ kind, source }) => kind === "code" && namesFault.test(source) && !/\bawait\b|"node:/.test(source),
  );
  const ids = wanted.map(({ id }) => id);
  const { cells } = planOf(codeCellsOf(notebook), emptyKernelValues, ids);
  return notebook.cells.filter(({ id }) => cells.includes(id));
}

test.for(readdirSync(folder).filter((file) => file.endsWith(".ipynb")))("%s", { tags: "release" }, async (file) => {
  expect(await missedFaults(cellsWithFaults(file))).toEqual([]);
});

test("a crash of a leader that does not exist is noticed, and one of a cache that is not rented", async () => {
  const run =
    'simulate({ protocol: raft(), nodes: ["A", "B", "C"], untilMs: 50, faults: [crash("leader", { atMs: 1 })] })';
  const scene = '{ requests: { view: { perSecond: 1 } }, faults: [{ kind: "crash", what: "cache", atMs: 0 }] }';
  const shop = `servicePlayer({ parts: { machine: { size: "small" } } }, ${scene})`;
  expect(
    await missedFaults([
      { id: "run", source: run },
      { id: "shop", source: shop },
    ]),
  ).toEqual([expect.stringMatching(/^run: .*there was no leader/), expect.stringMatching(/^shop: .*no such machine/)]);
});
