/** The text of an answer, if its file has one that can be compiled. */
import { refused } from "./compile";
import type { Bundled } from "./compile";

export interface AnswerFile {
  /** The answer's text, or the bytes of its file. */
  readonly source: string | Uint8Array;
  /** The file's name in error messages. */
  readonly name: string;
}

/** An answer's size limit. No exercise needs a hundredth of it, and a compiler can be kept busy with more. */
const bytesMax = 128 * 1024;

/** The answer's text, or why it has none. */
export function answerText({ source, name }: AnswerFile): string | Bundled {
  const bytes = typeof source === "string" ? new TextEncoder().encode(source).length : source.byteLength;
  if (bytes > bytesMax) return refused(`${name} has ${bytes} bytes; the limit is ${bytesMax}`);
  let text: string;
  try {
    text = typeof source === "string" ? source : new TextDecoder("utf-8", { fatal: true }).decode(source);
  } catch {
    return refused(`${name} is not UTF-8 text; save it as UTF-8`);
  }
  if (text.includes("\0")) return refused(`${name} is not text: it contains a zero byte`);
  return text.trim() === "" ? refused(`${name} is empty`) : text;
}
