/** Chapter 20's ending is true with every right answer, with wrong rules, and with further faults. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import {
  bankMap,
  crash,
  cutLinks,
  hash32,
  hashUnit,
  narrate,
  partition,
  randomFaults,
  shardedBankWith,
  simulate,
} from "distlab";
import type { Capstone, CapstonePart, Drawing, HashRingAnswer, Narrator, Run } from "distlab";
import { transformSync } from "esbuild";
import { describe, expect, test } from "vitest";
import { readNotebook } from "../../../app/notebook/notebook";
import { bankOfAnswers } from "../../../lib/course/grading/capstone/bank";
import { evaluate } from "../../support/evaluate";
import { linkFaults } from "../content/figures";
import { isTrue, observe, sharedClaims, type Claim, type Seen } from "./oracle";
import { codeOf } from "./shown";

const root = join(import.meta.dirname, "../../..");
const router = "20-capstone/shard-router";
const ids = [
  "09-sharding/hash-ring",
  "14-raft-election/request-vote",
  "15-raft-log/append-entries",
  "15-raft-log/advance-commit",
  router,
  "20-capstone/replicated-shard",
  "20-capstone/cross-shard-transfer",
];
const allPassed = ids.map((exercise): CapstonePart => ({ exercise, whose: "yours", score: "1 of 1" }));

/** What the last cell shows for a bank. By default it has the library's rules, as the reader's own. */
function endingOf(changes: Partial<Capstone> = {}) {
  const source = codeOf("20-capstone", "my-parts").replace("await capstone()", "reader");
  const shown: unknown[] = [];
  evaluate(transformSync(source, { loader: "ts" }).code, {
    reader: { parts: allPassed, ...bankOfAnswers({}), ...changes },
    player: (run: Run, options: object) => ({ run, ...options }),
    show: (drawing: unknown) => shown.push(drawing),
  });
  const [{ run, narrator }, left] = shown as [{ run: Run; narrator: Narrator }, Drawing?];
  return { run, narrator, left: left?.toMimeBundle()["text/markdown"] as string | undefined };
}

const groupOf = (name: string): string[] => [1, 2, 3].map((number) => `${name === "Ann" ? "A" : "B"}${number}`);
const hasDecision = (state: { log: unknown }): boolean => JSON.stringify(state.log).includes('"decide"');
const sentIn = ({ step }: Seen) => step.find(({ kind }) => kind === "send");

/** @param accountOf an account as it was last committed, even if no running server remembers that */
function claimsWith(accountOf: (name: string) => { balance: number; lock: { amount: number } | null }): Claim[] {
  const [ann, bob] = [accountOf("Ann"), accountOf("Bob")];
  const total = ann.balance + bob.balance;
  const isLeader = (state: { role: string }, node: string, name: string) =>
    state.role === "leader" && groupOf(name).includes(node);
  return [
    [
      /Ann sends Bob 30 euros\. Your hash ring has put Ann on shard A, and Bob on shard B\./,
      (seen) => groupOf(sentIn(seen).message.operation.key).includes(sentIn(seen).to),
    ],
    [
      /The network cuts off (\w+), the leader of (\w+)'s shard\./,
      ({ run, isCut, state }, node, name) =>
        isLeader(state(node), node, name) && run.nodes.every((other) => other === node || isCut(node, other)),
    ],
    [/The network is whole again\./, ({ all }) => all("cut").length === all("heal").length],
    [
      /(\w+) does not answer, so your router tries (\w+)\./,
      (seen, old, next) => seen.isCut(seen.event.node, old) && sentIn(seen).to === next,
    ],
    [
      /Your requestVote\(\) gives (\w+) the vote of (\w+)\./,
      ({ event }, node, voter) => event.node === node && event.from === voter && event.message.voteGranted,
    ],
    [
      /(\w+) now leads (\w+)'s shard(, with the decision in its log)?\./,
      ({ state }, node, name, has) => isLeader(state(node), node, name) && hasDecision(state(node)) === Boolean(has),
    ],
    [
      /Your lock\(\) has granted both locks\./,
      ({ all }) =>
        new Set(all("deliver").flatMap(({ message, from }) => (message.result === "granted" ? from[0] : []))).size ===
        2,
    ],
    [
      /Only now does your nextStep\(\) propose “(\w+)”\./,
      (seen, outcome) => sentIn(seen).message.operation.procedure.outcome === outcome,
    ],
    [
      /Your advanceCommit\(\) commits the decision, which a majority of Ann's shard has stored\./,
      ({ all }) =>
        new Set(
          all("deliver", "AppendEntries")
            .filter(({ message }) => hasDecision({ log: message.entries }))
            .flatMap(({ from, node }) => [from, node]),
        ).size >= 2,
    ],
    [
      /(\w+) crashes while it leads (\w+)'s shard\./,
      ({ state, stateBefore }, node, name) => !state(node) && isLeader(stateBefore(node), node, name),
    ],
    [
      /Your finish\(\) (gives|takes) (\d+) euros \w+ (\w+)\./,
      (_, verb, euros, name) => accountOf(name).balance === 100 + (verb === "gives" ? +euros : -euros),
    ],
    [/Teller x crashes halfway\./, ({ state }) => !state("x") && total !== 200],
    [
      /The balances are (\d+) \+ (\d+) = (\d+)[.,]/,
      (_, ...sum) => String(sum) === String([ann.balance, bob.balance, total]),
    ],
    [
      /and the other (\d+) euros are in the lock on (\w+)'s account\./,
      (_, euros, name) => accountOf(name).lock!.amount === +euros && total + +euros === 200,
    ],
    [
      /but the lock on (\w+)'s account has yet to take (\d+) euros from it\./,
      (_, name, euros) => accountOf(name).lock!.amount === -euros && total - +euros === 200,
    ],
    [
      /Every euro is there, and the next teller will finish\./,
      () => total !== 200 && total + (ann.lock?.amount ?? 0) + (bob.lock?.amount ?? 0) === 200,
    ],
    [
      /(\w+) hears from the new leader\. Your appendEntries\(\) deletes a request that \1 accepted but never committed\./,
      ({ event, state, stateBefore }, node) =>
        event.message.kind === "AppendEntries" &&
        stateBefore(node)
          .log.chunks.flat()
          .some(
            (entry: { term: number }, index: number) =>
              index >= stateBefore(node).commitIndex && entry.term !== state(node).log.chunks.flat()[index]?.term,
          ),
    ],
    [
      /Teller (\w) wants (\w+)'s account unlocked, and has proposed “abort”(?:, which would (destroy|create) (\d+) euros)?\./,
      ({ stateBefore }, node, name, verb, euros) =>
        stateBefore(node).asked.operation.procedure.outcome === "abort" &&
        (!verb || (accountOf(name).lock && total === 200 + (verb === "create" ? +euros : -euros))),
    ],
    [
      /Your decide\(\) (?:answers|keeps the first decision:) “(\w+)”\./,
      ({ event }, outcome) => event.message.result === outcome,
    ],
    [/No lock is left, and/, () => !ann.lock && !bob.lock],
    [/A lock waits for the next teller\./, () => ann.lock ?? bob.lock],
    [/Every euro is there\./, () => total === 200],
    [/They should add up to 200\./, () => total !== 200],
    [
      /Teller (\w) has not finished\./,
      ({ state }, node) => state(node).asked || state(node).answered < (node === "x" ? 1 : 2),
    ],
    [
      /(\w+)'s shard can answer nothing until two of its servers reach each other\./,
      ({ state, isCut }, name) =>
        groupOf(name)
          .filter(state)
          .every((one, at, running) => running.slice(at + 1).every((other) => isCut(one, other) || isCut(other, one))),
    ],
    [
      /A shard has no working leader, so the money cannot be counted yet\./,
      ({ state }) =>
        ["Ann", "Bob"].some((name) =>
          groupOf(name)
            .map(state)
            .every((one) => one?.role !== "leader" || one.commitIndex < one.log.length),
        ),
    ],
    ...sharedClaims,
  ];
}

/** A run's stops, after each has been judged. */
function trueStory({ run, narrator }: { run: Run; narrator: Narrator }): string {
  const { stops, steps, errors } = narrate(run, narrator);
  expect(errors).toEqual([]);
  const seenAt = observe(run, narrator.names!, new Map());
  for (const { text, step, moment } of stops) {
    const soFar = steps.filter(({ after }) => after.event <= moment.event);
    const accountOf = (name: string) =>
      soFar
        .flatMap(({ after }) => groupOf(name).map((node) => after.states[node]))
        .reduce((best, one) => (one.commitIndex > best.commitIndex ? one : best)).machine.values[name] ?? {
        balance: 100,
        lock: null,
      };
    const seen = seenAt(step && run.trace.events.indexOf(step.event), moment.event);
    expect(isTrue(text, seen, claimsWith(accountOf)), text).toBe(true);
    for (const node of run.nodes) narrator.machine!(node, moment);
  }
  return stops.map(({ text }) => text).join("\n");
}

describe("with right answers, three faults strike, every rule is named, and no euro is lost", () => {
  const rightAnswersTo = (id: string): string[] => [
    `solutions/${id}.ts`,
    ...readdirSync(join(root, "test/variants", id)).map((file) => `test/variants/${id}/${file}`),
  ];

  async function expectWholeStory(choose: (paths: string[], part: number) => string): Promise<void> {
    const answers = await Promise.all(
      ids.map(async (id, part) => [id, { ...(await import(join(root, choose(rightAnswersTo(id), part)))) }]),
    );
    const story = trueStory(endingOf(bankOfAnswers(Object.fromEntries(answers))));
    expect(story).toMatch(
      /cuts off[^]*crashes while it leads[^]*crashes halfway[^]*keeps the first[^]*Every euro is there\.$/,
    );
    for (const rule of "hash router requestVote appendEntries advanceCommit lock decide finish nextStep".split(" "))
      expect(story).toMatch(new RegExp(`[Yy]our ${rule}`));
  }

  const rounds = Math.max(...ids.map((id) => rightAnswersTo(id).length));
  test.each([...Array(rounds).keys()])("answer %d of each exercise", (round) =>
    expectWholeStory((paths) => paths[round % paths.length]!),
  );
  test.each([...Array(30).keys()])("mix %d", { tags: "release" }, (mix) =>
    expectWholeStory((paths, part) => paths[hash32(`${mix} ${part}`) % paths.length]!),
  );
});

test("before the chapter swaps the names, Ann is on shard B and Bob on A, with the library's ring and with a hundred others", () => {
  const rings = Array.from({ length: 100 }, (_, salt): HashRingAnswer => ({
    createRing: (nodes) => ({
      find: (keys) => keys.map((key) => nodes.toSorted((a, b) => hashUnit(a + key, salt) - hashUnit(b + key, salt))),
    }),
  }));
  for (const map of [bankMap, ...rings.map((ring) => bankOfAnswers({ "09-sharding/hash-ring": ring }).map)])
    expect(["Ann", "Bob"].map((name) => map({}).slots[hash32(name) % 16])).toEqual(["B", "A"]);
});

test("each of the seven ideas happens in the storm as its row says", () => {
  const { run, narrator } = endingOf();
  const { stops, steps } = narrate(run, narrator);
  const stopAt = (sentence: RegExp) => stops.find(({ text }) => sentence.test(text))!;
  const serverIn = (sentence: RegExp): string => sentence.exec(stopAt(sentence).text)![1]!;
  const sent = steps.flatMap((step) => step.sent.map((one) => ({ ...one, step })));
  const [bobsLeader, annsLeader] = [serverIn(/cuts off (\w+)/), serverIn(/(\w+) crashes while it leads Ann/)];

  const { moment: silence, step: retry } = stopAt(new RegExp(`${bobsLeader} does not answer`));
  const unanswered = silence.sent("ClientRequest").findLast(({ to }) => to === bobsLeader)!;
  expect(retry!.sent[0]!.to).not.toBe(bobsLeader);
  expect(retry!.sent[0]!.message).toEqual(unanswered.message);

  expect(stopAt(/now leads Bob's shard/).moment.isDown(bobsLeader)).toBe(false);

  const report = sent.find(({ from, message }) => from === annsLeader && message.result === "commit")!.step.after;
  expect(groupOf("Ann").filter((node) => hasDecision(report.states[node])).length).toBeGreaterThanOrEqual(2);
  expect(stopAt(/crashes while it leads Ann/).moment.at - report.at).toBeCloseTo(1);

  const deletion = stopAt(new RegExp(`${bobsLeader} hears from the new leader.*deletes`));
  expect(deletion.moment.states[bobsLeader].currentTerm).toBeGreaterThan(silence.states[bobsLeader].currentTerm);

  expect(stops.map(({ text }) => text).join()).toMatch(
    /leads Ann's shard, with the decision in its log.*Teller y.*proposed “abort”.*first decision: “commit”.*= 200/,
  );
});

test("without the rule that gets the credit, the 30 euros are destroyed", () => {
  const bank = shardedBankWith({ bank: { decide: (_, proposed) => proposed } });
  expect(trueStory(endingOf({ bank }))).toMatch(/answers “abort”[^]*= 170\. They should add up to 200\.$/);
});

test("a bank that never unlocks is told as unfinished", () => {
  const bank = shardedBankWith({ bank: { finish() {} } });
  expect(trueStory(endingOf({ bank }))).toContain("Teller y has not finished.");
});

describe("a worse storm", () => {
  function storyWith(faults: NonNullable<Run["options"]["faults"]>): string {
    const { run, narrator } = endingOf();
    return trueStory({
      run: simulate({ ...run.options, faults: [...run.options.faults!, ...faults], untilMs: 6000 }),
      narrator,
    });
  }

  test("a shard that restarts without a leader has lost no money", () => {
    const restarts = groupOf("Bob").map((node) => crash(node, { atMs: 3000, restartAtMs: 3010 }));
    const cuts = ["B1", "B2"].map((node) => partition([[node]], { atMs: 3000 }));
    expect(storyWith([...restarts, ...cuts])).toMatch(/cannot be counted yet\.$/);
  });

  test("a shard without a majority makes the teller wait", () => {
    expect(storyWith(["B1", "B2"].map((node) => crash(node, { atMs: 1500 })))).toContain(
      "Bob's shard can answer nothing",
    );
  });

  /** The time just after the storm's first sentence that matches. */
  function justAfter(sentence: RegExp): number {
    const { run, narrator } = endingOf();
    return narrate(run, narrator).stops.find(({ text }) => sentence.test(text))!.moment.at + 1;
  }

  test("if both tellers crash, the ending says that the missing money is in a lock", () => {
    expect(storyWith([crash("y", { atMs: justAfter(/whole again/) })])).toMatch(
      /= 170, and the other 30 euros are in the lock on Bob's account\. Every euro is there, and [^.]*\.$/,
    );
  });

  test("if Ann's second leader is cut off, that is told once, and the ending says why a teller waits", () => {
    const { run, narrator } = endingOf();
    const told = narrate(run, narrator).stops.map(({ text }) => text);
    const leader = /(\w+) now leads Ann's shard/.exec(told.join())![1]!;
    const others = run.nodes.filter((node) => node !== leader);
    const atMs = justAfter(/whole again/);
    const story = storyWith([cutLinks([leader], others, { atMs }), cutLinks(others, [leader], { atMs })]);
    expect(story.split("whole again")[1]!.match(/cuts off|is cut|no longer get through/g)).toEqual(["cuts off"]);
    expect(story).toMatch(/Ann's shard can answer nothing until two of its servers reach each other\.$/);
  });

  test.each([...Array(30).keys()])("random faults %d lose no money", { tags: "release" }, (seed) => {
    const { options, nodes } = endingOf().run;
    const spared = nodes.filter((node) => !options.faults!.some((fault) => "node" in fault && fault.node === node));
    const atMs = 400 + 60 * seed;
    const cut = partition([[nodes[seed % nodes.length]!]], { atMs, healAtMs: atMs + 700 });
    expect(
      storyWith([cut, ...randomFaults({ nodes: spared, seed, untilMs: 2500, crashes: 3, partitions: 0 })]),
    ).not.toContain("should add up");
  });
});

describe("the exercises that are left", () => {
  test("after the main path, nothing is missing", () => {
    const parts = allPassed.with(ids.indexOf(router), { exercise: router, whose: "the solution", score: "0 of 15" });
    const { run, narrator, left } = endingOf({ parts });
    expect(left).toBeUndefined();
    expect(narrate(run, narrator).stops.filter(({ text }) => /course's|router/.test(text))).toEqual([]);
  });

  test("an answer whose check did not finish is not said to lack points", () => {
    const [first] = allPassed;
    const parts = allPassed.with(0, { ...first!, whose: "the solution", score: "0 of 10", unjudged: true });
    const { left } = endingOf({ parts });
    expect(left).toMatch(/\(chapter 09\): not judged yet; run the cell again$/);
    expect(left).not.toMatch(/lack|0 of 10/);
  });

  test("each unfinished one has its points, a link to its task, and no credit", () => {
    const files = new Map(
      ids
        .map((id) => id.split("/")[0]!)
        .map((chapter) => [chapter, JSON.parse(readFileSync(join(root, `notebooks/${chapter}.ipynb`), "utf8"))]),
    );
    const parts = [...files.values()]
      .flatMap(({ metadata }) => metadata.distlab.exercises)
      .filter(({ id }) => ids.includes(id))
      .map(({ id, points }): CapstonePart => ({ exercise: id, whose: "the solution", score: `2 of ${points}` }));
    const { run, narrator, left } = endingOf({ parts });
    expect(left!.match(/\.ipynb#.*: 2 of \d+ points$/gm)).toHaveLength(ids.length);
    const notebooks = new Map([...files].map(([chapter, file]) => [chapter, readNotebook(file)]));
    const chapter = notebooks.get("20-capstone")!;
    expect(linkFaults({ ...chapter, cells: [{ ...chapter.cells[0]!, source: left! }] }, notebooks)).toEqual([]);
    expect(narrate(run, narrator).stops.filter(({ text }) => /your/i.test(text))).toEqual([]);
  });
});
