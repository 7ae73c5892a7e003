/**
 * Buffers and limits a cell's stdout and stderr. A cell that prints in an endless loop must neither fill the reader's
 * memory nor hide that something was left out.
 */
import { clearTimeout, setTimeout } from "./native-timers";

export type StreamName = "stdout" | "stderr";

export interface PrintBufferOptions {
  /** The limit per cell, in bytes of UTF-8, both streams together. */
  readonly maxBytes: number;
  /** Sends a chunk of text towards the client. */
  readonly send: (name: StreamName, text: string) => void;
}

/**
 * A cell's first writes are unbuffered, so that "computing …" shows before a long loop begins. Later ones are buffered
 * for up to `maxBufferLength` UTF-16 units or `flushDelayMs`.
 */
const maxUnbufferedWrites = 1000;
const maxBufferLength = 8192;
const flushDelayMs = 20;

/** The environment variable that sets the output limit, in MB. */
export const outputLimitVariable = "DISTLAB_OUTPUT_MB";

/** Formats a size, such as "1.5 MB". */
export function formatMegabytes(bytes: number): string {
  const digits = bytes < 10_000_000 && bytes % 1_000_000 !== 0 ? 1 : 0;
  return `${(bytes / 1_000_000).toFixed(digits)} MB`;
}

/** A cell's output limit in bytes: 1 MB unless the environment sets another. */
export function readOutputLimit(environment: { readonly [name: string]: string | undefined }): number {
  const setting = environment[outputLimitVariable];
  if (setting === undefined || setting.trim() === "") return 1_000_000;
  const value = Number(setting);
  if (!(value > 0))
    throw new Error(`${outputLimitVariable} is ${JSON.stringify(setting)}; it must be a number of MB above 0`);
  return value * 1_000_000;
}

const encoder = new TextEncoder();

/** A text's length in bytes of UTF-8. */
export function byteLength(text: string): number {
  return encoder.encode(text).length;
}

/** The first `maxBytes` bytes of a text, cut between characters. */
export function truncateToBytes(text: string, maxBytes: number): string {
  const bytes = encoder.encode(text);
  if (bytes.length <= maxBytes) return text;
  return new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes.subarray(0, maxBytes), { stream: true });
}

export class PrintBuffer {
  readonly #options: PrintBufferOptions;
  readonly #decoders = {
    stdout: new TextDecoder("utf-8", { ignoreBOM: true }),
    stderr: new TextDecoder("utf-8", { ignoreBOM: true }),
  };
  /** The stream that the buffered text belongs to. */
  #streamName: StreamName = "stdout";
  #buffer = "";
  #flushTimer: ReturnType<typeof setTimeout> | undefined;
  /** The `performance.now()` of the last flush. */
  #sentAt = 0;
  #writeCount = 0;
  #acceptedBytes = 0;
  #droppedBytes = 0;
  /** The stream that has the truncation notice, once the limit is reached. */
  #noticeStream: StreamName | undefined;
  /** Whether the cell has ended. */
  #ended = false;

  constructor(options: PrintBufferOptions) {
    this.#options = options;
  }

  write(name: StreamName, chunk: string | Uint8Array): void {
    if (this.#noticeStream !== undefined) {
      this.#droppedBytes += typeof chunk === "string" ? byteLength(chunk) : chunk.byteLength;
      return;
    }
    const text = typeof chunk === "string" ? chunk : this.#decoders[name].decode(chunk, { stream: true });
    const bytes = byteLength(text);
    const remainingBytes = this.#options.maxBytes - this.#acceptedBytes;
    if (bytes <= remainingBytes) {
      this.#acceptedBytes += bytes;
      this.#add(name, text);
      return;
    }
    this.#acceptedBytes = this.#options.maxBytes;
    this.#droppedBytes = bytes - remainingBytes;
    this.#add(name, truncateToBytes(text, remainingBytes));
    this.#startTruncationNotice(name);
  }

  /** Prints the first half of the notice that output was cut. `end` completes it with the number of dropped bytes. */
  #startTruncationNotice(name: StreamName): void {
    this.#noticeStream = name;
    const limit = formatMegabytes(this.#options.maxBytes);
    this.#add(name, `\n[This cell printed more than ${limit}; the rest is left out`);
    if (this.#ended) this.#add(name, `. ${this.#adviceOnLimit()}]\n`);
    this.flush();
  }

  #adviceOnLimit(): string {
    const totalMegabytes = Math.ceil((this.#options.maxBytes + this.#droppedBytes) / 1_000_000);
    return `To see all of it, write it to a file, or start the course with ${outputLimitVariable}=${totalMegabytes} in the environment.`;
  }

  #add(name: StreamName, text: string): void {
    if (text === "") return;
    if (name !== this.#streamName) this.flush();
    this.#streamName = name;
    this.#buffer += text;
    this.#writeCount += 1;
    const shouldFlush = this.#writeCount <= maxUnbufferedWrites || this.#buffer.length >= maxBufferLength;
    if (shouldFlush || performance.now() - this.#sentAt >= flushDelayMs) this.flush();
    else this.#flushTimer ??= setTimeout(() => this.flush(), flushDelayMs);
  }

  /** Sends the buffered text. */
  flush(): void {
    clearTimeout(this.#flushTimer);
    this.#flushTimer = undefined;
    if (this.#buffer === "") return;
    const text = this.#buffer;
    this.#buffer = "";
    this.#sentAt = performance.now();
    this.#options.send(this.#streamName, text);
  }

  /** Completes the truncation notice and flushes at the end of the cell. Later writes are still accepted. */
  end(): void {
    this.#ended = true;
    if (this.#noticeStream !== undefined)
      this.#add(this.#noticeStream, `: ${formatMegabytes(this.#droppedBytes)}. ${this.#adviceOnLimit()}]\n`);
    this.flush();
  }
}
