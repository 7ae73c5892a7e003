/**
 * Instruments code with coverage counters: a call of the global `__ran` before each statement of a function, and one
 * for the outcome of each condition. They do nothing while `__ran` is undefined. No line moves, and `withoutCounters`
 * takes them out again.
 */
import type ts from "@tslab/typescript-for-tslab";
import { marked } from "./marks";
import type { CodeFile, Rule, Site } from "./model";

type TypeScript = typeof ts;

/** A site in a syntax tree. `wrap` says what the counter needs around the node. */
interface Place {
  readonly site: Site;
  readonly node: ts.Node;
  readonly wrap: "nothing" | "braces" | "comma" | "outcome";
}

/** Code with counters, and what their numbers stand for. */
export interface Counted {
  readonly file: CodeFile;
  readonly code: string;
}

/** JavaScript that a compiler made of a text. */
export interface Compiled {
  readonly code: string;
  /** Maps a position in the JavaScript to the source. Lines and columns count from 1. */
  source(position: Position): Position | undefined;
}

interface Position {
  readonly line: number;
  readonly column: number;
}

/**
 * A statement calls `__ran(file, site)`, and a condition `__ran(file, site, 0 or 1)`.
 * @param fileAs the expression that stands for `file` in these calls
 * @param compiled gets the counters in place of the text itself
 */
export function withCounters(
  typescript: TypeScript,
  { name, text }: Pick<CodeFile, "name" | "text">,
  fileAs: string,
  compiled?: Compiled,
): Counted {
  const written = new Places(typescript, text, "written.ts");
  const file = { name, text, rules: written.rules, sites: written.found.map(({ site }) => site) };
  if (!compiled) return { file, code: inserted(text, [...written.found.entries()], fileAs) };
  const emitted = new Places(typescript, compiled.code, "emitted.js");
  const numbers = new Map<string, number[]>();
  const keyOf = ({ site }: Place, { line, column }: Position): string => `${site.kind} ${line} ${column}`;
  for (const [number, place] of written.found.entries()) {
    const key = keyOf(place, written.positionOf(place));
    numbers.set(key, [...(numbers.get(key) ?? []), number]);
  }
  // Code that the compiler generated has no source position, and gets no counter.
  const known = emitted.found.flatMap((place) => {
    const position = compiled.source(emitted.positionOf(place));
    const number = position && numbers.get(keyOf(place, position))?.shift();
    return number === undefined ? [] : [[number, place] as const];
  });
  return { file, code: inserted(compiled.code, known, fileAs) };
}

function inserted(text: string, places: readonly (readonly [number, Place])[], fileAs: string): string {
  const edits = places.flatMap(([number, { node, wrap }], order) => {
    const count = (outcome = ""): string => `__ran?.(${fileAs},${number}${outcome})`;
    const [before, after] = {
      nothing: [`${count()};`, ""],
      braces: [`{${count()};`, "}"],
      comma: [`(${count()},`, ")"],
      outcome: ["((", `)?(${count(",1")},true):(${count(",0")},false))`],
    }[wrap];
    // At the same offset, closing text comes first (innermost first), then opening text (outermost first).
    return [
      { at: node.getStart(), order: order + 1, added: before! },
      { at: node.end, order: -order - 1, added: after! },
    ];
  });
  let [result, done] = ["", 0];
  for (const { at, added } of edits.toSorted((one, other) => one.at - other.at || one.order - other.order)) {
    result += text.slice(done, at) + (added && marked(added));
    done = at;
  }
  return result + text.slice(done);
}

/** The rules and sites of a text. */
class Places {
  readonly rules: Rule[] = [];
  readonly found: Place[] = [];
  private readonly tree: ts.SourceFile;
  /** The conditions that the traversal has yet to visit, with their kinds. */
  private readonly conditions = new Map<ts.Node, Site["kind"]>();

  constructor(
    private readonly ts: TypeScript,
    text: string,
    fileName: string,
  ) {
    this.tree = ts.createSourceFile(fileName, text, ts.ScriptTarget.Latest, true);
    this.visit(this.tree, -1);
  }

  positionOf({ node }: Place): Position {
    // A compiler drops the brackets around `(value as Type)`.
    const start = node.getStart() + /^[(\s]*/.exec(node.getText())![0].length;
    const { line, character } = this.tree.getLineAndCharacterOfPosition(start);
    return { line: line + 1, column: character + 1 };
  }

  private visit(node: ts.Node, rule: number): void {
    if (rule >= 0) this.note(node, rule);
    const inner = this.beginsRule(node, rule) ? this.rules.push(this.ruleOf(node)) - 1 : rule;
    this.ts.forEachChild(node, (child) => this.visit(child, inner));
  }

  private note(node: ts.Node, rule: number): void {
    const { ts } = this;
    const add = (kind: Site["kind"], wrap: Place["wrap"], end: number, guard?: string): void => {
      const site = { kind, rule, start: node.getStart(), end, ...(guard === undefined ? {} : { guard }) };
      this.found.push({ site, node, wrap });
    };
    const wrap = this.wrapOf(node);
    if (wrap) add("statement", wrap, this.endOfHead(node));
    if (ts.isIfStatement(node)) this.expect(node.expression, "if", true);
    else if (ts.isConditionalExpression(node)) this.expect(node.condition, "test", true);
    else if (this.isChain(node) && this.guardOf(node.parent) === undefined) this.expect(node, "test", false);
    const guard = this.guardOf(node);
    const kind = this.conditions.get(node) ?? (guard === undefined ? undefined : "test");
    if (kind) add(kind, "outcome", node.end, guard);
  }

  /** @param isTested whether only the condition's truthiness is used. Otherwise, only boolean parts get counters. */
  private expect(condition: ts.Expression, kind: Site["kind"], isTested: boolean): void {
    const { ts } = this;
    const node = this.bare(condition);
    const isNot = ts.isPrefixUnaryExpression(node) && node.operator === ts.SyntaxKind.ExclamationToken;
    if (this.isChain(node)) for (const part of [node.left, node.right]) this.expect(part, kind, isTested);
    else if (isNot && (this.isChain(this.bare(node.operand)) || this.guardOf(node.operand) !== undefined))
      this.expect(node.operand, kind, true);
    else if (!this.conditions.has(node) && (isTested || isNot || this.isComparison(node)))
      this.conditions.set(node, kind);
  }

  private bare(node: ts.Expression): ts.Expression {
    return this.ts.isParenthesizedExpression(node) ? this.bare(node.expression) : node;
  }

  private isChain(node: ts.Node): node is ts.BinaryExpression {
    return this.ts.isBinaryExpression(node) && /^(?:&&|\|\|)$/.test(node.operatorToken.getText());
  }

  private isComparison(node: ts.Node): boolean {
    return this.ts.isBinaryExpression(node) && /^(?:[=!]==?|[<>]=?|in|instanceof)$/.test(node.operatorToken.getText());
  }

  private guardOf(node: ts.Node): string | undefined {
    if (!this.ts.isCallExpression(node) || !/(?:^|\.)out\.guard$/.test(node.expression.getText())) return undefined;
    const [name] = node.arguments;
    return name && this.ts.isStringLiteralLike(name) ? name.text : undefined;
  }

  /** Undefined where the node is not counted as a statement. */
  private wrapOf(node: ts.Node): Place["wrap"] | undefined {
    const { ts } = this;
    const { parent } = node;
    const { SyntaxKind: kinds } = ts;
    if (ts.isConditionalExpression(parent) && (parent.whenTrue === node || parent.whenFalse === node)) return "comma";
    if (ts.isArrowFunction(parent) && parent.body === node)
      return ts.isBlock(node) || ts.isArrowFunction(node) ? undefined : "comma";
    if (node.kind < kinds.FirstStatement || node.kind > kinds.LastStatement || ts.isLabeledStatement(parent))
      return undefined;
    // These must stay first in their function.
    if (ts.isExpressionStatement(node) && /^(?:["']use \w+["']|super\()/.test(node.getText())) return undefined;
    return ts.isBlock(parent) || ts.isCaseOrDefaultClause(parent) ? "nothing" : "braces";
  }

  /** A statement that has statements of its own ends where they begin. */
  private endOfHead(node: ts.Node): number {
    const { ts } = this;
    if (ts.isIfStatement(node)) return node.thenStatement.pos;
    if (ts.isSwitchStatement(node)) return node.caseBlock.pos;
    if (ts.isTryStatement(node)) return node.tryBlock.pos;
    return ts.isIterationStatement(node, false) || ts.isLabeledStatement(node) ? node.statement.pos : node.end;
  }

  private beginsRule(node: ts.Node, within: number): boolean {
    const { ts } = this;
    if (!ts.isFunctionLike(node) || !("body" in node) || node.body === undefined) return false;
    return within < 0 || !ts.isCallExpression(node.parent);
  }

  /** In `const ann = sequential(function* () { … })`, the function is named after the variable. */
  private nameAround({ parent }: ts.Node): string {
    const { ts } = this;
    const made = ts.isCallExpression(parent) ? parent.parent : parent;
    const isNamed = ts.isVariableDeclaration(made) || ts.isPropertyAssignment(made);
    return isNamed ? made.name.getText() : "a function without a name";
  }

  private ruleOf(node: ts.Node): Rule {
    const { ts, tree } = this;
    const { parent } = node;
    const named = ts.isVariableDeclaration(parent) || ts.isPropertyAssignment(parent) ? parent : node;
    const whole = ts.isVariableDeclaration(named) ? named.parent.parent : named;
    const name = ts.isConstructorDeclaration(node)
      ? "constructor"
      : (ts.getNameOfDeclaration(named as ts.Declaration)?.getText() ?? this.nameAround(node));
    const lineAt = (offset: number): number => tree.getLineAndCharacterOfPosition(offset).line + 1;
    const comment = ts.getLeadingCommentRanges(tree.text, whole.pos)?.at(-1);
    const above = comment ? tree.text.slice(comment.pos, comment.end) : "";
    const about = /^\/\*\*([^@]*?)(?:@|\*\/$)/
      .exec(above)?.[1]!
      .replaceAll(/\s*\n\s*\*?\s*/g, " ")
      .trim();
    return { name, from: lineAt(whole.getStart()), to: lineAt(node.end), ...(about ? { about } : {}) };
  }
}
