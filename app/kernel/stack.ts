/**
 * Stack traces as the reader of a notebook needs them: cells' positions as they were written, paths from the course's
 * root, and nothing of the kernel's own machinery. This holds for every `error.stack`, so also where a cell prints it.
 */
import { sep } from "node:path";
import { fileURLToPath } from "node:url";
import type { CellMap, Position } from "./positions";

/** The name of the function that a cell's code is wrapped in. */
export const cellFunction = "__cell";

/** A cell's file name in stack traces. */
export function cellName(executionCount: number): string {
  return `cell [${executionCount}]`;
}

/** One stack frame. */
export interface Frame {
  /** As it stands in a stack trace, without the leading `at`. */
  readonly text: string;
  /** Where it is, if it is in a cell. */
  readonly cell?: { readonly name: string; readonly position: Position };
}

/** Older cells' positions are forgotten, so that a kernel that runs all day does not grow. */
export const cellsMax = 500;

export class StackTraces {
  readonly #maps = new Map<string, CellMap>();
  readonly #root: string;
  /** The frames of errors whose stack has been asked for. */
  readonly #frames = new WeakMap<Error, readonly Frame[]>();

  /** @param kernelFolder has the built launcher and the parts that it shares with other programs */
  constructor(
    root: string,
    private readonly kernelFolder: string,
  ) {
    this.#root = root;
  }

  /** Installs the stack trace formatter, and raises Node's limit of ten frames so that cells' frames are included. */
  install(): void {
    Error.stackTraceLimit = 50;
    Error.prepareStackTrace = (error, calls) => this.#prepare(error, calls);
  }

  addCell(name: string, map: CellMap): void {
    this.#maps.set(name, map);
    dropOldest(this.#maps, cellsMax);
  }

  /** An error's frames, from where it was made outwards; none when it did not come from this realm's constructor. */
  framesOf(error: Error): readonly Frame[] {
    // The stack is made when it is first read.
    void error.stack;
    return this.#frames.get(error) ?? [];
  }

  #prepare(error: Error, calls: readonly NodeJS.CallSite[]): string {
    const frames = this.#tidy(calls);
    this.#frames.set(error, frames);
    return [headerOf(error), ...frames.map((frame) => `    at ${frame.text}`)].join("\n");
  }

  /** Drops the kernel's frames, and all frames below the outermost cell. */
  #tidy(calls: readonly NodeJS.CallSite[]): Frame[] {
    const outermost = calls.findLastIndex((call) => this.#maps.has(fileOf(call)));
    const kept = outermost < 0 ? calls : calls.slice(0, outermost + 1);
    return kept.filter((call) => !isKernel(call, this.kernelFolder)).map((call) => this.#frame(call));
  }

  #frame(call: NodeJS.CallSite): Frame {
    const file = fileOf(call);
    const map = this.#maps.get(file);
    const [line, column] = [call.getLineNumber(), call.getColumnNumber()];
    if (map === undefined || line === null || column === null) return { text: this.#shorten(String(call)) };
    const position = map.source({ line, column });
    if (position === undefined) return { text: String(call).replace(`:${line}:${column}`, "") };
    const place = `${file}:${position.line}:${position.column}`;
    const name = call.getFunctionName();
    // "async total (cell [3]:1:2)": the location comes last, in brackets.
    const [called] = String(call).split(" (", 1);
    const text = name === null || name === cellFunction ? place : `${called} (${place})`;
    return { text, cell: { name: file, position } };
  }

  #shorten(frame: string): string {
    return frame.replaceAll(`file://${this.#root}/`, "").replaceAll(this.#root + sep, "");
  }
}

/** A frame's file name. In a browser, a cell has only a `sourceURL`. */
function fileOf(call: NodeJS.CallSite): string {
  return call.getFileName() ?? decodeURI(call.getScriptNameOrSourceURL() ?? "");
}

/** True for the launcher's own code and for the boundary that it runs cells in. */
function isKernel(call: NodeJS.CallSite, kernelFolder: string): boolean {
  const file = fileOf(call);
  if (file === "distlab:boundary") return true;
  const path = file.startsWith("file:") ? fileURLToPath(file) : file;
  return path.startsWith(kernelFolder + sep);
}

/** Keeps the newest entries of a map. */
export function dropOldest<Key>(map: Map<Key, unknown>, max: number): void {
  for (const key of map.keys()) {
    if (map.size <= max) return;
    map.delete(key);
  }
}

/** `name: message`, or "Error" if reading them throws. */
function headerOf(error: Error): string {
  try {
    return Error.prototype.toString.call(error);
  } catch {
    return "Error";
  }
}
