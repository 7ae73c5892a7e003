/** Marking an answer, and a round as text. */
import { expect, test } from "vitest";
import { figure } from "../../../lib/draw/figure";
import { fragmentOf, problemIn } from "../../../lib/problems/link";
import { roundDrawing } from "../../../lib/problems/practise";
import { kindOf, mark, problemLike, readProblem, roundOf } from "../../../lib/problems/problem";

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
    expect(kind.choices(each.given).filter(wins)).toEqual(mark(each, []).right);
  }
});

test("as text, a round shows one problem at a time, marks the answers in the cell, and ends", () => {
  const right = roundOf(kindOf(id), 1).map((each) => mark(each, []).right);
  expect(String(roundDrawing(id, {}))).toMatch(/^Work it out, 1 of 4\. Who can become the next leader\?[^]*\nindex /);
  expect(String(roundDrawing(id, { mine: [right[0]!, []] }))).toMatch(/^1\. Right[^]*2\. Not quite[^]*3 of 4\./);
  expect(String(roundDrawing(id, { mine: right }))).toMatch(/You solved 4 of 4\. .*round: 2/);
  expect(String(roundDrawing(id, { round: 2 }))).not.toBe(String(roundDrawing(id, {})));
});

test("an unknown kind, option or choice is refused with what is allowed", () => {
  expect(() => roundDrawing("15-raft-log/leader", {})).toThrow(id);
  expect(() => roundDrawing(id, { seed: 1 } as never)).toThrow("seed");
  expect(() => roundDrawing(id, { mine: [["Z"]] })).toThrow('mine[0][0] is "Z"; it must be one of');
  expect(() => roundDrawing(id, { mine: ["A"] as never })).toThrow("mine[0]");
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
