/** Puts slips into an exercise's solution by program, and tests that the report opens with the line of each that throws. */
import { readFileSync } from "node:fs";
import { SourceMap } from "node:module";
import { runInNewContext } from "node:vm";
import * as library from "distlab";
import ts from "typescript";
import { expect, test } from "vitest";
import { unwrittenFunctions } from "../../../lib/course/grading/debug/source-mistakes";
import { grading, root } from "./both-ways";

export const read = (id: string, file: "stub" | "solution"): string =>
  readFileSync(grading.exerciseFiles(root, id)[file], "utf8");

export function nodesOf(text: string): readonly ts.Node[] {
  const nodes: ts.Node[] = [ts.createSourceFile("answer.ts", text, ts.ScriptTarget.ES2022, true)];
  for (const node of nodes) ts.forEachChild(node, (child) => void nodes.push(child));
  return nodes.toSorted((one, other) => one.pos - other.pos);
}

const lineOf = (node: ts.Node): number => node.getSourceFile().getLineAndCharacterOfPosition(node.getStart()).line + 1;
const replaced = (node: ts.Node, text: string): string =>
  node.getSourceFile().text.slice(0, node.getStart()) + text + node.getSourceFile().text.slice(node.end);

/** A read of `undefined` with its line; a misspelt field and a lost `return`, which may throw elsewhere. */
function slipsIn(solution: string): readonly { readonly source: string; readonly line?: number }[] {
  const nodes = nodesOf(solution).filter((node) => ts.findAncestor(node.parent, ts.isFunctionLike));
  const statement = nodes.findLast(
    (node) => ts.isBlock(node.parent) && ts.isFunctionLike(node.parent.parent) && node.parent.statements[0] === node,
  );
  const field = nodes
    .filter(ts.isPropertyAccessExpression)
    .find(({ parent }) => ts.isPropertyAccessExpression(parent) || ts.isCallExpression(parent));
  const exit = nodes.filter(ts.isReturnStatement).find(({ expression }) => expression);
  return [
    statement ? { source: replaced(statement, `[][0].first; ${statement.getText()}`), line: lineOf(statement) } : [],
    field ? { source: replaced(field.name, `${field.name.text}z`) } : [],
    exit ? { source: replaced(exit, `(${exit.expression!.getText()});`) } : [],
  ].flat();
}

/** The lines of the statement in which V8 sees the written case throw, without any of the grader's bookkeeping. */
function thrownLines(source: string, caseCode: string): readonly [first: number, own: number] {
  const compilerOptions = { module: ts.ModuleKind.CommonJS, target: ts.ScriptTarget.ES2022, sourceMap: true };
  const { outputText, sourceMapText } = ts.transpileModule(source, { compilerOptions });
  const answer = {};
  runInNewContext(outputText, { exports: answer, require: () => library, structuredClone }, "slipped.js");
  try {
    runInNewContext(ts.transpile(caseCode, compilerOptions), { answer, grading, console: { log() {} } });
  } catch (error) {
    const [, line, column] = /slipped\.js:(\d+):(\d+)/.exec((error as Error).stack!) ?? expect.fail(String(error));
    const entry = new SourceMap(JSON.parse(sourceMapText!)).findEntry(Number(line) - 1, Number(column) - 1);
    const own = (entry as { originalLine: number }).originalLine + 1;
    const around = nodesOf(source).filter(
      (node) => ts.isStatement(node) && lineOf(node) <= own && lineOf(node.getLastToken()!) >= own,
    );
    return [lineOf(around.at(-1)!), own];
  }
  throw new Error("the written case does not throw");
}

export const gateExercise = "13-paxos/proposer";

export function testSlips(id: string): void {
  test("a slip that throws opens the report, at its line", async () => {
    for (const { source, line } of slipsIn(read(id, "solution"))) {
      const result = await grading.checkFile({ root, id, source, types: false });
      if (line === undefined && !result.checks.some(({ message }) => / threw \w*Error/.test(message))) continue;
      const opening = grading.explainResult(result).split("\n").slice(1, 3).join("");
      const shown = Number(/^(?:Your code throws an error| {2}! .*loaded) \([\w-]+\.ts:(\d+)/.exec(opening)?.[1]);
      expect([shown > 0, result.harm], opening).toEqual([true, undefined]);
      if (line !== undefined) expect(shown).toBe(line);
      else if (
        result.caseCode !== undefined &&
        !/^(?:try|\/\/ The check)/.test(result.caseCode) &&
        result.slip!.message.includes(" threw ")
      ) {
        const [first, own] = thrownLines(source, result.caseCode);
        expect(shown >= first && shown <= own, `${opening}, but V8 says ${own}`).toBe(true);
      }
    }
  });

  test("a function that is left as the stub opens the report", async () => {
    const [stub, solution] = [read(id, "stub"), read(id, "solution")];
    expect(unwrittenFunctions(solution, stub)).toEqual([]);
    const { exports } = grading.loadExercise(root, id);
    const declarationIn = (text: string, name: string): ts.Node | undefined =>
      nodesOf(text).find((node) => node.parent && new RegExp(String.raw`^export \w+ ${name}\b`).test(node.getText()));
    const placeholder = /^\s+(?:void [[\w]|throw new Error\("not written)/m;
    const name = exports.findLast((one) => placeholder.test(declarationIn(stub, one)?.getText() ?? ""));
    // A stub may also be a whole program with a mistake.
    if (name === undefined)
      return expect(unwrittenFunctions(stub, stub).map((one) => exports.includes(one.name))).not.toContain(true);
    const mixed =
      exports.length === 1 ? stub : replaced(declarationIn(solution, name)!, declarationIn(stub, name)!.getText());
    const { slip, harm } = await grading.checkFile({ root, id, source: `${mixed}\nconst begun = 1;`, types: false });
    expect(harm).toBeUndefined();
    // The stub's function may need a helper that the solution lacks.
    if (slip?.kind === "error") expect(slip.message).toMatch(/is not defined/);
    else expect(mixed.split("\n")[slip!.line! - 1]).toMatch(placeholder);
  });
}
