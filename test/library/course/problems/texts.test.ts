/** What a learner reads in each kind of problem. Check a changed snapshot by working out its problem. */
import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import type { Figure } from "../../../../lib/draw/figure/types";
import type { ProblemKind } from "../../../../lib/course/problems/kind";
import { kinds } from "../../../../lib/course/problems/kinds";
import { mark, readProblem, roundOf } from "../../../../lib/course/problems/problem";
import { claimsOf } from "../../../../lib/course/problems/local-views/what-a-node-knows";
import type { SeatKind } from "../../../../lib/course/problems/local-views/what-a-node-knows";

const nameOf = ({ id }: ProblemKind): string => id.split("/")[1]!;
const drawn = (figure: Figure): string =>
  String(figure)
    .replace(/ {2,}/g, " ")
    .replace(/^(?=.)/gm, "    ");

/** A text without its names and numbers. */
const formOf = (text: string): string =>
  text
    .replace(/\b(?:[A-F]|[a-jxyz]|\d+|Ann|Bob|Cem|Dee|reads?|writes?|reserve|charge|pack|once|twice)\b/g, "#")
    .replace(/#(?:(?:, | and | or | → | )#)+/g, "#");

/** The problems of three rounds, as far as they have a sentence of a new form. */
function transcriptOf(kind: ProblemKind): string {
  const forms = new Set<string>();
  const isNew = (text: string): boolean => !forms.has(formOf(text)) && Boolean(forms.add(formOf(text)));
  const newIn = (text: string): string =>
    text
      .split(/(?<=\.) /)
      .filter(isNew)
      .join(" ");
  const problems = ("scenes" in kind ? [1] : [1, 2, 3]).flatMap((round) => roundOf(kind, round));
  const parts = problems.flatMap((problem) => {
    const { given } = problem;
    const { title, setting, pick, figure } = kind.ask(given);
    const choices = kind.choices(given);
    const reasons = choices.flatMap((choice) => {
      const explanation = kind.explain(given, choice);
      if (newIn(explanation.why) === "") return [];
      const verdict = kind.holds(given, choice) ? "yes" : "no";
      const isDrawn =
        !explanation.why.startsWith("Take ") &&
        isNew(`${verdict} ${"scenes" in kind ? "" : formOf(explanation.why).slice(-8)}`);
      const heading = explanation.title === choice ? choice : `${choice} | ${explanation.title}`;
      return [`${verdict}: ${heading} | ${explanation.why}`, ...(isDrawn ? [drawn(explanation.figure)] : [])];
    });
    const question = newIn(`${setting} Choose ${pick}.`);
    if (reasons.length === 0 && question === "") return [];
    const ticked = choices.slice(0, 2);
    const verdict = `Ticked ${ticked.join("; ")}: ${mark(problem, ticked).claim}`;
    return [`${title} ${question}`.trim(), drawn(figure), verdict, ...reasons, ""];
  });
  return parts.join("\n");
}

test.each(kinds.map((kind) => [nameOf(kind), kind] as const))("%s is asked, judged and explained", (name, kind) =>
  expect(transcriptOf(kind)).toMatchFileSnapshot(`snapshots/${name}.txt`),
);

test("every scene of a seat tells what its node has seen", () => {
  const stories = kinds.flatMap((kind) =>
    Object.entries((kind as Partial<SeatKind>).scenes ?? {}).map(
      ([name, scene]) => `${name}\n${drawn(kind.ask({ scene: name, claims: claimsOf(scene) }).figure)}\n`,
    ),
  );
  return expect(stories.join("")).toMatchFileSnapshot("snapshots/scenes.txt");
});

// Notebooks hold answers without their problems, so this file may only gain lines.
test("rounds keep their problems and their order", () => {
  const lines = kinds.map((kind) => {
    const rounds = JSON.stringify([1, 2, 3, 4, 5].map((round) => roundOf(kind, round)));
    return `${kind.id} ${createHash("sha256").update(rounds).digest("hex").slice(0, 12)}\n`;
  });
  return expect(lines.join("")).toMatchFileSnapshot("snapshots/rounds.txt");
});

const write = { client: "A", isWrite: true, value: 1, from: 1, to: 3 };
const read = { client: "B", isWrite: false, value: null, from: 2, to: 4 };
const payment = { amount: 10, keys: [1, 2], isAnswered: true };
const local = { node: "A", from: null };

test.each<[string, object, string]>([
  ["retries", { payments: [payment, { ...payment, keys: [3] }] }, "same amount"],
  ["retries", { payments: [payment, { ...payment, amount: 20, keys: [2, 3] }] }, "share a key"],
  ["happened-before", { events: [local, local], asked: "c" }, "not among the events"],
  ["lamport-times", { events: [local, { node: "A", from: 0 }] }, "no earlier event of another node"],
  ["who-answers", { n: 3, cut: 1, down: ["A"], r: 1, w: 1 }, "on each side"],
  ["who-answers", { n: 3, cut: 1, down: [], r: 1, w: 4 }, "at most given.n"],
  ["read-result", { calls: [write, write, read] }, "a new value"],
  ["read-result", { calls: [write, read, read] }, "exactly one read"],
  ["read-result", { calls: [write, { ...read, to: 2 }] }, "end after it begins"],
  ["proposed-value", { down: ["A", "A"] }, "twice"],
  ["acceptor-replies", { requests: ["Accept", "Prepare"].map((kind) => ({ kind, ballot: 1 })) }, "after its Accept"],
  ["log-repair", { leader: [1, 2, 3], follower: [1, 3], late: null }, "earlier terms"],
  ["log-repair", { leader: [1, 2], follower: [1], late: 3 }, "given.late"],
  ["next-leader", { down: ["A", "A"] }, "twice"],
  ["possible-logs", { leader: [1, 2], logs: [[1], [3]] }, "above the leader's"],
  ["you-are-the-client", { scene: "timeout", claims: ["once", "late"] }, "claims of the scenario"],
])("a contradictory problem of %s is refused: %j", (name, fields, reason) => {
  const { kind, given } = roundOf(
    kinds.find((one) => nameOf(one) === name)!,
    1,
  )[0]!;
  expect(() => readProblem({ kind, given: { ...Object(given), ...fields } })).toThrow(reason);
});
