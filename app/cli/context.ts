/** What a command may know and touch; tests give it another terminal, another folder, another kernel. */
import { join } from "node:path";
import { homeVariable } from "../course/places";
import type { Places } from "../course/places";
import type { Unsaved } from "../work/record";
import type { CellRunner } from "../notebook/run";
import type { Environment, Writer } from "./terminal";

export type KernelKind = "course" | "stock" | "browser";

/** A kernel as the command line uses it; `KernelClient` is one. */
export interface Kernel extends CellRunner {
  shutdown(): Promise<void>;
}

export interface KernelWanted {
  readonly kernel: KernelKind;
  /** Where its cells run and from where they import. */
  readonly root: string;
}

export interface Context {
  /** The course's folder, absolute. */
  readonly root: string;
  /** The learner's folder, absolute; it need not exist yet. */
  readonly learner: string;
  /** Where the person is: paths that they type are relative to it. */
  readonly cwd: string;
  readonly environment: Environment;
  readonly out: Writer;
  readonly error: Writer;
  startKernel(wanted: KernelWanted): Promise<Kernel>;
  /** Calls `stop` at the first Ctrl-C or request to end; returns what takes this back. */
  onInterrupt(stop: () => void): () => void;
}

/** A file of the learner's folder as it is told: where that is the course or the current folder, relative to it. */
export const shownPath = ({ root, learner, cwd }: Context, path: string): string =>
  learner === root || learner === cwd ? path : join(learner, path);

export const placesOf = ({ root, learner }: Context): Places => ({ course: root, learner });

/** Says that something was not saved. The result of the command counts all the same. */
export const tellUnsaved =
  ({ error, learner }: Context): Unsaved =>
  (_path, code) =>
    error.line(`not saved: ${learner} cannot be written (${code}); ${homeVariable} names another folder`);
