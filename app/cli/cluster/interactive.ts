/** The interactive view of a cluster: a status table, a log and a prompt. */
import { createInterface } from "node:readline";
import type { Interface } from "node:readline";
import { parseCommand } from "../../cluster/commands";
import type { Context } from "../context";
import type { Session } from "./session";

const redrawIntervalMs = 500;
const maxLogLines = 20;
const prompt = "> ";

/** Reads commands from the terminal until `quit`, `check`, Ctrl-C or Ctrl-D ends the session. */
export async function runInteractively(session: Session, context: Context): Promise<void> {
  await new InteractiveView(session, context).run();
}

class InteractiveView {
  private logLines: string[] = ["help lists the commands"];
  private commandQueue: Promise<void> = Promise.resolve();
  private readonly readline: Interface;

  constructor(
    private readonly session: Session,
    private readonly context: Context,
  ) {
    this.readline = createInterface({ input: process.stdin, output: process.stdout, prompt });
    session.onLog = (text) => {
      this.logLines = [...this.logLines, ...text.split("\n")].slice(-maxLogLines);
    };
  }

  async run(): Promise<void> {
    const { readline, session, context } = this;
    const inputClosed = new Promise<void>((resolve) => readline.once("close", resolve));
    readline.on("line", (line) => this.enqueue(line));
    // Readline receives Ctrl-C as a key, so no signal arrives. Emit the event rather than send a real SIGINT, which on
    // Windows would kill the process.
    readline.on("SIGINT", () => process.emit("SIGINT"));
    context.out.write("\u001B[2J");
    const redrawTimer = setInterval(() => void this.draw(), redrawIntervalMs);
    const endPollTimer = setInterval(() => session.isOver && readline.close(), 50);
    await inputClosed;
    clearInterval(redrawTimer);
    clearInterval(endPollTimer);
    await this.commandQueue;
    context.out.line();
  }

  /** Queues a command, so that commands run in the order typed. */
  private enqueue(line: string): void {
    this.commandQueue = this.execute(line, this.commandQueue);
  }

  private async execute(line: string, previousCommand: Promise<void>): Promise<void> {
    const { session } = this;
    await previousCommand;
    try {
      const command = parseCommand(line);
      if (command === undefined || session.isOver) return;
      session.log(`${prompt}${line.trim()}`);
      await session.run(command);
    } catch (error) {
      session.log(`  ${(error as Error).message}`);
    }
    await this.draw();
  }

  private async draw(): Promise<void> {
    const { context, readline, session } = this;
    if (session.isOver) return;
    const table = await session.fetchStatusTable();
    const screenLines = [...table, "", ...this.logLines].map((line) => `${context.out.fit(line)}\u001B[K\n`);
    context.out.write(`\u001B[H${screenLines.join("")}\u001B[J`);
    // Redraw the prompt with the partly typed line.
    readline.prompt(true);
  }
}
