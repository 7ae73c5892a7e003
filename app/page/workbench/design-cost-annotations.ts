/** The notes beside a design's lines: what each part costs, and how many calls each line makes in one second. */
import type { SceneVerdict } from "../../../lib/design-judge/verdict";
import { costsOf } from "../../../lib/service/price-list";
import { amount } from "../../../lib/service/picture/words";
import type { HighlightedStep, LineMark } from "./run-step-highlight";

/** Marks the fields of `parts` that begin a line. */
function costMarks({ run }: SceneVerdict, source: string): readonly LineMark[] {
  const lines = source.split("\n");
  const start = lines.findIndex((line) => /^export const parts\b.*\{\s*$/.test(line));
  const end = lines.findIndex((line, index) => index > start && line.startsWith("}"));
  if (start < 0) return [];
  const indent = /^\s*/.exec(lines[start + 1] ?? "")![0];
  return Object.entries(costsOf(run.parts)).flatMap(([part, euros]) => {
    const isField = (line: string): boolean => line.replaceAll(/["']/g, "").startsWith(`${indent}${part}:`);
    const index = lines.slice(start, end).findIndex(isField);
    const hasProxy = part === "web" && run.machines.some(({ id }) => id === "proxy");
    const label = `€${amount(euros)}${hasProxy ? " with the proxy" : ""}`;
    return index < 0 ? [] : [{ line: start + index + 1, label, isFailure: false }];
  });
}

export function linesAt(verdict: SceneVerdict, source: string, second: number): HighlightedStep {
  const calls = Object.entries(verdict.run.callsByLine).map(([line, counts]) => {
    const first = counts[0]!;
    const now = counts[second]!;
    const hasChanged = Math.max(first, now) > 2 * Math.min(first, now) + 20;
    const label = `${amount(now)} per second${hasChanged ? `, at first ${amount(first)}` : ""}`;
    return { line: Number(line), label, isFailure: Number(line) === verdict.cause?.line };
  });
  return {
    title: calls.length > 0 ? `Costs a month, and each line's calls at ${second} s` : "Costs a month",
    details: [],
    source,
    executedLines: [],
    marks: [...costMarks(verdict, source), ...calls],
  };
}
