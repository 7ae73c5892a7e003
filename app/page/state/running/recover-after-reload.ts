/**
 * Recovers runs after a reload, from the server's record of the kernel's executions. A running cell is shown as running
 * again, and missed output appears under its cell.
 */
import type { ChapterKernel, BroadcastMessage } from "../../client/kernel";
import * as course from "../../client/course";
import type { ChapterDocument } from "../chapter/document";
import type { Runner } from "./runner";
import { isObject } from "../../../notebook/json";

interface ParsedMessage {
  readonly id: string;
  readonly type: string;
  readonly content: unknown;
  readonly date: string;
}

function parseMessage(message: unknown): ParsedMessage | null {
  if (!isObject(message) || !isObject(message["header"])) return null;
  const { msg_id: id, msg_type: type, date } = message["header"];
  return { id: String(id), type: String(type), content: message["content"], date: String(date ?? "") };
}

/** Whether this is a status message other than idle. Only idle matters, since it ends a run. */
function isNonIdleStatus({ type, content }: BroadcastMessage): boolean {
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
  const bufferedMessages: BroadcastMessage[] = [];
  let onMessage = (message: BroadcastMessage): void => void bufferedMessages.push(message);
  await kernel.listen((message) => onMessage(message));
  const executions = await course.executions(id).catch(() => []);
  const runningCellsByRequest = new Map<string, string>();
  const handledIds = new Set<string>();
  for (const execution of executions) {
    const { cellId } = execution;
    if (cellId === null || document.cell(cellId) === undefined) continue;
    if (runner.hasRunOrQueued(cellId)) continue;
    const messages = execution.messages.map((message) => parseMessage(message)).filter((message) => message !== null);
    const lastMessageDate = messages.at(-1)?.date ?? execution.startedAt;
    if (execution.state === "done" && Date.parse(lastMessageDate) <= Date.parse(lastModified)) continue;
    // To adopt a run is to show it, with its output so far, although this page did not start it.
    runner.adopt(cellId, messages, execution.state === "running");
    if (execution.state === "running") runningCellsByRequest.set(execution.messageId, cellId);
    for (const message of messages) handledIds.add(message.id);
  }
  onMessage = (message) => {
    const cellId = runningCellsByRequest.get(message.request);
    if (cellId === undefined || handledIds.has(message.id) || isNonIdleStatus(message)) return;
    runner.receiveAdopted(cellId, message);
  };
  for (const message of bufferedMessages) onMessage(message);
}
