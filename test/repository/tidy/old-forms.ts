/** Only the files in a folder `migrations/` know what an earlier release has stored. */
import type { Problem, TextFile } from "./source";

const signs: readonly (readonly [pattern: RegExp, what: string])[] = [
  [/(?<![\d.])0\.\d{1,2}\.\d(?!\.?\d)|\bformat version \d/i, "a release"],
  // `legacyHookDecode` is a package's name for the decoder of the Encoding Standard.
  [/legacy(?!HookDecode)/i, "a legacy form"],
  [/\b(?:hintsOpened|stageHints|complaintHints)\b|kept-answers\.json|"lib\/grade"/, "a field or path that is gone"],
];

export function oldForms({ path, text }: TextFile): Problem[] {
  if (path.includes("/migrations/")) return [];
  return text.split("\n").flatMap((line, index) =>
    signs
      .filter(([pattern]) => pattern.test(line))
      .map(([, what]) => ({ path, line: index + 1, message: `names ${what}: move the rule to a folder migrations/` })),
  );
}
