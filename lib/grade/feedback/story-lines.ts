/** Puts the answer's line numbers into a storyboard. It uses no Node API. */
import type { Storyboard, StoryAction, StoryFrame } from "../../labs/evidence";
import type { CodeFile } from "../../lines/model";

export const allFrames = ({ frames, ending }: Storyboard): readonly StoryFrame[] => [
  ...frames,
  ...(ending?.repeats ?? []),
];

/** In a function this short, such as one that only saves, the line says little without its caller. */
const helperLines = 5;

/** @param origins by event, what origins.ts has found. The answer can influence it, so it is untrusted. */
export function withLines(
  storyboard: Storyboard,
  origins: unknown,
  { name, text, sites, rules }: CodeFile,
): Storyboard {
  const lineOf = (site: unknown): number | undefined => {
    const start = typeof site === "number" ? sites[site]?.start : undefined;
    return start === undefined ? undefined : text.slice(0, start).split("\n").length;
  };
  const isInHelper = (site: unknown): boolean => {
    const rule = typeof site === "number" ? rules[sites[site]?.rule ?? -1] : undefined;
    return rule !== undefined && rule.to - rule.from < helperLines;
  };
  const foundFor = (origin: StoryAction["origin"]): unknown => {
    if (origin === undefined) return undefined;
    const [event, what] = origin;
    const inStep = (origins as { [event: number]: { [what: string]: unknown } } | undefined)?.[event];
    return inStep?.[what] ?? inStep?.[what.replace(/[+-]$/, "")];
  };
  /** Whether a save came before a change matters, so actions are put in the order in which they happened. */
  const orderOf = ({ origin, kind }: StoryAction): number => {
    const order = (foundFor(origin) as readonly unknown[] | undefined)?.[2];
    return kind === "crash" ? Infinity : typeof order === "number" ? order : Number.MAX_SAFE_INTEGER;
  };
  const located = ({ origin, ...action }: StoryAction): StoryAction => {
    const found = foundFor(origin);
    const [line, calledFrom = line] = Array.isArray(found)
      ? [lineOf(found[0]), isInHelper(found[0]) ? lineOf(found[1]) : undefined]
      : [];
    return line === undefined ? action : { ...action, line, ...(calledFrom !== line && { calledFrom: calledFrom! }) };
  };
  const of = (frames: readonly StoryFrame[]): readonly StoryFrame[] =>
    frames.map((frame) => ({
      ...frame,
      actions: frame.actions.toSorted((one, other) => orderOf(one) - orderOf(other)).map(located),
    }));
  const { frames, ending } = storyboard;
  return {
    ...storyboard,
    file: name,
    frames: of(frames),
    ...(ending && { ending: { ...ending, repeats: of(ending.repeats) } }),
  };
}
