/** The complete files in the guides for authors are checks that a right answer passes and a plausible wrong one does not. */
import { fileURLToPath } from "node:url";
import { transformSync } from "esbuild";
import { expect, test } from "vitest";
import * as distlab from "distlab";
import type { IdempotentReceiver, ReplicaTable } from "distlab";
import { bundleAnswer } from "../../lib/course/grading/compiler/bundle";
import { judgeScript } from "../../lib/course/grading/processes/judge";
import { blocksIn, releasedManuals, todaysManual } from "../formats/manuals";

const { grading } = distlab;
const root = fileURLToPath(new URL("../..", import.meta.url));
const guides = [todaysManual, ...releasedManuals].map(({ release, page }) => {
  const blocks = ["exercises", "labs"].flatMap((name) => blocksIn(page(`docs/writing-${name}.md`)));
  return { release, blocks, checkFiles: blocks.filter((code) => code.includes("export default")) };
});

function exerciseOf(code: string): distlab.grading.Exercise {
  const { code: script } = transformSync(code, { loader: "ts", format: "cjs" });
  const module = { exports: {} as { default?: distlab.grading.Exercise } };
  new Function("module", "require", script)(module, () => distlab);
  return { ...module.exports.default!, id: "09-sharding/from-the-guide", title: "From the guide" };
}

const points = (file: string, answer: Readonly<Record<string, unknown>>): readonly number[] =>
  grading
    .runChecks(exerciseOf(file), grading.directAnswer(answer), { drawings: "none" })
    .map((result) => result.points);

type Range = { readonly from: string; readonly server: string };

test.each(guides)("the guides of $release have three exercises", ({ checkFiles }) => {
  expect(checkFiles).toHaveLength(3);
});

test.each(guides)("a function, as in $release", ({ checkFiles }) => {
  const file = checkFiles[0]!;
  const serverOf = (ranges: readonly Range[], key: string) => ranges.findLast(({ from }) => from <= key)!.server;
  expect(points(file, { serverOf })).toEqual([2, 3]);
  const borderBefore = (ranges: readonly Range[], key: string) =>
    ranges.findLast(({ from }) => from < key)?.server ?? "";
  expect(points(file, { serverOf: borderBefore })).toEqual([2, 0]);
});

test.each(guides)("a message handler, as in $release", ({ checkFiles }) => {
  const file = checkFiles[1]!;
  const answering =
    (remembers: boolean): IdempotentReceiver["receive"] =>
    (state, request, from, out) => {
      const { memory } = state as ReplicaTable & { memory: Record<string, number> };
      const key = `${from}/${request.id}`;
      if (!remembers || memory[key] === undefined) memory[key] = state.rows.push(request.body);
      out.send(from, { kind: "Reply", id: request.id, result: memory[key]! });
    };
  expect(points(file, { receive: answering(true) })).toEqual([3, 2]);
  expect(points(file, { receive: answering(false) })).toEqual([0, 0]);
});

test.each(guides)("a lab, as in $release", async ({ blocks, checkFiles }) => {
  const solution = blocks.find((code) => code.startsWith("/** Solves "))!;
  async function messages(source: string): Promise<string[]> {
    const bundled = await bundleAnswer({
      source,
      name: "numbers.ts",
      root,
      exports: ["server"],
      imports: ["sequential"],
    });
    if (bundled.kind === "refused") throw new Error(bundled.problems.join("; "));
    const found: string[] = [];
    const judgement = {
      script: bundled.script,
      seedOffset: 0,
      drawings: "none",
      checkMsMax: 60_000,
      isQuick: true,
    } as const;
    judgeScript(
      exerciseOf(checkFiles[2]!),
      judgement,
      (told) => told.kind === "result" && found.push(told.result.message),
    );
    return found;
  }
  expect(await messages(solution)).toEqual(["as expected", "as expected"]);
  expect(await messages(solution.replace("if (swapped) ", ""))).toEqual([
    "as expected",
    "two invoices have the number 1",
  ]);
});
