/**
 * Searches every byte of a published folder for runs of words from texts that are withheld. It knows nothing of where a
 * site or a handout keeps things, and uses none of the code that writes them.
 */
import { hash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { gunzipSync } from "node:zlib";

/** A run of this many words is no coincidence: about three lines of code, or a long sentence. */
const runLength = 24;

/** Words and numbers, whatever quoting, minifying of white space or syntax colouring has been applied. A cell needs no `export`. */
const wordsOf = (text: string): readonly string[] =>
  text
    .replaceAll(
      /\\+(?:u[0-9a-f]{4}|x[0-9a-f]{2}|[nrt])|<\/?(?:span|code|em|strong|p)\b[^>]*>|&#?\w+;|\bexport\b/gi,
      " ",
    )
    .match(/\w+/g) ?? [];

/** Imports are the same in many texts, and give nothing away. */
const withoutImports = (text: string): string => text.replaceAll(/^import [^;]*;/gm, "");

/** A 53-bit rolling hash of each run of words, by the position of its first word. */
function runsOf(words: readonly string[]): Float64Array {
  const codes = words.map((word) => {
    let code = 0x81_1c_9d_c5;
    for (let index = 0; index < word.length; index += 1) code = Math.imul(code ^ word.charCodeAt(index), 0x01_00_01_93);
    return code;
  });
  const [lowBase, highBase] = [1_000_003, 16_777_259];
  const powerOf = (base: number): number =>
    Array.from({ length: runLength }).reduce<number>((power) => Math.imul(power, base), 1);
  const [lowPower, highPower] = [powerOf(lowBase), powerOf(highBase)];
  const runs = new Float64Array(Math.max(0, codes.length - runLength + 1));
  let [low, high] = [0, 0];
  for (let index = 0; index < codes.length; index += 1) {
    const leaving = index < runLength ? 0 : codes[index - runLength]!;
    low = (Math.imul(low, lowBase) + codes[index]! - Math.imul(leaving, lowPower)) | 0;
    high = (Math.imul(high, highBase) + codes[index]! - Math.imul(leaving, highPower)) | 0;
    if (index >= runLength - 1) runs[index - runLength + 1] = (high >>> 11) * 2 ** 32 + (low >>> 0);
  }
  return runs;
}

/** The searches of several weeks meet mostly the same texts and files, so each is hashed once. */
const runsByText = new Map<string, Float64Array>();
const runsByDigest = new Map<string, readonly Float64Array[]>();

const runsOfText = (text: string): Float64Array => runsByText.getOrInsertComputed(text, () => runsOf(wordsOf(text)));

/** The runs of each text of `unpacked`. */
const runsOfFile = (bytes: Buffer): readonly Float64Array[] =>
  runsByDigest.getOrInsertComputed(hash("sha1", bytes), () => unpacked(bytes).map((text) => runsOf(wordsOf(text))));

/** A text, followed by whatever is gzipped and base64-encoded inside it, to any depth. */
function unpacked(bytes: Buffer): readonly string[] {
  if (bytes[0] === 0x1f && bytes[1] === 0x8b) return unpacked(gunzipSync(bytes));
  const text = bytes.toString("latin1");
  const packed = text.match(/H4sI[A-Za-z0-9+/]{40,}=*/g) ?? [];
  return [text, ...packed.flatMap((letters) => unpacked(Buffer.from(letters, "base64")))];
}

export interface Secret {
  /** Such as "05-two-generals/idempotent-receiver". Several versions of a text have the same name. */
  readonly name: string;
  readonly text: string;
}

export interface Finding {
  readonly name: string;
  /** Relative to the searched folder. */
  readonly path: string;
  /** The first run that was found, as the withheld text has it. */
  readonly run: string;
  /** How many runs were found. */
  readonly count: number;
}

/** A run in a withheld text. */
interface Place {
  readonly secret: Secret;
  readonly start: number;
}

/**
 * Returns a function that searches a folder for the secrets.
 * @param given texts that learners are meant to have, such as stubs. A run that one of them has is no finding
 */
export function finderOf(secrets: readonly Secret[], given: readonly string[]): (folder: string) => readonly Finding[] {
  const placesByRun = new Map<number, Place[]>();
  for (const [text, versions] of Map.groupBy(secrets, (secret) => secret.text))
    for (const name of new Set(versions.map((version) => version.name))) {
      const secret = { name, text: withoutImports(text) };
      runsOfText(secret.text).forEach((run, start) => {
        const places = placesByRun.getOrInsert(run, []);
        if (!places.some((place) => place.secret.name === name)) places.push({ secret, start });
      });
    }
  for (const text of new Set(given))
    for (const version of [text, withoutImports(text)]) for (const run of runsOfText(version)) placesByRun.delete(run);
  // Nearly all of a folder's runs are no secret's, which this table tells many times faster than the map.
  const mask = 2 ** 24 - 1;
  const mayBeSecret = new Uint8Array(mask + 1);
  for (const run of placesByRun.keys()) mayBeSecret[run & mask] = 1;

  function findingsIn(path: string, bytes: Buffer): readonly Finding[] {
    const found: Place[] = [];
    for (const runs of runsOfFile(bytes))
      for (let index = 0; index < runs.length; index += 1)
        if (mayBeSecret[runs[index]! & mask]) found.push(...(placesByRun.get(runs[index]!) ?? []));
    return [...Map.groupBy(found, ({ secret }) => secret.name)].map(([name, places]) => {
      const { secret, start } = places[0]!;
      const run = wordsOf(secret.text)
        .slice(start, start + runLength)
        .join(" ");
      return { name, path, run, count: places.length };
    });
  }

  return (folder) =>
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => join(entry.parentPath, entry.name))
      .flatMap((path) => findingsIn(relative(folder, path).replaceAll("\\", "/"), readFileSync(path)));
}
