/** `missedFaults` runs cells without a kernel, and finds the faults that hit nothing in any of their cell's runs. */
import { faultText, simulate, simulateService } from "distlab";
import type { ServiceDesign, ServiceScene } from "distlab";
import { transformSync } from "esbuild";
import { warningsOf } from "../../../lib/course/designs/warnings";
import { evaluate } from "../../support/evaluate";

export interface Code {
  readonly id: string;
  readonly source: string;
}

const isMiss = (note: string): boolean => /had no effect|never began/.test(note);
/** All of the library is in scope, so an import only needs to declare the names that it gives with `as`. */
const aliasesOf = (line: string): string =>
  [...line.matchAll(/(\w+) as (\w+)/g)]
    .map(([, name, alias]) => `const ${alias} = require("distlab").${name};`)
    .join("");

export async function missedFaults(cells: readonly Code[]): Promise<readonly string[]> {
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
