/**
 * Buffers and limits a cell's stdout and stderr. A cell that prints in an endless loop must neither fill the reader's
 * memory nor hide that something was left out.
 */
import { clearTimeout, setTimeout } from "./timers";

export type StreamName = "stdout" | "stderr";

export interface PrintedOptions {
  /** The limit per cell, in bytes of UTF-8, both streams together. */
  readonly bytesMax: number;
  /** Hands text to the wire thread, which gathers it into messages. */
  readonly send: (name: StreamName, text: string) => void;
}

/**
 * A cell's first writes are unbuffered, so that "computing …" shows before a long loop begins. Later ones are buffered
 * for up to `waitingMax` UTF-16 units or `waitMs`.
 */
const promptWrites = 1000;
const waitingMax = 8192;
const waitMs = 20;

/** The environment variable that sets the output limit, in MB. */
export const outputVariable = "DISTLAB_OUTPUT_MB";

/** Formats a size, such as "1.5 MB". */
export function megabytes(bytes: number): string {
  const digits = bytes < 10_000_000 && bytes % 1_000_000 !== 0 ? 1 : 0;
  return `${(bytes / 1_000_000).toFixed(digits)} MB`;
}

/** A cell's output limit in bytes: 1 MB unless the environment sets another. */
export function outputBytesMax(environment: { readonly [name: string]: string | undefined }): number {
  const said = environment[outputVariable];
  if (said === undefined || said.trim() === "") return 1_000_000;
  const value = Number(said);
  if (!(value > 0)) throw new Error(`${outputVariable} is ${JSON.stringify(said)}; it must be a number of MB above 0`);
  return value * 1_000_000;
}

const encoder = new TextEncoder();

/** How long a text is in UTF-8. */
export function byteLength(text: string): number {
  return encoder.encode(text).length;
}

/** The first `bytesMax` bytes of a text, cut between characters. */
export function cut(text: string, bytesMax: number): string {
  const bytes = encoder.encode(text);
  if (bytes.length <= bytesMax) return text;
  return new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes.subarray(0, bytesMax), { stream: true });
}

export class Printed {
  readonly #options: PrintedOptions;
  readonly #decoders = {
    stdout: new TextDecoder("utf-8", { ignoreBOM: true }),
    stderr: new TextDecoder("utf-8", { ignoreBOM: true }),
  };
  #name: StreamName = "stdout";
  #waiting = "";
  #timer: ReturnType<typeof setTimeout> | undefined;
  #sentAt = 0;
  #writes = 0;
  #kept = 0;
  #leftOut = 0;
  /** The stream that has the truncation notice, once the limit is reached. */
  #notice: StreamName | undefined;
  #ended = false;

  constructor(options: PrintedOptions) {
    this.#options = options;
  }

  write(name: StreamName, chunk: string | Uint8Array): void {
    if (this.#notice !== undefined) {
      this.#leftOut += typeof chunk === "string" ? byteLength(chunk) : chunk.byteLength;
      return;
    }
    const text = typeof chunk === "string" ? chunk : this.#decoders[name].decode(chunk, { stream: true });
    const bytes = byteLength(text);
    const room = this.#options.bytesMax - this.#kept;
    if (bytes <= room) {
      this.#kept += bytes;
      this.#add(name, text);
      return;
    }
    this.#kept = this.#options.bytesMax;
    this.#leftOut = bytes - room;
    this.#add(name, cut(text, room));
    this.#startNotice(name);
  }

  #startNotice(name: StreamName): void {
    this.#notice = name;
    const kept = megabytes(this.#options.bytesMax);
    this.#add(name, `\n[This cell printed more than ${kept}; the rest is left out`);
    if (this.#ended) this.#add(name, `. ${this.#remedy()}]\n`);
    this.flush();
  }

  #remedy(): string {
    const all = Math.ceil((this.#options.bytesMax + this.#leftOut) / 1_000_000);
    return `To see all of it, write it to a file, or start the course with ${outputVariable}=${all} in the environment.`;
  }

  #add(name: StreamName, text: string): void {
    if (text === "") return;
    if (name !== this.#name) this.flush();
    this.#name = name;
    this.#waiting += text;
    this.#writes += 1;
    const prompt = this.#writes <= promptWrites || this.#waiting.length >= waitingMax;
    if (prompt || performance.now() - this.#sentAt >= waitMs) this.flush();
    else this.#timer ??= setTimeout(() => this.flush(), waitMs);
  }

  /** Sends the buffered text. */
  flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#waiting === "") return;
    const text = this.#waiting;
    this.#waiting = "";
    this.#sentAt = performance.now();
    this.#options.send(this.#name, text);
  }

  /** Completes the truncation notice and flushes at the end of the cell. Later writes are still accepted. */
  end(): void {
    this.#ended = true;
    if (this.#notice !== undefined) this.#add(this.#notice, `: ${megabytes(this.#leftOut)}. ${this.#remedy()}]\n`);
    this.flush();
  }
}
