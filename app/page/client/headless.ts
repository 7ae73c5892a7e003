/** The tab's kernel for a program that drives the browser: `distlab run --kernel browser`. */
import { startApart } from "./frame-worker";
import type { Message } from "./kernel";
import { TabKernel } from "./tab-kernel";
import { type KernelFiles } from "./worker";

/** A run's outcome and its messages so far. */
interface Heard {
  readonly outcome: string;
  readonly messages: readonly Message[];
}

const files: KernelFiles = {
  text: async (name) => (await fetch(name)).text(),
  bytes: async (name) => (await fetch(name)).arrayBuffer(),
  startJudge: startApart,
};
const kernel = new TabKernel(files);
const heard = new Map<string, Message[]>();

const program = {
  /** Runs a cell; after `timeoutMs` it is interrupted. */
  async run(id: string, code: string, timeoutMs: number | null): Promise<Heard> {
    const messages: Message[] = [];
    heard.set(id, messages);
    let isLate = false;
    const limit = timeoutMs === null ? undefined : setTimeout(() => void stop(), timeoutMs);
    const stop = async (): Promise<void> => {
      isLate = true;
      await kernel.interrupt();
    };
    const onMessage = (message: Message): void => void messages.push(message);
    const { outcome } = await kernel.execute(code, id, onMessage, { controls: [], repeats: null });
    clearTimeout(limit);
    return { outcome: isLate ? "late" : outcome, messages: messages.splice(0) };
  },
  /** Takes the messages that a cell has published since it ended. */
  late: (id: string): readonly Message[] => heard.get(id)?.splice(0) ?? [],
};

export type HeadlessProgram = typeof program;
Object.assign(globalThis, { distlabKernel: program });
