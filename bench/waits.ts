/**
 * `DISTLAB_BASELINE=<a built copy of the course> npm run bench -- waits [--sample=10] [--seed=1] [--only=saves|site|commands]
 * [--cpu]`: how long a learner waits for a verdict or a hint, here and in the baseline by turns. It fails if the two
 * give an answer different scores.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { createRandom, grading } from "distlab";
import { readMutants } from "../app/course/mutants/read";
import { baselineCourse } from "./labs/check-seconds";
import { row } from "./rows";
import type { BenchmarkRow } from "./rows";
import { countsProcessorTime, Learner, unit } from "./waits/processes";
import { pageRoute, siteRoute, watchRoute, type Wait } from "./waits/routes";

/** This runs from app/dist/bench/. */
const root = fileURLToPath(new URL("../../..", import.meta.url));
const text = { type: "string" } as const;
const { values: flags } = parseArgs({ options: { sample: text, seed: text, only: text }, strict: false });

interface Sample {
  readonly id: string;
  readonly group: "small exercise" | "repair";
  readonly answers: { readonly stub: string; readonly wrong: string; readonly right: string };
}

/** As many small exercises as repairs, chosen by the seed among those that both copies have. */
function chooseSamples(): readonly Sample[] {
  const { grading: built } = require(join(root, "lib/dist/index.js")) as { readonly grading: typeof grading };
  const random = createRandom(Number(flags.seed ?? 1));
  const inBaseline = grading.exerciseIds(baselineCourse());
  const samples: Sample[] = [];
  for (const id of random.shuffled(grading.exerciseIds(root).filter((one) => inBaseline.includes(one)))) {
    const { kind, stages } = built.loadExercise(root, id);
    const group = stages === undefined ? "small exercise" : "repair";
    const isFull = samples.filter((sample) => sample.group === group).length >= Number(flags.sample ?? 10);
    const { mutants } = readMutants(root, id);
    if (isFull || kind !== "write" || mutants.length === 0 || (stages && !stages[0]!.complaints)) continue;
    const { stub, solution } = grading.exerciseFiles(root, id);
    const answers = {
      stub: `${readFileSync(stub, "utf8")}\n`,
      wrong: random.pick(mutants).source,
      right: readFileSync(solution, "utf8"),
    };
    samples.push({ id, group, answers });
  }
  return samples.toSorted((one, other) => one.group.localeCompare(other.group));
}

/** Pairs of times, this copy's and the baseline's, by the name of their row. */
class Times {
  private readonly pairs = new Map<string, (readonly [number, number])[]>();

  add(name: string, own: number, baseline: number): void {
    this.pairs.set(name, [...(this.pairs.get(name) ?? []), [own, baseline]]);
  }

  means(): BenchmarkRow[] {
    return [...this.pairs].map(([name, pairs]) => {
      const mean = (side: 0 | 1): number => pairs.reduce((sum, pair) => sum + pair[side], 0) / pairs.length;
      return row(name, mean(0), unit, mean(1));
    });
  }
}

function expectSameVerdict(what: string, own: string | undefined, baseline: string | undefined): void {
  if (own !== undefined && own === baseline) return;
  console.error(`${what} gets "${own}" here, and "${baseline}" in the baseline.`);
  process.exitCode = 1;
}

interface NamedWait extends Wait {
  readonly what: string;
}

function aimRows(route: string, waits: readonly NamedWait[]): BenchmarkRow[] {
  const slowest = waits.toSorted((one, other) => other.seconds - one.seconds)[0]!;
  const quick = waits.filter(({ seconds }) => seconds <= 1);
  const told = waits.filter(({ seconds, failureSeconds = seconds }) => failureSeconds <= 1);
  return [
    row(`${route}: first verdicts within 1 ${unit}`, quick.length, "answers", waits.length),
    ...(told.length > quick.length ? [row(`${route}: with "a run fails"`, told.length, "answers", waits.length)] : []),
    row(`${route}: the slowest (${slowest.what})`, slowest.seconds, unit, 1),
  ];
}

/**
 * Every answer goes through both routes of this copy. Waiting for all runs takes most of the time, so each exercise is
 * compared with the baseline in one of the two routes, by turns.
 */
async function savingRows(samples: readonly Sample[]): Promise<BenchmarkRow[]> {
  const times = new Times();
  const rows: BenchmarkRow[] = [];
  for (const [turn, [name, open]] of (
    [
      ["--watch", watchRoute],
      ["page", pageRoute],
    ] as const
  ).entries()) {
    const compared = samples.filter((_, index) => index % 2 === turn);
    const own = await open(
      new Learner(root),
      samples.map(({ id }) => id),
    );
    const baseline = await open(
      new Learner(baselineCourse()),
      compared.map(({ id }) => id),
    );
    const waits: NamedWait[] = [];
    for (const sample of samples) {
      for (const [kind, answer] of Object.entries(sample.answers)) {
        const what = `${sample.id}, ${kind}`;
        const wait = await own.save(sample.id, answer, compared.includes(sample));
        waits.push({ what, ...wait });
        if (!compared.includes(sample)) continue;
        const other = await baseline.save(sample.id, answer, true);
        times.add(`${name}: ${sample.group}, ${kind}`, wait.seconds, other.seconds);
        expectSameVerdict(what, wait.verdict, other.verdict);
      }
    }
    await Promise.all([own.stop(), baseline.stop()]);
    rows.push(...aimRows(name, waits));
  }
  return [...times.means(), ...rows];
}

/** Each copy writes a site with the samples' chapters. */
async function siteRows(samples: readonly Sample[]): Promise<BenchmarkRow[]> {
  // The browser's processes are no children of a command, so `--cpu` has no rows for a site.
  if (countsProcessorTime) return [];
  const ids = samples.map(({ id }) => id);
  const repairIds = samples.filter(({ group }) => group === "repair").map(({ id }) => id);
  const open = async (course: string) => ({
    route: await siteRoute(new Learner(course), ids, repairIds),
    waits: [] as NamedWait[],
  });
  const [own, baseline] = await Promise.all([open(root), open(baselineCourse())]);
  const times = new Times();
  for (const { id, group, answers } of samples) {
    for (const [kind, answer] of Object.entries(answers)) {
      for (const { route, waits } of [own, baseline])
        waits.push({ what: `${id}, ${kind}`, ...(await route.save(id, answer, false)) });
      times.add(`site: ${group}, ${kind}`, own.waits.at(-1)!.seconds, baseline.waits.at(-1)!.seconds);
    }
  }
  await Promise.all([own.route.stop(), baseline.route.stop()]);
  return [...times.means(), ...aimRows("site", own.waits), ...aimRows("the baseline's site", baseline.waits)];
}

/** A group of chapter 27 that forwards `get` to the shard's owner, which at times is the group itself. */
function floodingShards(): string {
  const solution = readFileSync(join(root, "solutions/27-shards-that-move/shards.ts"), "utf8");
  return solution.replace(
    /get: \(\{ shard, key \}: Get, node\) =>[^]*?\}\),/,
    `*get({ shard, key }: Get, node): Steps<unknown> {
      const value = yield* node.local(({ slots }) => slots[shard]!.status === "serving" ? (slots[shard]!.contents.values[key] ?? "") : null);
      if (value !== null) return { ok: true, value };
      return yield* node.call(yield* node.local(({ maps }) => maps.at(-1)![shard]!), { kind: "get", shard, key });
    },`,
  );
}

async function commandRows(samples: readonly Sample[]): Promise<BenchmarkRow[]> {
  const times = new Times();
  const learners = [new Learner(root), new Learner(baselineCourse())];
  /** Runs a command in each copy, and compares the first match of `verdict` in its output. */
  async function compare(name: string, args: readonly string[], verdict: RegExp): Promise<void> {
    const runs = [];
    for (const learner of learners) {
      const command = learner.start(...args);
      await command.ended;
      runs.push({ seconds: command.seconds(), verdict: verdict.exec(command.output)?.[0] });
    }
    times.add(name, runs[0]!.seconds, runs[1]!.seconds);
    expectSameVerdict(args.join(" "), runs[0]!.verdict, runs[1]!.verdict);
  }
  // The first and the last two are two repairs and two small exercises.
  for (const { id, group, answers } of new Set([...samples.slice(0, 2), ...samples.slice(-2)])) {
    for (const kind of ["stub", "wrong"] as const) {
      for (const learner of learners) learner.save(id, answers[kind]);
      await compare(`check: ${group}, ${kind}`, ["check", id], /\d+ of \d+ points/);
    }
    if (group === "small exercise") await compare("hint", ["hint", id], /Hint \d+ of \d+|Repair this first/);
  }
  const shards = "27-shards-that-move/shards";
  for (const learner of learners) learner.save(shards, floodingShards());
  await compare("check: a flood in a lab", ["check", shards], /Broken rule: .* flood .*/);
  return times.means();
}

export async function run(): Promise<BenchmarkRow[]> {
  const samples = chooseSamples();
  const rows: BenchmarkRow[] = [];
  for (const [name, measure] of Object.entries({ saves: savingRows, site: siteRows, commands: commandRows }))
    if ((flags.only ?? name) === name) rows.push(...(await measure(samples)));
  return rows;
}
