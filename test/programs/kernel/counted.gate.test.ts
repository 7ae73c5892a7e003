/** Cells and protocols have idle counters in a kernel. A reader must not notice them until she asks for lines. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import * as distlab from "distlab";
import type { CodeFile } from "../../../lib/explain/line-coverage/model";
import { withoutCounters } from "../../../lib/explain/line-coverage/counter-runtime";
import { printed, traceback, useSharingKernel } from "./support";

const kernel = useSharingKernel();
const textOf = (path: string): string => readFileSync(join(import.meta.dirname, "../../..", path), "utf8");

test("each protocol of the build has all its counters, and without them is the library's own", () => {
  const code = JSON.parse(textOf("app/dist/counted-protocols.json")) as { [name: string]: string };
  const files = JSON.parse(textOf("app/dist/protocol-files.json")) as { [key: string]: CodeFile };
  const body = (script: string): string =>
    script
      .replaceAll("\r", "")
      .replace(/.*/, "")
      .replace(/\/\/# sourceMappingURL=.*/, "")
      .trim();
  expect(Object.keys(files).length).toBeGreaterThan(60);
  for (const [key, { sites }] of Object.entries(files)) {
    const name = key.split(" ")[0]!;
    expect(new Set(code[name]!.match(/\(__code,\d+/g)).size, name).toBe(sites.length);
    expect(body(withoutCounters(code[name]!)), name).toBe(body(textOf(`lib/dist/protocols/${name}.js`)));
  }
});

test("functions print as they were written, and errors point at their place", async () => {
  const result = await kernel().execute(`import { paxosHandlers } from "distlab";
const onMessage = (n: number) => { if (n > 0 && n < 9) { n += 1; throw new Error("here"); } };
console.log(String(onMessage), String(paxosHandlers.promise));
onMessage(1);`);
  expect(printed(result)).toContain("if (n > 0 && n < 9)");
  expect(printed(result)).not.toContain("__ran");
  expect(traceback(result)).toMatch(/at onMessage \(cell \[\d+\]:2:72\)/);
});

/** Shows a run, and asks for its lines as a page does. */
async function linesOf(code: string): Promise<{ events: number; differsAt?: number; steps: number; counted: number }> {
  const result = await kernel().execute(`import * as d from "distlab";
${code}
const html = String(d.player(run).toMimeBundle()["text/html"]);
const answer = Reflect.get(globalThis, Symbol.for("distlab.whatIf"))({ player: html.split('"')[1]!, event: 0, lines: true });
const { steps, differsAt } = answer as { steps: { hits: unknown[] }[]; differsAt?: number };
const counted = steps.filter(({ hits }) => hits.length > 0).length;
console.log(JSON.stringify({ events: run.trace.events.length, differsAt, steps: steps.length, counted }));`);
  if (result.status !== "ok") throw new Error(traceback(result));
  return JSON.parse(printed(result)) as Awaited<ReturnType<typeof linesOf>>;
}

test("a run under faults is the same as outside a kernel, and each of its steps has lines", async () => {
  const options = `untilMs: 1500, network: { loss: 0.1, duplication: 0.1 }, faults: { crashes: 2, restarts: 2 }`;
  const faults = { crashes: 2, restarts: 2 };
  const run = distlab.simulate({
    protocol: distlab.raft(),
    untilMs: 1500,
    network: { loss: 0.1, duplication: 0.1 },
    faults,
  });
  const { steps } = run.counts;
  expect(await linesOf(`const run = d.simulate({ protocol: d.raft(), ${options} });`)).toEqual({
    events: run.trace.events.length,
    steps,
    counted: steps,
  });
});

test("a handler that does something else the second time is found out", async () => {
  const lines = await linesOf(`let calls = 0;
const impure: d.Protocol<{}, number> = {
  name: "impure",
  members: ["A", "B"],
  start(self, _saved, out) { if (self === "A") out.send("B", 0); return {}; },
  onMessage(_state, n, from, out) { if (n === 0) out.send(from, ++calls); },
};
const run = d.simulate({ protocol: impure });`);
  expect(lines).toMatchObject({ differsAt: 3, steps: 2 });
});
