/** A tab keeps a spare judge, and never gives one worker two tasks. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import type { ToCellsWorker } from "../../../app/browser-kernel/messages";
import { TabCompiler } from "../../../app/page/client/compiler";
import { checkInTab, prepareCheck } from "../../../app/page/client/grader";
import { outOfMemoryReason, startWorker, type KernelFiles } from "../../../app/page/client/worker";
import { builtFiles } from "./workers";

const id = "05-two-generals/idempotent-receiver";
const solution = readFileSync(join(import.meta.dirname, `../../../solutions/${id}.ts`), "utf8");
const compiler = new TabCompiler(builtFiles);
afterAll(() => compiler.close());

/** @param crashes when the browser ends the first judge */
function newTab(crashes?: "while it waits" | "while it judges") {
  /** For each judge, the kinds of the messages that it got, and "end". */
  const judges: string[][] = [];
  const startJudge: KernelFiles["startJudge"] = (program, onMessage, onError) => {
    const log: string[] = [];
    const crash = judges.push(log) === 1 ? crashes : undefined;
    const worker = startWorker(
      program,
      (data) => {
        onMessage(data);
        if (crash === "while it judges") onError(outOfMemoryReason);
      },
      onError,
    );
    return {
      send(message) {
        const { kind } = message as ToCellsWorker;
        log.push(kind);
        // The page notices a crash only seconds later.
        if (crash === "while it waits" && kind === "judge") setImmediate(onError, outOfMemoryReason);
        else worker.send(message);
      },
      end() {
        log.push("end");
        worker.end();
      },
    };
  };
  const files = { ...builtFiles, startJudge };
  return { files, judges, check: () => checkInTab(files, compiler, id, solution, { types: false }) };
}

test("each check gets a judge that was started ahead, and that has judged nothing", async () => {
  const { files, judges, check } = newTab();
  await Promise.all([prepareCheck(files, id), prepareCheck(files, id)]);
  expect(judges).toEqual([["prepare judge"]]);
  expect([await check(), await check()]).toMatchObject([{ score: 11 }, { score: 11 }]);
  const used = ["prepare judge", "judge", "end"];
  expect(judges).toEqual([used, used, ["prepare judge"]]);
});

test("a spare that the browser has ended costs the answer nothing", async () => {
  expect(await newTab("while it waits").check()).toMatchObject({ score: 11, problems: [] });
});

test("an answer during which the browser ends the judge is not judged again", async () => {
  const { problems } = await newTab("while it judges").check();
  expect(problems).toEqual([expect.stringContaining(outOfMemoryReason)]);
});

test("a judge denies an answer the globals that Node's sandbox lacks", async () => {
  const result = await checkInTab(builtFiles, compiler, id, `${solution}\nnew TextEncoder();`, { types: false });
  expect(result.score).toBe(0);
  expect(JSON.stringify(result)).toContain("TextEncoder is not available in an answer");
});
