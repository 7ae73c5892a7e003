/** The incidents of "On call": the first case of each complaint, rounds, what links keep, and answers in a cell. */
import { describe, expect, test } from "vitest";
import { complaints, slowShop, vanishedChange } from "../../../../lib/course/problems/incidents/incident-kinds";
import { fragmentOf, problemIn } from "../../../../lib/course/problems/link";
import { roundDrawing } from "../../../../lib/course/problems/practise";
import { mark, problemLike, roundOf } from "../../../../lib/course/problems/problem";
import { casesOf, open, testCases } from "./incident-cases";

testCases((_, number) => number === 1);

test.each(complaints)(
  "$title: two rounds have every cause, and any cause can come at any place of a sheet, or in the review",
  (complaint) => {
    const all = new Set(Object.values(complaint.causes));
    const causesIn = (problems: ReturnType<typeof roundOf>) =>
      new Set(problems.flatMap((problem) => mark(problem, []).right));
    const seeds = Array.from({ length: 80 }, (_, seed) => `seed ${seed}`);
    expect(causesIn([...roundOf(complaint, 1), ...roundOf(complaint, 2)])).toEqual(all);
    for (let place = 0; place < complaint.roundLength; place++)
      expect(causesIn(seeds.map((seed) => roundOf(complaint, seed)[place]!))).toEqual(all);
    expect(causesIn(seeds.map((seed) => problemLike(casesOf(complaint)[0]!.problem, [], seed)))).toEqual(all);
  },
);

test.each(complaints)("$title: asking for another case goes through all cases", ({ id, cases }) => {
  const asked = [problemLike({ kind: id, given: { case: 1 } }, [], "link")];
  while (asked.length < cases.length) asked.push(problemLike(asked.at(-1)!, [], "link"));
  expect(new Set(asked.map(fragmentOf)).size).toBe(cases.length);
});

test("a link keeps its complaint, its cause and its choices", () => {
  // Readers have these links. The list may grow, but nothing in it may change.
  const pinned: Record<string, Record<string, number[]>> = {
    "on-call/slow-shop": {
      "The databases were slow for a moment": [3, 13, 23],
      "The cache lost its contents": [7, 9, 19],
      "The release does more work per page": [1, 12, 24],
      "One product is in great demand": [6, 18, 26],
      "One database has become slow": [4, 15, 21],
      "One web server has become slow": [10, 17, 27],
      "One web server fails instantly": [2, 16, 22],
      "Traffic has risen, and stays high": [8, 14, 25],
      "Traffic rose, and is already falling": [5, 11, 20],
    },
    "on-call/vanished-change": {
      "It was lost in the failover": [2, 7, 11, 14],
      "It lost to an earlier write’s timestamp": [5, 6, 12, 16],
      "A former lease holder overwrote it": [1, 4, 10, 13],
      "It is safe, but the page was out of date": [3, 8, 9, 15],
    },
    "on-call/hanging-transfers": {
      "Too few servers are running": [4, 5, 9, 12],
      "Elections time out before the votes arrive": [2, 6, 7, 11],
      "An unfinished transaction holds a lock": [1, 3, 8, 10],
    },
    "on-call/charged-twice": {
      "The phone retried with a different key": [2, 9, 13, 19],
      "The key was deleted before the last retry": [6, 7, 15, 18],
      "A retry ran while an attempt was in progress": [4, 10, 11, 20],
      "A server crashed before it stored the key": [1, 8, 12, 17],
      "A cancellation arrived before its charge": [3, 5, 14, 16],
    },
  };
  for (const [kind, casesByChoice] of Object.entries(pinned))
    for (const [choice, numbers] of Object.entries(casesByChoice))
      for (const number of numbers) {
        const link = `problem-1-${Buffer.from(`{"kind":"${kind}","given":{"case":${number}}}`).toString("base64url")}`;
        expect(fragmentOf(problemIn(link))).toBe(link);
        expect(mark(problemIn(link), [choice]).isRight).toBe(true);
        expect(complaints.find(({ id }) => id === kind)!.choices({ case: number })).toEqual(Object.keys(casesByChoice));
      }
  expect(Object.values(pinned).flatMap(Object.values).flat()).toHaveLength(complaints.flatMap(casesOf).length);
});

describe("in a cell", () => {
  const { id } = vanishedChange;
  const saved = "application/vnd.distlab.answers+json";

  test("the marking and the term come only after the action, and then the next case", () => {
    expect(String(roundDrawing(id, {}))).toMatch(/Case 1 of 5[^]*lease 2 expired[^]*1\. It was lost in the failover/);
    const diagnosed = roundDrawing(id, { answers: [[1]] });
    expect(String(diagnosed)).toContain("1. Double the lease");
    expect(String(diagnosed)).not.toMatch(/Not quite|Fencing|look here/);
    expect(diagnosed.toMimeBundle()[saved]).toMatchObject([
      { given: { case: 1 }, answer: ["It was lost in the failover"], isRight: false },
    ]);
    expect(String(roundDrawing(id, { answers: [[1]], actions: [["Reject writes under an older lease"]] }))).toMatch(
      /^Not quite[^]*older lease: fixed[^]*Why: [^]*look here[^]*Why not “It was lost[^]*Fencing token[^]*Case 2 of 5/,
    );
  });

  test("a debrief without a fix folds what would give it away", () => {
    const drawing = roundDrawing(id, { case: 1, answers: [[1]], actions: [["Double the lease"]] });
    expect(String(drawing)).not.toMatch(/Fencing|older lease/);
    expect(drawing.toMimeBundle()["text/html"]).toMatch(/<summary>Show what fixes it[^]*Fencing[^]*older lease: fixed/);
  });

  test("the shop is shown again between the actions, and a single case is not saved", () => {
    const drawing = roundDrawing(slowShop.id, { case: 2, answers: [[1]], actions: [[2]] });
    expect(String(drawing)).toMatch(/ (?:at|to) 79 s[^]*What do you do next/);
    expect(drawing.toMimeBundle()).not.toHaveProperty([saved]);
  });

  test.each([
    [{ case: 17 }, /case is 17; .* from 1 to 16/],
    [{ answers: [["gremlins"]] }, /answers\[0\]\[0\] is "gremlins"; .*1 \("It was lost/],
    [{ answers: [[1, 2]] }, /answers\[0\]/],
    [{ answers: [[1]], actions: [[7]] }, /actions\[0\]\[0\] is 7; .*1 \("Double the lease/],
    [{ answers: [[1]], actions: [[1, 2]] }, /actions\[0\]/],
    [{ actions: [[1]] }, /for each diagnosis/],
  ])("%j is refused", (options, message) => expect(() => roundDrawing(id, options)).toThrow(message));

  test("an unknown complaint, action or linked case is refused", () => {
    expect(() => roundDrawing("on-call/fire", {})).toThrow(id);
    expect(() => roundDrawing("15-raft-log/next-leader", { case: 1 })).toThrow("not an incident");
    expect(() => open(vanishedChange, 1).act(["Panic"])).toThrow(/"Panic".*Double the lease/);
    expect(() => problemIn(fragmentOf({ kind: id, given: { case: 99 } }))).toThrow("no problem that this version");
  });
});
