/** The run behind a ✗ says what a client saw, and a picture shows no harm before its cause. */
import { narrate, servicePlayer, verdict } from "distlab";
import type { Endings, Run, VerdictOptions } from "distlab";
import { transformSync } from "esbuild";
import { expect, test } from "vitest";
import { momentsOf } from "../../../lib/base/trace/moments";
import { evaluate } from "../../support/evaluate";
import { codeOf } from "../narration/shown";

function runCell(chapter: string, cell: string, replaced: object): void {
  evaluate(transformSync(codeOf(chapter, cell), { loader: "ts" }).code, {
    show() {},
    console: { log() {} },
    ...replaced,
  });
}

/** The options of each ✗ that a cell makes with `verdict`. */
function crossesOf(chapter: string, cell: string): readonly VerdictOptions[] {
  const crosses: VerdictOptions[] = [];
  runCell(chapter, cell, {
    verdict(holds: boolean, options: VerdictOptions = {}) {
      if (!holds) crosses.push(options);
      return verdict(holds, options);
    },
  });
  return crosses;
}

const outcomeOf = ({ run, outcome }: VerdictOptions, event = run!.trace.events.length - 1): string =>
  outcome!(momentsOf(run!)(event));

test("chapter 01's shop answers every order in the second before its primary crashes", () => {
  let result: ReturnType<typeof servicePlayer>["result"] | undefined;
  runCell("01-why-distribute", "primary-crashes", {
    servicePlayer: (...given: Parameters<typeof servicePlayer>) => ({ result } = servicePlayer(...given)),
  });
  const { bySecond, lostWrites } = result!.requests["order"]!;
  expect(bySecond.inTime.slice(0, 6)).toEqual(bySecond.users.slice(0, 6));
  expect(lostWrites).toBe(6);
});

test("chapter 02's till that waits for ever says why the clock stops", () => {
  const { run, narrator } = crossesOf("02-eight-fallacies", "lost-message").at(-1)!;
  const { text } = narrate(run!, narrator!).stops.at(-1)!;
  expect(text).toContain("The till waits for ever");
  expect(text).toContain(`The run ends at ${(run as Run).endedAtMs} ms, since nothing else can ever happen.`);
});

test("each ✗ of chapter 10's stores ends with a client's operation, taken from the run", () => {
  const crosses = crossesOf("10-cap", "one-copy").filter(({ run }) => run);
  // Each table judges the stores of the earlier ones again.
  expect(crosses).toHaveLength(40);
  for (const cross of crosses) {
    expect(outcomeOf(cross)).toMatch(/^the history shows that .*(?:Ann|Ben) .*read/);
    expect(outcomeOf(cross, 0)).toBe("the history shows no violation");
  }
});

test.each(["every-run", "told"])("ZooKeeper's runs in %s name paths and values, and no ids", (cell) => {
  const stories: (readonly string[])[] = [];
  runCell("q-zookeeper", cell, {
    verdictTable({ possible }: Endings, { narrator }: VerdictOptions) {
      for (const { run } of possible) stories.push(narrate(run, narrator!).stops.map(({ text }) => text));
    },
  });
  expect(stories.length).toBeGreaterThan(2);
  for (const story of stories) {
    expect(story[0]).toContain("“set /host to new”");
    expect(story.join(" ")).not.toMatch(/\d\.\d|boot|null|undefined|“(?:ok|write|read)”/);
    expect(story.at(-1)).toMatch(/^In the end, the worker gets “(?:try again|\w+ host, \w+ password)”\.$/);
  }
});
