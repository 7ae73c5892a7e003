/**
 * The gallery of famous failures: each run goes wrong, the reader gets it before that, the change that the text names
 * prevents it, and every other change is judged as the disks and histories of the changed run say.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { transformSync } from "esbuild";
import { describe, expect, test } from "vitest";
import * as distlab from "distlab";
import type { PlayerOptions, Run } from "distlab";
import { failuresIn } from "../../../app/course/famous-failures";
import { readNotebook } from "../../../app/notebook/notebook";
import { offeredChanges, withChanges } from "../../../lib/explain/what-if/changes";
import type { ChangedRun } from "../../../lib/explain/what-if/messages";
import { answerRequest } from "../../../lib/explain/what-if/requests";
import type { RunChange } from "../../../lib/explain/what-if/intervention";
import { lazy } from "../../support/lazy";
import { takesPlace } from "./failure-oracles";

const file = join(import.meta.dirname, "../../../notebooks/famous-failures.ipynb");
const { cells } = readNotebook(JSON.parse(readFileSync(file, "utf8")));

/** What the notebook's cells show, by the id of the cell. */
function exhibits(): ReadonlyMap<string, { readonly run: Run; readonly options: PlayerOptions }> {
  const shown = new Map<string, { run: Run; options: PlayerOptions }>();
  let now = "";
  const player = (run: Run, options: PlayerOptions) => shown.set(now, { run, options });
  const source = cells.flatMap(({ id, kind, source: text }) => (kind === "code" ? `at("${id}");\n${text}` : []));
  const { code } = transformSync(source.join("\n"), { loader: "ts", format: "cjs" });
  // The course's own cells, as the kernel would run them.
  new Function("require", "module", "at", code)(
    () => ({ ...distlab, player, show: () => {} }),
    {},
    (id: string) => (now = id),
  );
  return shown;
}

const shown = lazy(() => exhibits());
const failures = failuresIn(cells);

/** A failure at the moment at which its player begins. */
function opened(id: string) {
  const { run, options } = shown().get(`${id}-run`)!;
  const event = run.trace.events.findLastIndex(({ at }) => at <= Number(options.begin));
  const judged = (...changes: readonly RunChange[]) => {
    const { run: changed, story } = withChanges(run, changes);
    return { changed: changed as Run, story: story.join(", "), ...options.verdict!(changed, changes)! };
  };
  const offered = offeredChanges(run, event);
  let all: readonly ReturnType<typeof judged>[] | undefined;
  const verdicts = () => (all ??= offered.map((one) => judged(one)));
  const told = (words: string) => verdicts().find(({ story }) => story.startsWith(words));
  return { run, event, offered, judged, verdicts, told };
}

const openings = new Map(failures.map(({ id }) => [id, lazy(() => opened(id))]));

/** What the text names under "One change that prevents it", beside the change in the cell's metadata. */
const alsoNamed: Readonly<Record<string, readonly string[]>> = {
  dynamodb: ["“Apply 2” from enactor1 to dns is delayed"],
  lock: ["A is cut off"],
  "stale-read": ["A crashes"],
  github: ["west crashes"],
  kafka: ["n2 crashes"],
  members: ["D crashes", "E crashes"],
  "three-phases": ["P1 crashes"],
};

test("there are twelve, each with its story and both answers", () => {
  expect(failures.map(({ id }) => id)).toEqual(Object.keys(takesPlace));
  expect(shown().size).toBe(12);
  expect(
    failures.filter(({ story, outcome: wrong, prevention: rescue }) => story.length < 2 || !wrong || !rescue[0]),
  ).toEqual([]);
});

describe.each(failures)("$id", ({ id, cell }) => {
  const opening = openings.get(id)!;
  const unwatched = ({ options }: Run): Run => distlab.simulate({ ...options, properties: [], untilMs: 2500 });

  test("fails, and after the moment that is shown", () => {
    const { run, event } = opening();
    expect(takesPlace[id]!(unwatched(run))).toBe(true);
    expect(run.trace.events.findIndex(({ kind }) => kind === "violation")).toBeGreaterThan(event + 1);
    // More than that a player shows only in parts.
    expect(run.trace.events.length).toBeLessThan(200);
  });

  test("is prevented by each change that the text names", () => {
    const { offered, judged, verdicts, told } = opening();
    const { rescue } = cells.find((one) => one.id === cell)!.metadata["distlab"] as { rescue?: RunChange[] };
    if (id === "traitor") return expect(verdicts().filter(({ good }) => good)).toEqual([]);
    expect(offered).toContainEqual(rescue?.[0]);
    expect(judged(...rescue!).text).toBe("Prevented, with one change");
    for (const words of alsoNamed[id] ?? []) expect(told(words)?.good, words).toBe(true);
  });

  test("has every change that the page offers judged as disks and histories say", () => {
    const { offered, judged, verdicts } = opening();
    expect(offered.length).toBeGreaterThan(10);
    const brief = offered.flatMap((one) => (["crash", "pause"].includes(one.kind) ? { ...one, forMs: 20 } : []));
    const misjudged = [...verdicts(), ...brief.map((change) => judged(change))].filter(
      ({ changed, good }) => good === takesPlace[id]!(unwatched(changed)),
    );
    expect(misjudged.map(({ story, text }) => `${story}: ${text}`)).toEqual([]);
  });
});

test.each([
  [
    "figure-eight",
    "A crashes",
    /^It still fails, at [\d.]+ ms: B leads term 4, but lacks the entry that A has committed at index 1$/,
  ],
  ["github", "office crashes", /^It still fails, at 510 ms: acknowledged but lost: "order 3"/],
  ["kafka", "Ann crashes", /^It still fails, at 450 ms: acknowledged but lost: "order 2", "order 3"$/],
  [
    "dynamodb",
    "dns crashes",
    /^It fails in another way, at 139.1 ms: dns is down, so nobody can look up the database$/,
  ],
  ["lock", "storage pauses", /^It fails in another way, at 206 ms: storage is paused, so nobody can read the data$/],
  [
    "dynamodb",
    "dns is cut off",
    /^It fails in another way, at 139.1 ms: dns is cut off, so nobody can look up the database$/,
  ],
  [
    "lock",
    "storage is cut off",
    /^It fails in another way, at 206 ms: storage is cut off, so nobody can read the data$/,
  ],
  ["traitor", "A crashes", /^It still fails, at 1000 ms: A ordered attack, but B will retreat$/],
])("%s: it is no rescue that %s", (id, words, verdict) => {
  expect(openings.get(id)!().told(words)?.text).toMatch(verdict);
});

test("a run that does not fail gets no verdict, and a witness must be one of its nodes", () => {
  const run = distlab.simulate({ protocol: distlab.dnsPlans() });
  expect(distlab.judgeRescue(run)(run, [])).toBeUndefined();
  expect(() => distlab.judgeRescue(run, { DNS: "" })).toThrow(/"DNS".*one of planner, enactor1, enactor2, dns/);
});

test("the disks would tell if a verdict forgot what a crashed server had committed", () => {
  const { options } = openings.get("figure-eight")!().told("A crashes")!.changed;
  expect(distlab.simulate({ ...options, properties: distlab.safetyOf(options) }).violation).toBeUndefined();
  expect(takesPlace["figure-eight"]!(distlab.simulate({ ...options, properties: [] }))).toBe(true);
});

test("below the verdict on a witness that is cut off, no sentence says that the property no longer fails", () => {
  const { run, options } = shown().get("dynamodb-run")!;
  const html = distlab.player(run, options).toMimeBundle()["text/html"] as string;
  const player = /data-distlab-player="(\w+)"/.exec(html)![1]!;
  const cut = {
    at: 139.1,
    kind: "cut",
    from: ["dns"],
    to: ["planner", "enactor1", "enactor2"],
    bothWays: true,
  } as const;
  const { verdict, differences } = answerRequest({ player, event: 0, changes: [cut], show: true }) as ChangedRun;
  expect(verdict).toMatchObject({ good: false });
  expect(differences[0]!.text).toMatch(/^This failure replaces the original one \(before, plan 2 is in force/);
  expect(differences.filter(({ text }) => text.includes("no longer fails"))).toEqual([]);
});
