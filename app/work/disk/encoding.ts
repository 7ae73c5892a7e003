/** Decodes a text file that a person has saved, in whichever encoding their editor chose. */
import { isUtf8 } from "node:buffer";

/**
 * Converts text to UTF-8. UTF-16 is detected by its byte order mark. Other encodings cannot be detected and are read as
 * Windows-1252, which can affect only comments and strings.
 */
export function toUtf8(bytes: Buffer): { readonly text: Buffer; readonly isGuessed: boolean } {
  const byteOrderMark = bytes.subarray(0, 2).toString("hex");
  const utf16 = byteOrderMark === "fffe" ? "utf-16le" : byteOrderMark === "feff" ? "utf-16be" : undefined;
  // A file with NUL bytes is binary, which the judge reports.
  if (isUtf8(bytes) || (utf16 === undefined && bytes.includes(0))) return { text: bytes, isGuessed: false };
  if (utf16 === undefined) return { text: Buffer.from(decodeWindows1252(bytes)), isGuessed: true };
  try {
    return { text: Buffer.from(new TextDecoder(utf16, { fatal: true }).decode(bytes)), isGuessed: false };
  } catch {
    return { text: bytes, isGuessed: false };
  }
}

/** The characters of Windows-1252 at 0x80 to 0x9F, where Latin-1 has control characters. */
const windows1252Characters = "€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008DŽ\u008F\u0090‘’“”•–—˜™š›œ\u009DžŸ";

/** Decoded by hand, because Node 20's `TextDecoder` treats Windows-1252 as Latin-1. */
const decodeWindows1252 = (bytes: Buffer): string =>
  bytes
    .toString("latin1")
    .replaceAll(/[\u0080-\u009F]/g, (character) => windows1252Characters[character.charCodeAt(0) - 0x80]!);

/**
 * Decodes a file that will be written back. A byte order mark is kept.
 * @throws TypeError if the bytes are not UTF-8
 */
export function decodeUtf8(bytes: Buffer): string {
  if (!isUtf8(bytes)) throw new TypeError("the file is not UTF-8 text; save it as UTF-8");
  return bytes.toString("utf8");
}
