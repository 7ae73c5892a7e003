/** The choices with which chapters 01, 03 and 04 let a reader repair the shop, and their runs without a kernel. */
import { simulateService } from "distlab";
import type { ServiceDesign, ServiceResult, ServiceScene } from "distlab";
import { transformSync } from "esbuild";
import { evaluate } from "../../support/evaluate";
import { codeOf } from "../narration/shown";

export interface Shown {
  readonly design: ServiceDesign;
  readonly scenario: ServiceScene;
  /** The design with which the picture compares it. */
  readonly before?: ServiceDesign | undefined;
  /** The options of the cell's choice. */
  readonly labels: readonly string[];
}

/** What a cell gives its player, once the reader has chosen the option that begins with these words. */
export function shownBy(chapter: string, cell: string, words?: string): Shown {
  let labels: readonly string[] = [];
  let shown: Shown | undefined;
  evaluate(transformSync(codeOf(chapter, cell), { loader: "ts", format: "cjs" }).code, {
    show() {},
    slider: (value: number) => value,
    choice(initial: string, options: readonly string[]) {
      labels = options;
      return options.find((label) => label.startsWith(words ?? initial));
    },
    servicePlayer: (design: ServiceDesign, scenario: ServiceScene, options?: Pick<Shown, "before">) =>
      (shown = { design, scenario, labels, before: options?.before }),
  });
  return shown!;
}

export const run = ({ design, scenario }: Shown, changes: Partial<ServiceScene> = {}): ServiceResult =>
  simulateService(design, { ...scenario, ...changes });
export const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

/** Whether 99% of the last two seconds' users are answered in time. */
export const endsHealthy = ({ requests }: ServiceResult): boolean =>
  Object.values(requests).every(
    ({ bySecond }) => sum(bySecond.inTime.slice(-2)) >= 0.99 * sum(bySecond.users.slice(-2)),
  );

interface Step {
  readonly chapter: string;
  readonly cell: string;
  /** The options that meet the goal, the cheapest first. All others must miss it. */
  readonly working: readonly string[];
  readonly meetsGoal?: (result: ServiceResult) => boolean;
}

export const growth = "01-why-distribute";
export const blocks = "03-building-blocks";
export const overload = "04-back-pressure";

export const steps: readonly Step[] = [
  {
    chapter: growth,
    cell: "summer-run",
    working: [
      "Four cores for the program, and a second machine with two for the database (+€270)",
      "The same, but the program on two machines with two cores each (+€270)",
      "A machine with eight cores (+€350)",
    ],
  },
  {
    chapter: growth,
    cell: "replica-run",
    working: ["Two replicas; wait for one of them (+€140)"],
    meetsGoal: (result) => endsHealthy(result) && result.requests["order"]!.lostWrites === 0,
  },
  {
    chapter: blocks,
    cell: "replica-run",
    working: ["Read from the standby, too (free)", "Two cache servers, each with half of the products (+€50)"],
  },
  {
    chapter: overload,
    cell: "burst-run",
    working: ["At most 40 jobs in the queue (free)"],
    meetsGoal: ({ requests: { video, captions } }) =>
      video!.shareInTime === 1 && captions!.longestUntilStoredMs < 15_000,
  },
  { chapter: overload, cell: "short-line", working: ["At most 800 requests in the database (free)"] },
];

/** The step's options that meet its goal with each of these seeds. One lucky crash may lose no write. */
export function workingByPrice({ chapter, cell, meetsGoal = endsHealthy }: Step, seeds: readonly number[]): string[] {
  const passing = shownBy(chapter, cell)
    .labels.map((label) => ({ label, results: seeds.map((seed) => run(shownBy(chapter, cell, label), { seed })) }))
    .filter(({ results }) => results.every(meetsGoal))
    .toSorted((one, other) => one.results[0]!.cost - other.results[0]!.cost);
  return passing.map(({ label }) => label);
}
