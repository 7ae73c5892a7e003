/**
 * Reads and writes the list of moves (deliveries, crashes and so on) in an answer's source code, for exercises that the
 * reader can solve by playing a run step by step.
 */
import type { RunChange } from "../../../lib/what-if/intervention";

/** Matches `export const name: Move[] = […];`, and captures the text before the list. */
const schedulePattern = /(export const \w+: (?:readonly )?Move\[\] = )\[[^]*?\n?\](?: as const)?;/;

/** Whether an answer's source code exports exactly one list of moves (a schedule). */
export const isSchedule = (text: string): boolean => text.match(new RegExp(schedulePattern, "g"))?.length === 1;

/** Replaces the list of moves in an answer's text with a run's, which has the form `moves: […]`. */
export const withMoves = (text: string, movesCode: string): string =>
  text.replace(schedulePattern, (_all, prefix: string) => `${prefix}${movesCode.replace(/^moves: /, "")};`);

export type Move = Extract<RunChange, { kind: "play" }>["move"];

/** Parses an answer's moves without executing the file. Returns null unless they are written as plain literals. */
export function parseAnswerMoves(text: string): readonly Move[] | null {
  const [declaration = "", prefix = ""] = schedulePattern.exec(text) ?? [];
  const json = declaration
    .slice(prefix.length)
    .replaceAll(
      /"(?:\\.|[^"\\])*"|'([^'\\]*)'|\/\/.*|\/\*[^]*?\*\/|(\w+)(?=\s*:)/g,
      (token, quoted?: string, field?: string) =>
        token.startsWith("/") ? "" : token.startsWith('"') ? token : JSON.stringify(quoted ?? field),
    )
    .replaceAll(/,(?=\s*[\]}])|(?: as const)?;$/g, "");
  try {
    return JSON.parse(json) as readonly Move[];
  } catch {
    return null;
  }
}
