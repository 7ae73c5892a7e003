/**
 * Recovers runs after a reload, from the server's record of the kernel's executions. A running cell is shown as running
 * again, and missed output appears under its cell.
 */
import type { ChapterKernel, Said } from "../client/kernel";
import * as course from "../client/course";
import type { ChapterDocument } from "./document";
import type { Runner } from "./runner";
import { isObject } from "../../notebook/json";

interface Parsed {
  readonly id: string;
  readonly type: string;
  readonly content: unknown;
  readonly date: string;
}

function parse(message: unknown): Parsed | null {
  if (!isObject(message) || !isObject(message["header"])) return null;
  const { msg_id: id, msg_type: type, date } = message["header"];
  return { id: String(id), type: String(type), content: message["content"], date: String(date ?? "") };
}

/** Whether this is a status message other than idle. Only idle matters, since it ends a run. */
function saysBusy({ type, content }: Said): boolean {
  return type === "status" && !(isObject(content) && content["execution_state"] === "idle");
}

/** @param lastModified when the notebook was saved; it already has the output of runs that ended earlier */
export async function recoverRuns(
  kernel: ChapterKernel,
  runner: Runner,
  lastModified: string,
  document: ChapterDocument,
): Promise<void> {
  const id = kernel.id;
  if (id === null) return;
  // Subscribe before fetching the history, or messages in between would be lost.
  const heard: Said[] = [];
  let hear = (said: Said): void => void heard.push(said);
  await kernel.listen((said) => hear(said));
  const known = await course.executions(id).catch(() => []);
  const running = new Map<string, string>();
  const told = new Set<string>();
  for (const execution of known) {
    const { cellId } = execution;
    if (cellId === null || document.cell(cellId) === undefined) continue;
    if (runner.knows(cellId)) continue;
    const messages = execution.messages.map((message) => parse(message)).filter((message) => message !== null);
    const last = messages.at(-1)?.date ?? execution.startedAt;
    if (execution.state === "done" && Date.parse(last) <= Date.parse(lastModified)) continue;
    runner.adopt(cellId, messages, execution.state === "running");
    if (execution.state === "running") running.set(execution.messageId, cellId);
    for (const message of messages) told.add(message.id);
  }
  hear = (said) => {
    const cellId = running.get(said.request);
    if (cellId === undefined || told.has(said.id) || saysBusy(said)) return;
    runner.adopted(cellId, said);
  };
  for (const said of heard) hear(said);
}
