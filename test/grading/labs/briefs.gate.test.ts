/** The briefs of chapter 28, and the explanation of a miss. `npm run mutants` judges their known answers. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { judgeDesign, priceList } from "distlab";
import type { ServiceBrief, ServiceParts } from "distlab";
import { optionalAmong } from "../../../app/course/chapter-headers";
import { readMutants } from "../../../app/course/mutants/read";
import { designsIn, withOtherDesign } from "../../../app/work/alternative-design";
import { costOf } from "../../../lib/load/price-list";
import { options as orders } from "../../exercises/28-design-a-service/orders.checks";
import { options as sale } from "../../exercises/28-design-a-service/sale.checks";
import { options as shop } from "../../exercises/28-design-a-service/small-shop.checks";
import { options as continents } from "../../exercises/28-design-a-service/two-continents.checks";
import { blocksIn, releasedManuals, todaysManual } from "../../formats/manuals";
import { runExample } from "../../repository/doc-examples";
import { fromFile, grading, root } from "../answers/both-ways";
import { briefs, expectPassWithTimeout, idOf, load, missesOf, rightDesigns } from "./brief-designs";

const small = { size: "small" } as const;

describe.each(briefs)("%s", (name, { brief, par, others }) => {
  const id = idOf(name);
  const { solution, stub } = grading.exerciseFiles(root, id);

  test("it is optional in grading", () => expect(optionalAmong(root, [id]).has(id)).toBe(true));

  test("the stub states the budget and the par, and the biggest parts earn nothing", async () => {
    const task = readFileSync(stub, "utf8").replaceAll("\n * ", " ");
    expect(task).toContain(`€${brief.budget} a month (par: €${par})`);
    const biggest = readFileSync(solution, "utf8").replaceAll(/"small"|"medium"/g, '"huge"');
    const { score, checks } = await fromFile(grading.loadExercise(root, id), biggest);
    expect([score, checks[0]!.message]).toEqual([0, expect.stringMatching(/^The parts cost/)]);
  });

  test("the solution's file lists right answers with their costs, and the checks list none", async () => {
    const rightParts = (await rightDesigns(id)).map(({ parts }) => parts);
    const listed = designsIn(readFileSync(solution, "utf8"));
    expect([listed.length, others]).toEqual([2, undefined]);
    for (const { source, trade } of listed) {
      const parts = new Function(`return ${source.slice(source.indexOf("{"))}`)() as ServiceParts;
      expect(rightParts).toContainEqual(parts);
      expect(trade).toContain(`It costs €${costOf(parts)} a month.`);
    }
  });
});

test("a pass shows the cost and a different design, and a brief of parts refuses code", async () => {
  const exercise = grading.loadExercise(root, "28-design-a-service/small-shop");
  const source = 'export const parts = { machine: { size: "medium" } };';
  const result = await fromFile(exercise, source);
  expect(grading.explainResult(withOtherDesign(result, null))).not.toContain("Another design");
  const solution = readFileSync(grading.exerciseFiles(root, exercise.id).solution, "utf8");
  const text = grading.explainResult(withOtherDesign(result, solution));
  expect(text).toMatch(/cost: 70 euros a month \(par 70, reached\)[^]*web: \{ size: "small" \}[^]*It costs €90/);
  const { checks } = await fromFile(exercise, `${source} export function* view() {}`);
  expect(checks[0]!.message).toContain("only the parts");
});

test("a teacher's checks may still list other designs", async () => {
  const exercise = grading.design({ ...shop, others: [{ parts: { web: small, db: small }, trade: "Two tiers." }] });
  const { checks } = await fromFile(exercise, 'export const parts = { machine: { size: "medium" } };');
  expect([exercise.listsDesigns, checks.at(-1)!.service!.other!.trade]).toEqual([
    true,
    "It costs €90 a month. Two tiers.",
  ]);
});

test("the right designs pass with a cache timeout of 5 ms", () => expectPassWithTimeout(5));

test("orders behind a queue also pass with one worker, which leaves less headroom", async () => {
  const design = await load("test/variants/28-design-a-service/orders/behind-a-queue.ts");
  expect(missesOf(orders.brief, { ...design, parts: { ...design.parts, workers: small } })).toEqual([]);
});

test("the par and the other designs must be within the budget", () => {
  expect(() => grading.design({ ...shop, par: 101 })).toThrow("par is 101");
  expect(() => grading.design({ ...shop, others: [{ parts: { machine: { size: "large" } }, trade: "" }] })).toThrow(
    "the cost of others[0] is 160",
  );
});

test("the ocean is as wide in a scene without users overseas", () => {
  const scenarios = [{ title: "Home" }, { title: "Both", overseas: { share: 0.5, roundTripMs: 160 } }];
  const parts = { web: small, db: { ...small, writeQuorum: 2 }, overseas: { web: small, replicas: 1 } };
  const verdict = judgeDesign(
    { budget: 999, requests: { save: { perSecond: 5, writes: true } }, scenes: scenarios },
    { parts },
  );
  expect(verdict.scenes[0]!.run.requests["save"]!.medianMs).toBeGreaterThan(80);
});

describe("a miss", () => {
  const view = { perSecond: 150, webMs: 2 };
  const verdictOn = (parts: ServiceParts, fields: Partial<ServiceBrief>) =>
    judgeDesign({ budget: 999, requests: { view }, scenes: [{ title: "One" }], ...fields }, { parts }).scenes[0]!;

  test("names the line whose retries make the load", async () => {
    const { source } = readMutants(root, "28-design-a-service/sale").mutants.find(
      ({ name }) => name === "quick-retries",
    )!;
    const brief = { ...sale.brief, scenes: [sale.brief.scenes[1]!] };
    const { checks } = await fromFile(grading.design({ ...sale, brief, stages: [sale.stages[1]!] }), source);
    const line = 1 + source.split("\n").findIndex((text) => text.includes("tries++"));
    expect(checks[0]!.service!.cause).toEqual({ line });
    expect(checks[0]!.message).toMatch(new RegExp(`line ${line} made .* repeated calls.*, so `));
  });

  test("names a time to live that is too short", async () => {
    const { mutants } = readMutants(root, "28-design-a-service/two-continents");
    const { source } = mutants.find(({ name }) => name === "short-life")!;
    const { checks } = await fromFile(grading.design(continents), source);
    expect(checks[0]!.message).toMatch(/^Cached values expired.*, so /);
  });

  test("says where a storm's calls come from, and what the control run still misses", () => {
    const withReplicas = (replicas: number) =>
      judgeDesign(
        { ...orders.brief, scenes: [orders.brief.scenes[1]!] },
        { parts: { web: { ...small, count: 2 }, db: { ...small, replicas, writeQuorum: 2 } } },
      ).scenes[0]!;
    expect(withReplicas(1).control).toMatch(/still misses another: only \S+ of save requests/);
    expect(withReplicas(2)).toMatchObject({
      sentence: expect.stringMatching(/\d+ retried/),
      control: "With the database's queue kept short, the same run meets this target.",
    });
  });

  test("names the overloaded part only if relieving it is enough", () => {
    const parts = { web: small, db: small };
    expect(verdictOn(parts, { readMs: 9 })).toMatchObject({
      cause: { part: "db" },
      sentence: expect.stringContaining(", so "),
    });
    const hopeless = verdictOn(parts, { readMs: 9, withinMs: 1 });
    expect(hopeless.sentence).toMatch(/^(?:No|Almost no|Only \S+ of) view requests were answered within 1 ms\.$/);
    expect(hopeless.cause).toBeUndefined();
  });

  test("names both limits where one hides the other", () => {
    const { sentence, control } = verdictOn(
      { web: small, db: small },
      { requests: { view: { ...view, webMs: 20 } }, readMs: 8 },
    );
    expect(sentence).toContain("the web server got");
    expect(sentence).not.toContain(", so ");
    expect(control).toMatch(/second limit: .*the database/);
  });

  test("names a missing standby, and the control run keeps the fault", () => {
    const faults = [{ kind: "crash", what: "zone-1", atMs: 5000 }] as const;
    const machine = { size: "huge" } as const;
    expect(verdictOn({ machine }, { faults, minInTime: 0.7 }).sentence).toContain("no standby to take over, so");
    expect(verdictOn({ machine }, { faults, minInTime: 0.99 }).cause).toBeUndefined();
  });

  test("is not blamed on the crash itself", () => {
    const faults = [{ kind: "crash", what: "proxy", atMs: 5000 }] as const;
    const { passed, cause } = verdictOn({ web: { ...small, count: 2 }, db: { size: "large" } }, { faults });
    expect([passed, cause]).toEqual([false, undefined]);
  });

  test("includes a machine without headroom", () => {
    expect(verdictOn({ web: small, db: small }, { readMs: 6.3 }).sentence).toMatch(/^The database was busy for 9/);
  });

  test.each<[object, string]>([
    [{ budget: -1 }, "brief.budget is -1"],
    [{ scenes: [] }, "brief.scenes is []"],
    [{ scenes: [{ title: "A" }, { title: "A" }] }, 'brief.scenes[1].title is "A"'],
    [{ minInTime: 99 }, "minInTime is 99"],
    [{ minIntime: 1 }, "did you mean `brief.minInTime`"],
    [{ load: 1e6 }, "at most 500000"],
    [{ load: 0 }, "the number of requests in brief.scenes[0] is 0"],
    [{ scenes: [{ title: "A" }, { title: "B", seconds: 0 }] }, "brief.scenes[1].seconds is 0"],
    [{ faults: [{ kind: "crash", what: "db", atMs: [5000, 30_000] }] }, "less than 20000, when the scenario ends"],
    [{ spike: { atMs: 20_000, forMs: 1000, times: 2 } }, "spike.atMs is 20000"],
    [{ spike: { atMs: 2, forMs: 5, times: 40 } }, "spike is over after 7 ms of a scenario of 20 s"],
    [{ faults: [{ kind: "pause", what: "db", atMs: [2, 4], forMs: 5 }] }, "for 5 s, write forMs: 5000"],
  ])("is not looked for in a brief with %j", (fields, message) => {
    expect(() => verdictOn({ machine: small }, fields)).toThrow(message);
  });
});

test("the sale's section in chapter 28 has today's budget and prices", () => {
  const { cells } = JSON.parse(readFileSync(join(root, "notebooks/28-design-a-service.ipynb"), "utf8")) as {
    cells: { id: string; source: string[] }[];
  };
  const text = cells.find(({ id }) => id === "sale")!.source.join("");
  const offers = Object.values(priceList.sizes).slice(0, 3);
  const prices = (["server", "db", "cache"] as const).flatMap((part) => offers.map((offer) => offer[part]));
  expect(text.match(/(?<=€)\d+/g)!.map(Number)).toEqual([sale.brief.budget, priceList.proxy, ...prices]);
});

test.each([todaysManual, ...releasedManuals])(
  "the examples in the manual of $release give what they say",
  async ({ page }) => {
    const blocks = blocksIn(page("docs/designing-a-service.md"));
    const code = blocks.filter((block) => !block.includes("servicePlayer")).join("");
    const graded = `const answer = grading.directAnswer({ ...design, view: ({ key }, { db }) => db.read(key) });
grading.runChecks(exercise, answer).map(({ points }) => points); // → [4, 6]`;
    const pairs = await runExample(
      code.replaceAll(/^import .*/gm, "").replace("export default", "const exercise =") + graded,
    );
    expect(pairs).toHaveLength(4);
    for (const [actual, expected] of pairs) expect(actual).toEqual(expected);
  },
);

test("the manual's par has headroom, and a design with one worker fewer fails", async () => {
  const code = /^```ts\n(.*?)^const verdict/ms
    .exec(todaysManual.page("docs/designing-a-service.md"))![1]!
    .replaceAll(/^import .*/gm, "");
  const pairs = await runExample(`${code}
const cheaper = { ...design, parts: { ...design.parts, workers: { size: "small" } } };
judgeDesign({ ...brief, load: 1.15 }, design, { seeds: 5 }).passed; // → true
judgeDesign(brief, cheaper, { seeds: 5 }).passed; // → false`);
  expect(pairs.map(([actual]) => actual)).toEqual([true, false]);
});
