/** How a chapter is divided for the wall, and which code the room reads. */
import { expect, test } from "vitest";
import type { Cell, Notebook } from "../../../app/notebook/notebook";
import { isIntroducedCode, presentationStepsOf } from "../../../app/page/model/presentation-steps";

const outputs: Cell["outputs"] = [{ kind: "stream", name: "stdout", text: "1" }];
const code = (id: string, source = "1;"): Cell => ({
  id,
  kind: "code",
  source,
  metadata: {},
  outputs,
  executionCount: 1,
});
const text = (id: string, source: string): Cell => ({ ...code(id, source), kind: "markdown", outputs: [] });
const stepsOf = (...cells: readonly Cell[]) => presentationStepsOf({ cells } as Notebook);

test("the title and each section begin a step, and a subsection does not", () => {
  expect(stepsOf(text("a", "# Raft"), code("b"), text("c", "## One vote"), text("d", "### Why"), code("e"))).toEqual([
    { title: "Raft", slug: "", cells: ["a", "b"] },
    { title: "One vote", slug: "one-vote", cells: ["c", "d", "e"] },
  ]);
  expect(stepsOf(code("a"), code("b"))).toEqual([{ title: "", slug: "", cells: ["a", "b"] }]);
});

test.each([
  ["A server votes:\n", "1;", true],
  ["A server votes: once.", "1;", false],
  ["Here are the rules.", "1;", true],
  ["Read the code.", "1;", true],
  ["We encode it.", "1;", false],
  ["Repair it.", "1; // ← here", true],
  ["`vote` decides.", "function other() {}\nasync function vote() {}", true],
  ["`vote(term)` decides.", "const vote: Rule = async (term) => 1;", true],
  ["`voters` decides.", "function vote() {}", false],
  ["`vote` decides.", "const vote = 1;", false],
])("%j introduces %j: %s", (words, source, isIntroduced) => {
  const cell = code("code", source);
  expect(isIntroducedCode(cell, [text("title", "# Raft"), text("text", words), cell, text("later", "So:")])).toBe(
    isIntroduced,
  );
});

test("an introduction reaches past folded code that shows nothing, and code without a result needs none", () => {
  const [cell, folded] = [code("code"), { ...code("helper"), metadata: { distlab: { fold: "A helper" } } }];
  const between = [{ ...folded, outputs: [] }, folded, { ...code("open", "// code"), outputs: [] }];
  expect(between.map((other) => isIntroducedCode(cell, [text("text", "So:"), other, cell]))).toEqual([
    true,
    false,
    false,
  ]);
  expect(isIntroducedCode({ ...cell, outputs: [] }, [cell])).toBe(true);
});
