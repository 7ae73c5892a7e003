/** The five places in which an answer is checked. Each gives all that the learner is told, as one text. */
import { gradeBatch } from "../class/shared-judges";
import { spawn } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { defaultLimits } from "../../../app/classroom/sandbox";
import { KernelClient } from "../../../app/kernel/client/client";
import type { ExerciseResult } from "../../../lib/course/grading/result";
import { inTab, openTab } from "../../browser/support/both-places";
import { copyOfTheCourse } from "../../browser/support/course";
import { TestServer } from "../../browser/support/harness";
import { exerciseId as id, hostileAnswers } from "./answers";

const root = join(import.meta.dirname, "../../..");

/** Somewhere that answers are checked, one after the other. */
export interface Place {
  told(source: string): Promise<string>;
  close(): Promise<void>;
}

const exported = (source: string): string => `${source}\nexport { receive };\n`;

interface Judged extends Pick<ExerciseResult, "problems" | "printed"> {
  readonly checks: readonly { readonly message: string; readonly points: number }[];
}

const wordsOf = ({ problems, checks, printed }: Judged): string =>
  [...problems, ...checks.map(({ message, points }) => `${points} ${message}`), ...printed].join("\n");

/** The *Check* button of a page that a server gave. */
async function openPage(): Promise<Place> {
  const course = copyOfTheCourse("committed");
  const server = new TestServer(course, true);
  await server.start();
  return {
    async told(source) {
      writeFileSync(course.exercise(id), exported(source));
      return wordsOf(
        (await server.ask(`course/exercises/${id}/check`, { method: "POST", body: {} })) as ExerciseResult,
      );
    },
    async close() {
      await server.close();
      course.remove();
    },
  };
}

/** `distlab check`. */
async function openTerminal(): Promise<Place> {
  const folder = mkdtempSync(join(tmpdir(), "distlab-terminal-"));
  const path = join(folder, "exercises", `${id}.ts`);
  mkdirSync(dirname(path), { recursive: true });
  return {
    async told(source) {
      writeFileSync(path, exported(source));
      const args = [join(root, "app/dist/cli/main.js"), "check", id, "--no-types", "--json"];
      const child = spawn(process.execPath, args, { cwd: folder, env: { ...process.env, DISTLAB_HOME: folder } });
      let [out, complaints] = ["", ""];
      child.stdout.on("data", (part: Buffer) => (out += part.toString()));
      child.stderr.on("data", (part: Buffer) => (complaints += part.toString()));
      const code = await new Promise((resolve) => child.once("close", resolve));
      if (code !== 0 && code !== 1) return `exit code ${String(code)}: ${complaints}`;
      return wordsOf((JSON.parse(out) as { exercises: [ExerciseResult] }).exercises[0]);
    },
    close: async () => rmSync(folder, { recursive: true, force: true }),
  };
}

/** `check(id, implementation)` in a notebook's cell. The kernel may end; it is then restarted, as a reader does. */
async function openCell(): Promise<Place> {
  const env = { NODE_OPTIONS: "--max-old-space-size=400" };
  const kernel = await KernelClient.start({ env });
  return {
    async told(source) {
      const code = `import { check } from "distlab";\n${source}\nawait check("${id}", { receive });`;
      const { outputs } = await kernel.execute(code, { timeoutMs: 200_000 });
      const text = JSON.stringify(outputs);
      if (text.includes("KernelDied")) await kernel.restart();
      return text;
    },
    close: () => kernel.shutdown(),
  };
}

/** *Check* on a site: everything is in a browser's tab. */
async function openSite(): Promise<Place> {
  const kernel = await openTab();
  return {
    told: async (source) => wordsOf(await inTab(kernel, { id, name: "", source: exported(source) })),
    close: () => kernel.shutdown(),
  };
}

/** `distlab grade`. */
async function openGrade(): Promise<Place> {
  const folder = mkdtempSync(join(tmpdir(), "distlab-grade-"));
  let count = 0;
  return {
    async told(source) {
      count += 1;
      // Where a timeout is the right verdict, the test need not wait for the full limit.
      const mayTimeOut = hostileAnswers.some(
        (answer) => answer.source === source && answer.told.test("took longer than"),
      );
      const handedIn = join(folder, String(count));
      mkdirSync(join(handedIn, "learner", dirname(id)), { recursive: true });
      writeFileSync(join(handedIn, "learner", `${id}.ts`), exported(source));
      const { results } = await gradeBatch({
        root,
        paths: [handedIn],
        out: join(folder, `out-${count}`),
        exercises: [id],
        mutantsOf: () => join(folder, "none"),
        jobs: 1,
        allowWeakSandbox: true,
        limits: mayTimeOut ? { ...defaultLimits, wallMs: 20_000 } : defaultLimits,
      });
      return wordsOf(results[0]!.exercises[0]!);
    },
    close: async () => rmSync(folder, { recursive: true, force: true }),
  };
}

export const places: { readonly [name: string]: () => Promise<Place> } = {
  "in the page": openPage,
  "in the terminal": openTerminal,
  "in a cell": openCell,
  "on a site": openSite,
  "under grade": openGrade,
};
