/** A terminal, a course in a temporary folder and a kernel, made for the tests of the command line. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import type { Context, Kernel, KernelRequest } from "../../../app/cli/context";
import { runCommandLine } from "../../../app/cli/program";
import { Writer } from "../../../app/cli/terminal";
import type { Environment, Sink } from "../../../app/cli/terminal";
import { formatNotebook } from "../../../app/notebook/nbformat";
import { fromText } from "../../../app/notebook/text-form";

export class TextSink implements Sink {
  text = "";
  constructor(
    readonly isTTY: boolean,
    readonly columns: number,
  ) {}
  write(text: string): void {
    this.text += text;
  }
}

/** A kernel whose cells are commands: `print x`, `fail Name`, `die`, `interrupt` (as if the person pressed Ctrl-C). */
export class FakeKernel implements Kernel {
  ended = false;
  readonly ran: string[] = [];
  constructor(private readonly interrupt: () => void) {}

  execute(code: string) {
    this.ran.push(code);
    const [word, ...rest] = code.split(" ");
    const text = rest.join(" ");
    const error = (ename: string, evalue: string) => ({
      output_type: "error",
      ename,
      evalue,
      traceback: [`${ename}: ${evalue}`],
    });
    const ended = { status: "error" as const, outputs: [error("KernelDied", "the kernel has ended")], milliseconds: 1 };
    if (word === "interrupt") this.interrupt();
    if (this.ended || word === "die") return Promise.resolve(ended);
    if (word === "fail")
      return Promise.resolve({ status: "error" as const, outputs: [error(text, "no")], milliseconds: 1 });
    const outputs = [{ output_type: "stream", name: "stdout", text: `${text}\n` }];
    return Promise.resolve({ status: "ok" as const, outputs, milliseconds: 1 });
  }

  shutdown(): Promise<void> {
    this.ended = true;
    return Promise.resolve();
  }
}

export interface CommandLineOptions {
  /** Chapters' text forms by their names. */
  readonly chapters?: Readonly<Record<string, string>>;
  readonly environment?: Environment;
  /** Default false. */
  readonly terminal?: boolean;
  /** The learner's folder, relative to the course. Default: the course itself. */
  readonly learner?: string;
  /** The course that the commands belong to, while they are typed in the temporary folder. Default: that folder. */
  readonly course?: string;
  /** The folder in which the commands are typed. Default: the temporary folder. */
  readonly cwd?: string;
  /** Default: a `FakeKernel`. */
  readonly startKernel?: (wanted: KernelRequest) => Promise<Kernel>;
}

/** A course of its own and a way to type commands in it. */
export function commandLine(options: CommandLineOptions = {}) {
  const root = mkdtempSync(join(tmpdir(), "distlab-cli-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  writeFileSync(join(root, "package.json"), '{ "name": "distlab-course", "version": "1.2.3" }');
  for (const folder of ["notebooks", "exercises", "lib", "app"]) mkdirSync(join(root, folder));
  const path = (name: string) => join(root, "notebooks", `${name}.ipynb`);
  for (const [name, text] of Object.entries(options.chapters ?? {})) {
    writeFileSync(path(name), formatNotebook(fromText(text)));
  }
  const kernels: FakeKernel[] = [];
  const wanted: KernelRequest[] = [];
  /** For a command that goes on until Ctrl-C. */
  const start = (...args: string[]) => {
    let interrupt = () => {};
    const out = new TextSink(options.terminal ?? false, 100);
    const error = new TextSink(options.terminal ?? false, 100);
    const environment = options.environment ?? {};
    const context: Context = {
      root: options.course ?? root,
      learner: join(root, options.learner ?? "."),
      cwd: options.cwd ?? root,
      environment,
      out: new Writer(out, environment),
      error: new Writer(error, environment),
      startKernel(asked) {
        wanted.push(asked);
        if (options.startKernel !== undefined) return options.startKernel(asked);
        const kernel = new FakeKernel(() => interrupt());
        kernels.push(kernel);
        return Promise.resolve(kernel);
      },
      onInterrupt(stop) {
        interrupt = stop;
        return () => (interrupt = () => {});
      },
    };
    const ended = runCommandLine(args, context).then((exitCode) => ({ exitCode, out: out.text, error: error.text }));
    return { out, ended, interrupt: () => interrupt() };
  };
  const type = async (...args: string[]) => start(...args).ended;
  return { root, path, kernels, wanted, type, start };
}
