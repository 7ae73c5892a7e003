/** One learner's answers are judged in one process. One that ends it costs the others nothing. */
import { gradeBatch } from "./shared-judges";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { defaultLimits } from "../../../app/classroom/sandbox";
import { exerciseFiles } from "../../../lib/course/grading/loader";

const root = join(import.meta.dirname, "../../..");
const folder = mkdtempSync(join(tmpdir(), "distlab-together-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const [first, greeter, last] = ["05-two-generals/find-disagreement", "00-hostile/greeter", "08-replication/g-counter"];
const solution = (id: string): string => readFileSync(exerciseFiles(root, id).solution, "utf8");
const greets = (body: string): string =>
  `export const greet = (name: string): string => { ${body} return \`hello \${name}\`; };
export const add = (a: number, b: number): number => a + b;`;

async function scores(learner: string, answer: string): Promise<readonly (readonly [number, readonly string[]])[]> {
  const given = { [first]: solution(first), [greeter]: answer, [last]: solution(last) };
  for (const [id, source] of Object.entries(given)) {
    const path = join(folder, learner, `${id}.ts`);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, source);
  }
  const { results } = await gradeBatch({
    root,
    paths: [join(folder, learner)],
    out: join(folder, `${learner}-out`),
    exercises: [first, greeter, last],
    checksOf: (id) =>
      id === greeter ? join(root, "test/grading/hostile/greeter.checks.ts") : exerciseFiles(root, id).checks,
    mutantsOf: () => join(folder, "none"),
    oneLearner: true,
    jobs: 1,
    allowWeakSandbox: true,
    limits: { ...defaultLimits, memoryMb: 256 },
    checkMs: 5_000,
  });
  return results[0]!.exercises.map(({ score, maxScore, problems }) => [maxScore - score, problems]);
}

test("a right one, and one that fills the memory", async () => {
  const right = await scores("Ann", greets(""));
  expect(right).toEqual([0, 0, 0].map((lost) => [lost, []]));
  const [before, filling, after] = await scores(
    "Bob",
    greets("const all = []; for (;;) all.push(new Array(100000).fill(1));"),
  );
  expect([before, after]).toEqual([right[0], right[2]]);
  expect(filling![0]).toBeGreaterThan(0);
});
