/** Chapter 20's ending is true with every right answer, with wrong rules, and with further faults. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { bankMap, crash, cutLinks, hash32, hashUnit, narrate, partition, shardedBankWith } from "distlab";
import type { CapstonePart, HashRingAnswer } from "distlab";
import { describe, expect, test } from "vitest";
import { readNotebook } from "../../../app/notebook/notebook";
import { bankOfAnswers } from "../../../lib/course/grading/capstone/bank";
import { linkFaults } from "../content/figures";
import {
  allPassed,
  endingOf,
  expectWholeStory,
  groupOf,
  hasDecision,
  ids,
  rightAnswersTo,
  root,
  router,
  storyWith,
  trueStory,
} from "./last-storm";

describe("with right answers, three faults strike, every rule is named, and no euro is lost", () => {
  const rounds = Math.max(...ids.map((id) => rightAnswersTo(id).length));
  test.each([...Array(rounds).keys()])("answer %d of each exercise", (round) =>
    expectWholeStory((paths) => paths[round % paths.length]!),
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
