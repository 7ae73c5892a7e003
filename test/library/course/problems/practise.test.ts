/** Marking an answer, and a round as text. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { figure } from "../../../../lib/draw/figure";
import { fragmentOf, problemIn } from "../../../../lib/course/problems/link";
import { roundDrawing } from "../../../../lib/course/problems/practise";
import {
  answerText,
  kindOf,
  mark,
  problemAfter,
  problemLike,
  readProblem,
  roundLengthOf,
  roundOf,
} from "../../../../lib/course/problems/problem";

const id = "15-raft-log/next-leader";
const logs = { A: [1, 1, 2, 2, 2, 4], B: [1, 1, 2, 2, 2], C: [1, 1, 2], D: [1, 1, 3], E: [1] };
const problem = { kind: id, given: { logs, down: ["E"] } };

test("a wrong answer gets the right one, its errors, and the hint of the only rule that gives it", () => {
  expect(mark(problem, ["B", "A"])).toMatchObject({
    isRight: false,
    errors: ["D", "B"],
    claim: "A and D can win. B cannot win.",
    hint: expect.stringContaining("Did you compare lengths?"),
  });
  expect(mark(problem, ["C"]).hint).toBeUndefined();
  expect(mark(problem, ["D", "A"])).toMatchObject({ isRight: true, hint: undefined });
});

test("in the library's Raft, exactly the servers of the right answer win their elections", () => {
  const kind = kindOf(id);
  for (const each of [problem, ...roundOf(kind, 1)]) {
    const wins = (name: string) =>
      (figure.moment(kind.explain(each.given, name).run!(), "end").states[name] as { role: string }).role === "leader";
    const servers = kind.choices(each.given).slice(0, -1);
    expect(servers.filter(wins)).toEqual(servers.filter((name) => kind.holds(each.given, name)));
  }
});

test("as text, a round shows one problem at a time, marks the answers in the cell, and ends", () => {
  const right = roundOf(kindOf(id), 1).map((each) => mark(each, []).right);
  expect(String(roundDrawing(id, {}))).toMatch(/^Work it out, 1 of 4\. Who can become the next leader\?[^]*\nindex /);
  expect(String(roundDrawing(id, { answers: [right[0]!, []] }))).toMatch(/^1\. Right[^]*2\. Not quite[^]*3 of 4\./);
  expect(String(roundDrawing(id, { answers: right }))).toMatch(/You solved 4 of 4\. .*round: 2/);
  expect(String(roundDrawing(id, { round: 2 }))).not.toBe(String(roundDrawing(id, {})));
});

test("a still page has the first problem's answer in a fold, and plain text does not give it away", () => {
  const { claim } = mark(roundOf(kindOf(id), 1)[0]!, []);
  const drawing = roundDrawing(id, {});
  expect(drawing.toMimeBundle()["text/html"]).toContain(`<details><summary>Show the answer</summary><p>${claim}</p>`);
  expect(String(drawing)).not.toContain(claim);
});

test("an unknown kind, option or choice is refused with what is allowed", () => {
  expect(() => roundDrawing("15-raft-log/leader", {})).toThrow(id);
  expect(() => roundDrawing(id, { seed: 1 } as never)).toThrow("seed");
  expect(() => roundDrawing(id, { answers: [["Z"]] })).toThrow('answers[0][0] is "Z"; it must be one of');
  expect(() => roundDrawing(id, { answers: ["A"] as never })).toThrow("answers[0]");
  expect(() => readProblem({ kind: id })).toThrow(RangeError);
});

test("a link holds the problem itself, and one that is cut, changed or too long is refused without quoting it", () => {
  expect(problemIn(fragmentOf(problem))).toEqual(problem);
  expect(() => problemIn(fragmentOf(problem).slice(0, -5))).toThrow("incomplete or damaged");
  expect(() => problemIn(fragmentOf({ ...problem, kind: "call me" }))).toThrow(/^it holds no problem[a-z ]+ask$/);
  expect(() => problemIn(fragmentOf(problem).replace("-1-", "-2-"))).toThrow("does not know its format");
  expect(() => problemIn(`problem-1-${"A".repeat(9000)}`)).toThrow("more than 8000");
});

test("a problem like a missed one is new, and exposes the same misconception", () => {
  const [kind, next] = [kindOf(id), problemLike(problem, ["A", "B"], "today")];
  const byLength = kind
    .choices(next.given)
    .filter((name) => kind.mistakes["the longer log wins"]!.holds(next.given, name));
  expect(next).not.toEqual(problem);
  expect(mark(next, byLength).hint).toContain("Did you compare lengths?");
});

test("“none of these” is marked like any other choice, and an empty list in the cell means it", () => {
  const stuck = readProblem({ kind: id, given: { logs, down: ["C", "D", "E"] } });
  expect(mark(stuck, ["none of these"])).toMatchObject({ isRight: true, claim: "No server can win." });
  expect(mark(stuck, ["A", "none of these"]).isRight).toBe(false);
  expect(mark(problem, ["none of these"])).toMatchObject({ isRight: false, claim: "A and D can win." });
  expect(String(roundDrawing("21-isolation/serial-orders", { answers: [[], [], [], []] }))).toContain("solved 1 of 4");
});

test("a round of retries begins with one payment", () => {
  for (let round = 1; round <= 10; round++)
    expect(String(roundDrawing("05-two-generals/retries", { round }))).toContain("makes one payment");
});

test("links of release 0.2.0 keep their questions and answers, and its rounds their lengths", () => {
  const released = JSON.parse(readFileSync(new URL("released-links.json", import.meta.url), "utf8"));
  for (const { link, ...expected } of released) {
    const opened = problemIn(link);
    const kind = kindOf(opened.kind);
    expect({ title: kind.ask(opened.given).title, right: mark(opened, []).right, length: roundLengthOf(kind) }).toEqual(
      expected,
    );
  }
});

test("answers that were written as mine for release 0.2.0 are still right", () => {
  const released = JSON.parse(readFileSync(new URL("released-answers.json", import.meta.url), "utf8"));
  expect(released).toHaveLength(24);
  for (const { kind, round, mine } of released)
    expect(String(roundDrawing(kind, { round, mine })), kind).toContain(`solved ${mine.length} of ${mine.length}.`);
});

test("a round goes on under the option that it began with, and takes only one of the two", () => {
  expect(String(roundDrawing(id, {}))).toContain("as in { answers: [[");
  expect(String(roundDrawing(id, { mine: [[]] }))).toMatch(/Add them to mine[^]*use answers instead/);
  expect(() => roundDrawing(id, { mine: [], answers: [] })).toThrow("left out if answers is given");
  const newer = "10-cap/who-answers";
  const mine = roundOf(kindOf(newer), 1).map((each) => mark(each, []).right);
  expect(String(roundDrawing(newer, { mine }))).toContain("solved 4 of 4");
});

test("a problem cannot take down a replica that it does not have", () => {
  const given = { n: 3, cut: 1, down: ["F"], r: 1, w: 1 };
  expect(() => readProblem({ kind: "10-cap/who-answers", given })).toThrow("given.down");
});

test("a round that was begun in another order goes on without asking a problem twice", () => {
  const round = roundOf(kindOf(id), 1);
  const answered = round.slice(2);
  while (answered.length < round.length) answered.push(problemAfter(kindOf(id), answered.length, answered));
  expect(answered.slice(2)).toEqual(round.slice(0, 2));
});

test("after a round comes the next, from its first problem", () => {
  const both = [1, 2].flatMap((round) => roundOf(kindOf(id), round));
  for (const count of [3, 4, 6]) expect(problemAfter(kindOf(id), count, both.slice(0, count))).toEqual(both[count]);
});

test("as text, only the latest answer is explained, and each is handed to the kernel with its place", async () => {
  const round = roundOf(kindOf(id), 3);
  const { given } = round[2]!;
  const mistaken = Object.values(kindOf(id).mistakes)
    .map((mistake) =>
      kindOf(id)
        .choices(given)
        .filter((choice) => mistake.holds(given, choice)),
    )
    .find((answer) => mark(round[2]!, answer).hint)!;
  const answers = [["D", "E"], mark(round[1]!, []).right, mistaken];
  const drawing = roundDrawing(id, { round: 3, answers });
  await expect(`${drawing}\n`).toMatchFileSnapshot("snapshots/marked-round.txt");
  expect(drawing.toMimeBundle()["application/vnd.distlab.answers+json"]).toEqual(
    answers.map((answer, at) => ({ id, given: round[at]!.given, answer, isRight: at === 1, place: 8 + at })),
  );
});

test("only a call without answers and round becomes a card", () => {
  const cards = [{}, { round: 1 }, { answers: [] }, { mine: [] }].map(
    (options) => roundDrawing(id, options).toMimeBundle()["application/vnd.distlab.problem+json"],
  );
  const { title, setting } = kindOf(id).ask(roundOf(kindOf(id), 1)[0]!.given);
  expect(cards).toEqual([{ id, title, setting }, undefined, undefined, undefined]);
});

test("an answer may be a number, and is quoted if it is a sentence", () => {
  const reads = "11-quorums/read-result";
  const answer = mark(roundOf(kindOf(reads), 1)[0]!, []).right.map(Number);
  expect(String(roundDrawing(reads, { answers: [answer] }))).toMatch(/^1\. Right\./);
  expect(answerText(["A → B", "P1 is in doubt", "copy 2"])).toBe("A → B, “P1 is in doubt” and copy 2");
});
