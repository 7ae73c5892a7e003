/** `grading.lab` with a lab of one file: a failure is the story of one order, with the lines of sequential code. */
import { expect, test } from "vitest";
import { adversary, grading, sequential, service } from "distlab";
import type { LabDraw, LabScene, World } from "distlab";
import { checkAnswer } from "../../../lib/course/grading/check-answer";
import type { CheckParts } from "../../../lib/course/grading/check-answer";
import { bundleAnswer } from "../../../lib/course/grading/compiler/bundle";
import { judgeScript } from "../../../lib/course/grading/processes/judge";
import { recordJudgeMessage, emptyJudgeReport } from "../../../lib/course/grading/processes/messages";
import { root } from "./stores";

type Charge = { key: string; order: string };
type Book = { charges: Charge[] };

const pay = service({
  state: { charges: [] } as Book,
  durable: false,
  requests: {
    charge({ charges }, { key, order }: Charge) {
      if (typeof key !== "string") throw new Error("key must be a string");
      if (!charges.some((charge) => charge.key === key)) charges.push({ key, order });
    },
  },
});

const chargesFor = (book: unknown, order: unknown): readonly Charge[] =>
  (book as Book).charges.filter((charge) => charge.order === order);

function scenario({ shrinkable }: LabDraw): LabScene {
  const orders = shrinkable(["ann", "bob", "cy"]);
  const ruleOf = (rule: string, isWrong: (charges: number) => boolean, what: string) => (world: World) => {
    const about = orders.find((order) => isWrong(chargesFor(world.state("pay"), order).length));
    return about === undefined ? undefined : { rule, sentence: `${about} ${what}`, about };
  };
  const customer = (order: string) => sequential((node) => node.call("A", { kind: "place", order }));
  return {
    config: { servers: ["A"] },
    services: { pay },
    clients: Object.fromEntries(orders.map((order) => [order, customer(order)])),
    faults: adversary({ untilMs: 500, servers: ["A"], spared: ["pay", ...orders] }),
    calmAtMs: 500,
    isAsynchronous: true,
    safety: ruleOf("one charge per order", (charges) => charges > 1, "is charged twice"),
    liveness: ruleOf("every order is paid", (charges) => charges === 0, "is never charged"),
    story: ({ about }) => ({
      subject: `${about as string}'s order`,
      notes: ({ node, number, before, after }) =>
        node === "pay" && number > 0 && chargesFor(after, about).length > chargesFor(before, about).length
          ? ["charges"]
          : [],
    }),
  };
}

const stage = { title: "Paying", claim: "each order is charged once", points: 1, hints: ["one", "two"] };
const labOf = (own: typeof scenario): grading.Exercise =>
  grading.lab({
    imports: ["sequential"],
    difference: "",
    stages: [{ ...stage, trials: [{ title: "random faults", runs: [20, 20], scene: own }] }],
  });

/** @param body line 5 of the answer */
async function checked(body: string, exercise = labOf(scenario)): Promise<grading.CheckResult> {
  const source = `import { sequential } from "distlab";
    export const server = () => sequential({
      state: () => ({ count: 0 }),
      requests: { *place({ order }, node) {
        ${body}
      } },
    });`;
  const parts: CheckParts = {
    compile: bundleAnswer,
    typeFaults: () => Promise.resolve([]),
    judge({ judgement }) {
      const found = emptyJudgeReport();
      judgeScript(exercise, judgement, (told) => told.kind !== "done" && recordJudgeMessage(found, told));
      return Promise.resolve(found);
    },
  };
  const answer = { root, path: "shop.ts", source, exercise, checks: { id: "", path: "", text: "" } };
  return (await checkAnswer(parts, answer, { lines: true })).checks[0]!;
}

const charging = (key: string): string => `yield* node.call("pay", { kind: "charge", order, key: ${key} });`;

test("a right answer passes", async () => {
  expect(await checked(charging("order"))).toMatchObject({
    passed: true,
    coverage: "no mistake found in 20 simulated runs of 1 kind",
  });
});

test("each entry in the books has the line that asked for it", async () => {
  const result = await checked(`const n = yield* node.local((state) => ++state.count);\n${charging("order + n")}`);
  expect(result.evidence).toMatchObject({ kind: "violation", rule: "one charge per order", isShrunk: true });
  const { frames } = result.evidence!.storyboard!;
  const actions = frames.flatMap((frame) => frame.actions);
  expect(actions.filter(({ kind }) => kind === "note").map(({ line }) => line)).toEqual([6, 6]);
  expect(actions).toContainEqual({ kind: "change", text: "count 0 → 1", line: 5 });
  expect(result.stepped!.steps.map(({ event }) => event)).toEqual(
    expect.arrayContaining(frames.map(({ event }) => event)),
  );
  expect(result.run!.bundle).toBeDefined();
  expect(grading.explainCheck(result)).toContain("charges (shop.ts:6)");
});

test("a stall is shrunk to one order and no fault, and shows what repeats", async () => {
  const { message, evidence, run } = await checked("for (;;) yield* node.sleep(300);");
  expect([message, evidence!.kind]).toEqual(["ann is never charged", "stall"]);
  expect(run!.lines.join()).not.toMatch(/bob|crashes|is lost/);
  expect(evidence!.storyboard!.ending!.repeats.map(({ title }) => title).join()).toContain("A's timer");
});

test.each([
  ["nonsense", charging("7"), /^A sends charge .*key=7.* to pay, which refuses it: key must be a string$/],
  ["a loop", "for (;;);", /was stopped after/],
  [
    "a flood",
    'for (;;) { yield* node.local((_, out) => { for (let n = 0; n < 900; n++) out.send("pay", { kind: "charge", order, key: order }); }); yield* node.sleep(1); }',
    /more than 5000 messages/,
  ],
])("%s gets a verdict, and its line", async (_name, body, sentence) => {
  const result = await checked(body);
  expect(result.message).toMatch(sentence);
  expect(grading.explainCheck(result)).toContain("shop.ts:5");
});

test("a run that cannot be decided is no pass", async () => {
  const unknown = { rule: "hard", sentence: "too many orders", isUndecided: true };
  const from = (first: number) =>
    labOf((draw) => ({ ...scenario(draw), costlySafety: () => (draw.seed > first ? unknown : undefined) }));
  expect((await checked(charging("order"), from(19_000))).coverage).toMatch(
    /in 18 .*; 2 more runs could not be decided/,
  );
  expect(await checked(charging("order"), from(0))).toMatchObject({ passed: false, evidence: { kind: "undecided" } });
});

test("a misspelt rule is refused, and not left unchecked", async () => {
  const { message } = await checked(
    charging("order"),
    labOf((draw) => ({ ...scenario(draw), saftey: () => undefined })),
  );
  expect(message).toMatch(/saftey.*safety/s);
  expect(() => grading.lab({ difference: "", stages: [{ ...stage, trials: [] }] })).toThrow(/trials.length is 0/);
});

test("a complaint's one wrong title is named", () => {
  const trials = ["calm", "rough"].map((title) => ({ title, runs: [1, 1] as const, scene: scenario }));
  const complaints = [{ goal: "It holds.", text: "", hints: ["Look."], titles: ["calm", "ruogh"] }];
  const repair = { title: "One", claim: "it holds", points: 1, hints: [], trials, complaints };
  expect(() => grading.lab({ difference: "", stages: [repair] })).toThrow(
    'complaints[0].titles[1] is "ruogh"; it must be one of: calm; rough',
  );
});

test("a scene that throws with fewer clients keeps its failure", async () => {
  const faults = adversary({ untilMs: 500, servers: ["A"], spared: ["pay", "ann", "bob", "cy"] });
  const { message } = await checked(
    "",
    labOf((draw) => ({ ...scenario(draw), faults })),
  );
  expect(message).toBe("ann is never charged");
});

test("a reply is shown with its result", async () => {
  expect(grading.explainCheck(await checked("return 7;"))).toContain("replies 7 to ann");
});

test("a shrunk run shows clock readings without its new times", async () => {
  const body = `const now = yield* node.local((_, out) => out.localTime); ${charging("order + now")}`;
  const { evidence } = await checked(
    body,
    labOf((draw) => ({ ...scenario(draw), isAsynchronous: false })),
  );
  const times = evidence!.storyboard!.frames.map(({ when }) => when).join();
  expect(times).toContain("its clock shows");
  expect(times).not.toContain(" ms");
});
