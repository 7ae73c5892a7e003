/**
 * `npm run bench -- failures`: the processor time of telling a long failing run, against that of finding it. Each
 * wrong answer runs as it is, and with each of its calls made so often that the run has about ten times the events.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { measuredChecks } from "./labs/check-seconds";
import { row } from "./rows";
import type { BenchmarkRow } from "./rows";

/** This runs from app/dist/bench/. */
const root = fileURLToPath(new URL("../../..", import.meta.url));

function edited(path: string, ...edits: readonly (readonly [RegExp, string])[]): string {
  let text = readFileSync(join(root, path), "utf8");
  for (const [pattern, replacement] of edits) {
    if (!pattern.test(text)) throw new Error(`${path} has no match for ${pattern}`);
    text = text.replace(pattern, replacement);
  }
  return text;
}

/** Makes the function `name` do its work `times` times at once: an expression, which may read the arguments `rest`. */
const repeated = (name: string, times: string): readonly [RegExp, string] => [
  new RegExp(`function\\* ${name}\\b`),
  `function* ${name}(node, ...rest) {
    return (yield* node.all(Array.from({ length: ${times} }, () => once(node, ...rest))))[0];
  }
  function* once`,
];

function rowsOf(name: string, id: string, sources: readonly string[]): BenchmarkRow[] {
  return sources.map((source) => {
    const [told] = measuredChecks(root, id, [source], { types: false });
    const [found] = measuredChecks(root, id, [source], { types: false, verdictOf: told!.failedCheck });
    return row(`${name}, ${told!.steps} steps`, told!.seconds - found!.seconds, "s", found!.seconds);
  });
}

export function run(): BenchmarkRow[] {
  const tickets = ["solutions/14-raft-election/twin-tickets.ts", [/yield\* node\.sleep\(.*\);/, ""]] as const;
  const watchdog = [
    "test/variants/06-failure-detection/eager-watchdog/a-loop-for-each.ts",
    [/\d+ \* patience/, "patience"],
  ] as const;
  return [
    ...rowsOf("a livelock", "14-raft-election/twin-tickets", [
      edited(...tickets),
      edited(...tickets, repeated("askTwo", 'rest[0] === "read" ? 19 : 1')),
    ]),
    ...rowsOf("a long main", "06-failure-detection/eager-watchdog", [
      edited(...watchdog),
      edited(...watchdog, repeated("answersWithin", "11")),
    ]),
  ];
}
