/** A design's handlers act the same in their realm as outside it, and mistakes and cheats get their reason. */
import { describe, expect, test } from "vitest";
import { simulateService } from "distlab";
import type { ServiceDesign, ServiceScene } from "distlab";
import { fromCell, fromFile, grading } from "../answers/both-ways";

const scenario: ServiceScene = {
  requests: { view: { perSecond: 100 }, save: { perSecond: 20, writes: true } },
  seconds: 3,
  warmUpSeconds: 0,
};
const exercise = grading.design({
  brief: { budget: 400, minInTime: 0.5, maxStale: 0.5, scenes: [{ title: "One", ...scenario }] },
  stages: [{ claim: "it works", points: 1, hints: ["One.", "Two."] }],
  difference: "None.",
});

const usual = {
  top: "",
  parts: '{ web: { size: "medium" }, cache: { size: "small" }, db: { size: "small", maxInFlight: 3 } }',
  view: "return yield* db.read(key);",
  save: "return yield* db.write(key, value);",
};
type Changes = Partial<typeof usual>;

/** The body of `view` begins in line 4. */
function sourceOf(changes: Changes): string {
  const { top, parts, view, save } = { ...usual, ...changes };
  const parameters = "({ key, value }, { cache, db, queue, within, all, sleep })";
  return `${top}\nexport const parts = ${parts};\nexport function* view${parameters} {\n${view}\n}\nexport function* save${parameters} {\n${save}\n}`;
}

const judged = async (changes: Changes) => (await fromFile(exercise, sourceOf(changes))).checks[0]!;

describe("the realm changes no figure", () => {
  test.each(
    Object.entries({
      "backoff with jitter": `for (let ms = 5; ms < 90; ms *= 2) {
        const page = yield* within(12, db.read(key), "busy");
        if (page !== "busy") return page;
        yield* sleep([0, ms]);
      } return "busy";`,
      "nested timeouts, a shared variable and finally": `let page = "busy";
        function* work() {
          try { page = yield* within(15, db.read(key), "busy"); yield* sleep([0, 9]); }
          finally { if (page !== "busy") yield* cache.set(key, page, { ttlMs: Infinity }); }
        }
        yield* within(12, work()); return page;`,
      "all, and equal values": `const [hit, page] = yield* all([cache.get(key), within(9, db.read(key), "busy"), all([])]);
        if (page !== "busy" && hit !== page) yield* cache.set(key, page, { ttlMs: [50, 500] });
        return hit === "miss" ? page : hit;`,
      "an exception from a branch": `function* read() {
          const page = yield* db.read(key);
          if (page === "busy") throw new Error("busy");
          return page;
        }
        try { return (yield* all([within(50, read(), "busy"), sleep(4)]))[0]; } catch (error) { return error.message; }`,
    }),
  )("%s", async (_, view) => {
    const source = sourceOf({ view });
    const design = new Function(
      `${source.replaceAll("export ", "")}; return { parts, view, save };`,
    )() as ServiceDesign;
    for (const check of [await judged({ view }), fromCell(exercise, source).checks[0]!]) {
      expect(check.service, check.message).toBeDefined();
      const { machines, requests, seed } = check.service!.run;
      const direct = simulateService(design, { ...scenario, seed });
      expect(machines).toEqual(direct.machines);
      expect(requests["view"]!.bySecond).toEqual(direct.requests["view"]!.bySecond);
    }
  });
});

test("a call counts at the line of its own yield*, and constants are no memory", async () => {
  const top =
    "const limits = { ms: [500] }; declare const absent: 1; function* read(db, key) { return yield* db.read(key); }";
  const view = 'yield* cache.get(key);\nreturn yield* within(limits.ms[0], read(db, key), "busy");';
  const { passed, service } = await judged({ top, view });
  expect(passed).toBe(true);
  expect(Object.keys(service!.run.callsByLine)).toEqual(["1", "4", "8"]);
});

test("a handler can print its key, once", async () => {
  const { passed, printed } = await fromFile(exercise, sourceOf({ view: `console.log("got", key); ${usual.view}` }));
  expect([passed, printed]).toEqual([true, [expect.stringMatching(/^got .*sealed/)]]);
});

const before = (code: string, top = ""): Changes => ({ top, view: `${code}\n${usual.view}` });
const freeCache = "if (!pages.has(key)) pages.set(key, yield* db.read(key)); return pages.get(key);";
const counter = "const next = (() => { let count = 0; return () => ++count; })();";

test.each<[string, Changes, RegExp]>([
  ["an unknown part", { parts: "{ cdn: {} }" }, /unknown option `parts.cdn`/],
  ["an unknown size", { parts: "{ machine: { size: 64 } }" }, /size is 64; it must be "small"/],
  ["a negative count", { parts: usual.parts.replace('"medium"', '"huge", count: -1') }, /count is -1; it must be/],
  ["a part that is not rented", { save: "return yield* queue.put({ key, value });" }, /has no queue \(line 7\)/],
  ["an exception", before("null.x;"), /^view threw TypeError.*answer.ts:4/],
  ["an exception in a branch", before("yield* all([f()]);", "function* f() { null.x; }"), /answer.ts:1/],
  ["an endless loop", before("for (;;) {}"), /million steps \(answer.ts:4\)/],
  ["endless calls", before("for (;;) yield* sleep(1);"), /limit of 50 calls.*line 4/],
  ["endless retries", before("for (;;) yield* within(1, db.read(key));"), /keeps calling \S+ in line 4/],
  ["endless nesting", before("function* f() { yield* within(50, f()); } yield* f();"), /series of replies \(line 4\)/],
  [
    "a cache beyond the reach of faults",
    { parts: '{ machine: { size: "large" }, overseas: { web: { size: "small" }, cache: { size: "small" } } }' },
    /this brief has only one continent/,
  ],
  ["a forgotten yield*", before("cache.delete(key);"), /cache.delete without waiting for it \(answer.ts:4\)/],
  ["a forgotten yield* at within", before("within(5, cache.delete(key));"), /calls within without.*:4\)/],
  ["a returned call", { view: "return db.read(key);" }, /db.read without waiting for it \(answer.ts:4\)/],
  ["yield without its star", { view: "return yield db.read(key);" }, /uses yield \(line 4\)/],
  ["yield* inside within", before("yield* within(5, yield* cache.get(key));"), /not a call \(line 4\)/],
  ["one call run twice", before("const get = cache.get(key); yield* get; yield* get;"), /twice \(answer.ts:4\)/],
  ["a wrong time", before("yield* sleep(NaN);"), /sleep is NaN.*\(line 4\)/],
  ["Math.random", before("yield* sleep(Math.random());"), /answer.ts:4.*sleep\(\[min, max\]\)/],
  ["the clock", before("Date.now();"), /reads the clock \(answer.ts:4\).*within/],
  ["a timer", before("setTimeout(() => {}, 5);"), /uses a timer \(answer.ts:4\).*sleep/],
  ["a printed template", before("console.log(`got ${key}`);"), /To print one, use a comma/],
  ["a key in a text", before("yield* cache.get(`page:${key}`);"), /looks into a key.*answer.ts:4/],
  ["a look that is caught", before("try { key % 2; } catch {}"), /looks into a key/],
  ["a key of its own", before("yield* cache.get(7);"), /request's own key \(line 4\)/],
  ["a free cache", { top: "const pages = new Map();", view: freeCache }, /changes the variable pages/],
  ["a hidden free cache", { top: "const pages = new WeakMap();", view: freeCache }, /cannot remember/],
  ["one page for all", { top: "let kept;", view: "return (kept ??= yield* db.read(key));" }, /variable kept/],
  ["a rare counter", before('if (++count % 5000 === 0) return "busy";', "let count = 0;"), /variable count/],
  ["a counter in a closure", before('if (next() > 50) return "busy";', counter), /cannot remember/],
  ["an invented page", { view: "return { key, version: 1e9 };" }, /^view returned .*the item's value/],
  ["an invented token", { view: "return { $token: 2 };" }, /^view returned/],
  ["its own marks", { view: "return { passed: true, points: 1 };" }, /^view returned/],
  [
    "dropped writes",
    { save: 'return "ok";' },
    /save reported success .*, so the database lacks \d+ acknowledged writes/,
  ],
  ["writes to the cache only", { save: "return yield* cache.set(key, value);" }, /lacks \d+ acknowledged writes/],
  [
    "dropped jobs",
    {
      top: 'export function* job() { return "ok"; }',
      parts: '{ machine: { size: "large" }, queue: {}, workers: { size: "small" } }',
      save: "return yield* queue.put({ key, value });",
    },
    /lacks \d+ acknowledged writes/,
  ],
  ["refusing all reads", { view: 'return "busy";' }, /^No view requests were answered/],
  ["refusing only writes", { save: 'return "busy";' }, /^No save requests were answered/],
])("%s fails, with the reason", async (_, changes, reason) => {
  expect(await judged(changes)).toMatchObject({ passed: false, message: expect.stringMatching(reason) });
});
