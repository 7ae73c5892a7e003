/**
 * The pool of judge processes: an answer can crash only its own process. A process that finished normally is reused,
 * because it has the library loaded.
 */
import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import type { Socket } from "node:net";
import { join } from "node:path";
import { note, nothingYet, saysOutOfMemory, tookLonger, tookMemory, wasStopped } from "./messages";
import type { Found, JudgeLimits, Task, Told, Watching } from "./messages";

/** A process that judges one answer after the other. */
interface Judge {
  /** The pool key: the process's memory limit and script path. */
  readonly kind: string;
  readonly child: ChildProcess;
  /** The end of its standard error. */
  readonly lastWords: () => string;
}

const kindOf = (root: string, memoryMbMax: number): string =>
  `${memoryMbMax} ${join(root, "lib", "dist", "grade", "processes", "judge-process.js")}`;

/** Starts a judge process early, so that it loads the library while the caller prepares the task. */
export function prepareJudge(root: string, memoryMbMax: number): void {
  const kind = kindOf(root, memoryMbMax);
  if (!idle.some(({ judge }) => judge.kind === kind)) keep(started(kind));
}

/** Judges an answer in a process of its own. @param root the course's folder, with the built library */
export function judgedApart(task: Task, limits: JudgeLimits, root: string, watching: Watching = {}): Promise<Found> {
  const { timeMsMax, memoryMbMax } = limits;
  const kind = kindOf(root, memoryMbMax);
  const judge = takeIdle(kind) ?? started(kind);
  const { child } = judge;
  const found = nothingYet();
  return new Promise((resolve) => {
    let settled = false;
    const settle = (isGood: boolean): void => {
      if (settled) return;
      settled = true;
      clearTimeout(timer);
      watching.signal?.removeEventListener("abort", stop);
      forgetAbout(child);
      if (isGood && found.unfinished.length === 0) keep(judge);
      else end(child);
      resolve(found);
    };
    const endBy = (what: string): void => {
      found.unfinished.push(what);
      settle(false);
    };
    const stop = (): void => {
      found.problems.push(wasStopped);
      settle(false);
    };
    watching.signal?.addEventListener("abort", stop);
    // The timer keeps this process alive until there is a result; the judge does not.
    const timer = setTimeout(() => endBy(`the answer ${tookLonger(timeMsMax)}`), timeMsMax);
    child.on("message", (told: Told) => {
      if (told.kind === "done") settle(true);
      else note(found, told, watching);
    });
    child.on("error", (error) => {
      found.problems.push(`the answer could not be checked: ${error.message}`);
      settle(false);
    });
    // "close" and not "exit": then its standard error has been read.
    child.on("close", (code, signal) => {
      const words = judge.lastWords();
      if (saysOutOfMemory(words)) return endBy(`the answer ${tookMemory(memoryMbMax)}`);
      endBy(`the process that checked the answer ended (${signal ?? `exit code ${code}`})`);
    });
    if (watching.signal?.aborted === true) stop();
    else child.send(task);
  });
}

/** A process that waits for work. */
interface Idle {
  readonly judge: Judge;
  readonly timer: ReturnType<typeof setTimeout>;
  readonly forget: () => void;
}

const idle: Idle[] = [];
/** The most idle processes: more than two answers are never checked at the same time. */
const idleMax = 2;
/** The idle timeout: a process holds some 120 MB. */
const idleMsMax = 120_000;
const lastWordsMax = 8192;

function started(kind: string): Judge {
  const [megabytes = "", ...path] = kind.split(" ");
  const child = spawn(process.execPath, [path.join(" "), megabytes], {
    stdio: ["ignore", "ignore", "pipe", "ipc"],
    windowsHide: true,
  });
  let words = "";
  const complaints = child.stderr as unknown as Socket;
  complaints.on("data", (part: Buffer) => (words = (words + part.toString()).slice(-lastWordsMax)));
  complaints.unref();
  child.unref();
  child.channel?.unref();
  return { kind, child, lastWords: () => words };
}

/** Kills a judge. SIGKILL works on every system, whatever the process is doing. */
function end(child: ChildProcess): void {
  child.on("error", () => undefined);
  child.kill("SIGKILL");
}

function takeIdle(kind: string): Judge | undefined {
  // A process that has just exited may still be listed.
  const at = idle.findIndex(({ judge }) => judge.kind === kind && judge.child.connected);
  if (at === -1) return undefined;
  const [{ judge, timer }] = idle.splice(at, 1) as [Idle];
  clearTimeout(timer);
  forgetAbout(judge.child);
  return judge;
}

function forgetAbout(child: ChildProcess): void {
  for (const event of ["message", "error", "close"]) child.removeAllListeners(event);
}

/** Returns a judge to the idle pool, where it does not keep this process alive. */
function keep(judge: Judge): void {
  const { child } = judge;
  const forget = (): void => {
    const at = idle.findIndex((one) => one.judge === judge);
    if (at !== -1) clearTimeout(idle.splice(at, 1)[0]!.timer);
    end(child);
  };
  child.on("error", forget);
  child.on("close", forget);
  const timer = setTimeout(forget, idleMsMax);
  timer.unref();
  idle.push({ judge, timer, forget });
  if (idle.length > idleMax) idle[0]!.forget();
}
