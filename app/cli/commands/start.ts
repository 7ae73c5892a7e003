/** `distlab start`: serves the course and opens it. */
import { InvalidArgumentError } from "commander";
import type { Command } from "commander";
import type { StartServerOptions } from "../../server/options";
import { courseFoldersOf } from "../context";
import type { Context } from "../context";
import { CommandError } from "../errors";

interface Flags {
  readonly port?: number;
  readonly host?: string;
  /** The path of a Unix socket to listen on instead of a port. */
  readonly socket?: string;
  /** The URLs of proxies through which the server may also be reached. */
  readonly origin?: readonly string[];
  /** Whether to open the browser. */
  readonly open: boolean;
}

function parsePort(text: string): number {
  const port = Number(text);
  if (/^\d+$/.test(text) && port <= 65_535) return port;
  throw new InvalidArgumentError("It must be a whole number from 0 to 65535; 0 takes any free port.");
}

export function define(command: Command, context: Context): void {
  command
    .option("--port <number>", "listen on this port (default: the first free one from 8800 on)", parsePort)
    .option("--host <address>", "listen on this address (default: 127.0.0.1, so only this machine can connect)")
    .option("--origin <url...>", "also answer at this address of a proxy, such as https://name.example")
    .option("--socket <path>", "listen on a private Unix socket, without a token: for JupyterHub")
    .option("--no-open", "do not open the browser")
    .addHelpText("after", "\nPrints the address, with its token, and serves until Ctrl-C.")
    .action((flags: Flags) => start(flags, context));
}

async function start({ open, origin = [], ...listenOptions }: Flags, context: Context): Promise<void> {
  const { prepareAnswers } = await import("../../work/disk/answers");
  const { grading } = await import("distlab");
  const remarks = await prepareAnswers(courseFoldersOf(context), grading.exerciseIds(context.root));
  for (const remark of remarks) context.out.line(remark);
  await serve({ ...listenOptions, origins: origin, openBrowser: open }, context);
}

/** Starts the server, which keeps running after the command returns and exits the process itself. */
export async function serve(options: Partial<StartServerOptions>, context: Context): Promise<void> {
  const { startServer, StartError } = await import("../../server/main");
  const { courseGrader } = await import("../../work/disk/grader");
  // The course's folder and the learner's folder.
  const { root, learner } = context;
  try {
    await startServer({ root, learner, grader: courseGrader(courseFoldersOf(context)), ...options });
  } catch (error) {
    if (error instanceof StartError) throw new CommandError(error.message);
    throw error;
  }
}
