/** Alias analysis of expressions without types: whether a value is primitive, and which objects it may refer to. */
import type { SyntaxNode } from "@lezer/common";
import { constantMakers, partResults, plainResults, readingMethods } from "./methods";
import type { Holds, Name } from "./scope";
import type { Depth } from "./statement";
import { childrenOf } from "./tree";

const plainNodes = new Set(["Number", "String", "TemplateString", "BooleanLiteral", "UnaryExpression", "null"]);
const wrappers = new Set(["ParenthesizedExpression", "AwaitExpression", "PostfixExpression", "SequenceExpression"]);
const collections = new Set(["ArrayExpression", "ObjectExpression", "Property", "NewExpression", "ArgList"]);
const nothing: Holds = new Map();

/** The union of several expressions' aliases. */
export function joined(all: Iterable<Holds>): Holds {
  const result = new Map<Name, Depth>();
  for (const one of all) {
    for (const [name, depth] of one) result.set(name, Math.min(depth, result.get(name) ?? 2) as Depth);
  }
  return result;
}

export function within(holds: Holds): Holds {
  return new Map([...holds.keys()].map((name) => [name, 2]));
}

export class Expressions {
  constructor(
    readonly text: string,
    /** The declaration that a name belongs to. */
    readonly find: (node: SyntaxNode) => Name,
  ) {}

  textOf(node: SyntaxNode | null | undefined): string {
    return node === null || node === undefined ? "" : this.text.slice(node.from, node.to);
  }

  /** The name of the method that is called, "" where it is computed; null for a function. */
  methodOf(callee: SyntaxNode | null): string | null {
    if (callee?.name !== "MemberExpression") return null;
    return callee.lastChild?.name === "PropertyName" ? this.textOf(callee.lastChild) : "";
  }

  /** Whether the value is certainly immutable, such as a number or a string. */
  isPlain(node: SyntaxNode | null | undefined): boolean {
    if (node === null || node === undefined) return false;
    if (plainNodes.has(node.name)) return true;
    const parts = childrenOf(node);
    switch (node.name) {
      case "AwaitExpression":
      case "ParenthesizedExpression":
        return this.isPlain(parts[1]);
      case "ConditionalExpression":
        return this.isPlain(parts[2]) && this.isPlain(parts[4]);
      case "MemberExpression":
        return ["length", "size"].includes(this.textOf(parts.at(-1)));
      case "CallExpression":
        return plainResults.has(this.methodOf(parts[0]!) ?? "") || constantMakers.has(this.textOf(parts[0]));
      case "BinaryExpression":
        if (["as", "satisfies"].includes(parts[1]!.name)) return this.isPlain(parts[0]);
        return parts[1]!.name !== "LogicOp" || (this.isPlain(parts[0]) && this.isPlain(parts[2]));
      default:
        return false;
    }
  }

  /** The names whose objects the value may alias (depth 1) or contain (depth 2). */
  holdsOf(node: SyntaxNode | null | undefined): Holds {
    if (node === null || node === undefined || this.isPlain(node)) return nothing;
    if (node.name === "VariableName") return new Map([[this.find(node), 1]]);
    if (node.name === "MemberExpression") return this.holdsOf(node.firstChild);
    if (node.name === "CallExpression") return this.#holdsOfCall(node);
    const parts = childrenOf(node);
    if (node.name === "BinaryExpression" || node.name === "ConditionalExpression") parts.shift();
    if (node.name === "BinaryExpression") parts.push(node.firstChild!);
    const isCollection = collections.has(node.name);
    if (node.name === "Property" && parts.length === 1) return new Map([[this.find(parts[0]!), 2]]);
    if (!isCollection && !wrappers.has(node.name) && !/^(?:Binary|Conditional)Expression$/.test(node.name))
      return nothing;
    const all = joined(parts.map((part) => this.holdsOf(part)));
    return isCollection ? within(all) : all;
  }

  #holdsOfCall(node: SyntaxNode): Holds {
    const method = this.methodOf(node.firstChild);
    const given = within(this.holdsOf(node.getChild("ArgList")));
    if (method === null) return given;
    const receiver = this.holdsOf(node.firstChild!.firstChild);
    if (partResults.has(method)) return receiver;
    return readingMethods.has(method) ? within(receiver) : joined([receiver, given]);
  }
}
