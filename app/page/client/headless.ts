/** Exposes the in-browser kernel as a global, for `distlab run --kernel browser`, which drives a headless browser. */
import { startIsolatedWorker } from "./sandboxed-worker";
import type { Message } from "./kernel";
import { TabKernel } from "./tab-kernel";
import { type KernelFiles } from "./worker";

/** A run's outcome and its messages so far. */
interface RunResult {
  readonly outcome: string;
  readonly messages: readonly Message[];
}

const files: KernelFiles = {
  text: async (name) => (await fetch(name)).text(),
  bytes: async (name) => (await fetch(name)).arrayBuffer(),
  startJudge: startIsolatedWorker,
};
const kernel = new TabKernel(files, { typeErrors: "fail" });
const messagesByCell = new Map<string, Message[]>();

const headlessApi = {
  /** Runs a cell. After `timeoutMs` the cell is interrupted, and the outcome is "timed out". */
  async run(id: string, code: string, timeoutMs: number | null): Promise<RunResult> {
    const messages: Message[] = [];
    messagesByCell.set(id, messages);
    let hasTimedOut = false;
    const timer = timeoutMs === null ? undefined : setTimeout(() => void onTimeout(), timeoutMs);
    const onTimeout = async (): Promise<void> => {
      hasTimedOut = true;
      await kernel.interrupt();
    };
    const onMessage = (message: Message): void => void messages.push(message);
    const { outcome } = await kernel.execute(code, id, onMessage, { controls: [], repeats: null });
    clearTimeout(timer);
    return { outcome: hasTimedOut ? "timed out" : outcome, messages: messages.splice(0) };
  },
  /** Takes the messages that a cell has published since it ended. */
  takeLaterMessages: (id: string): readonly Message[] => messagesByCell.get(id)?.splice(0) ?? [],
};

Object.assign(globalThis, { distlabKernel: headlessApi });
