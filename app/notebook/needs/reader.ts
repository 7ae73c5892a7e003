/**
 * Reads one statement of a cell: the names of the notebook that it declares, uses and may change.
 *
 * Types are not known here, so an object counts as changed wherever it may be: by a method that is not known to read
 * only, or by a function that gets it and changes its arguments.
 */
import type { SyntaxNode } from "@lezer/common";
import { Expressions, joined, within } from "./expressions";
import { changingFunctions, keepingMethods, languageObjects, readingMethods } from "./methods";
import { Scope, type Holds, type Local, type Name } from "./scope";
import { both, reads, type Declaration, type Depth, type Sources, type Statement, type Use } from "./statement";
import { bindingsOf, childrenOf, namesIn } from "./tree";

const nothing: Holds = new Map();
const functions = /^(?:ArrowFunction|FunctionExpression|FunctionDeclaration|MethodDeclaration)$/;
const named = /^(?:Function|Class|Enum|Namespace|Interface|TypeAlias)Declaration$/;
const scopes =
  /^(?:Class\w+|InterfaceDeclaration|TypeAliasDeclaration|FunctionSignature|MethodType|Block|SwitchBody|ForStatement|CatchClause)$/;
const plainType = /^:\s*(?:number|string|boolean|bigint)$/;

export class StatementReader {
  readonly #declares = new Map<string, Declaration>();
  readonly #now = new Map<string, Use>();
  readonly #later = new Map<string, Use>();
  readonly #holds = new Map<string, Sources>();
  readonly #passesTo = new Set<string>();
  readonly #expressions: Expressions;
  #changesArguments = false;
  #waits = false;
  #scope: Scope | null = null;
  /** The maps in which uses are currently recorded. */
  #sinks: readonly Map<string, Use>[] = [this.#now];
  /** True inside a call expression, where the callee may invoke function arguments immediately. */
  #isHandedOn = false;

  constructor(text: string) {
    this.#expressions = new Expressions(text, (node) => this.#find(node));
  }

  /** @param code a fingerprint of the statement's code */
  read(node: SyntaxNode, code: string): Statement {
    this.#hoist([node]);
    this.#visit(node);
    for (const name of this.#declares.keys()) this.#now.delete(name);
    return {
      code,
      declares: this.#declares,
      now: this.#now,
      later: this.#later,
      holds: this.#holds,
      changesArguments: this.#changesArguments,
      passesTo: this.#passesTo,
      waits: this.#waits,
    };
  }

  #textOf(node: SyntaxNode | null): string {
    return this.#expressions.textOf(node);
  }

  #find(node: SyntaxNode): Name {
    const name = this.#textOf(node);
    return this.#scope?.find(name) ?? name;
  }

  // Recording uses

  #note(name: Name, use: Use, seen: ReadonlySet<Name> = new Set()): void {
    if (typeof name === "string") {
      for (const sink of this.#sinks) sink.set(name, both(sink.get(name), use));
    } else if (!seen.has(name) && (use.changed !== 0 || use.givenTo.size + use.givenToMethodsOf.size > 0)) {
      this.#noteLocal(name, use, new Set([...seen, name]));
    }
  }

  /** Applies a use of a local variable to the objects that it aliases. */
  #noteLocal(local: Local, use: Use, seen: ReadonlySet<Name>): void {
    if (local.isArgument) {
      if (use.changed !== 0 || use.givenToMethodsOf.size > 0) this.#changesArguments = true;
      for (const name of use.givenTo) this.#passesTo.add(name);
    }
    for (const [name, depth] of local.holds) if (use.changed !== 1 || depth === 1) this.#note(name, use, seen);
  }

  #noteAll(holds: Holds, use: Partial<Use>): void {
    for (const [name, depth] of holds) {
      if (use.changed !== 1 || depth === 1) this.#note(name, { ...reads, ...use });
    }
  }

  /** Records a mutation of the object that the expression evaluates to. */
  #change(object: SyntaxNode | null): void {
    const changed: Depth = object?.name === "MemberExpression" ? 2 : 1;
    this.#noteAll(this.#expressions.holdsOf(object), { changed });
  }

  /** Records that `name` may refer to these objects. */
  #keep(name: Name, holds: Holds): void {
    const known = typeof name === "string" ? new Map<Name, Depth>(this.#holds.get(name)) : name.holds;
    const found = typeof name === "string" ? this.#ofNotebook(holds) : holds;
    for (const [held, depth] of found) {
      if (held !== name) known.set(held, Math.min(depth, known.get(held) ?? 2) as Depth);
    }
    if (typeof name === "string" && known.size > 0) this.#holds.set(name, known as Map<string, Depth>);
  }

  /** Replaces local variables with the notebook's names that they may alias. */
  #ofNotebook(holds: Holds, seen: ReadonlySet<Name> = new Set()): Holds {
    return joined(
      [...holds].map(([name, depth]) => {
        if (typeof name === "string") return new Map([[name, depth]]);
        if (seen.has(name)) return nothing;
        const held = this.#ofNotebook(name.holds, new Set([...seen, name]));
        return depth === 1 ? held : within(held);
      }),
    );
  }

  // Declarations

  /** Declares the names of these statements before one of them is read: functions may be used above themselves. */
  #hoist(statements: readonly SyntaxNode[]): void {
    for (const node of statements) {
      if (node.name === "ExportDeclaration" || node.name === "AmbientDeclaration") this.#hoist(childrenOf(node));
      else if (node.name === "VariableDeclaration") this.#hoistVariables(node);
      else if (node.name === "ImportDeclaration") this.#import(node);
      else if (named.test(node.name)) {
        const name = node.getChild("VariableDefinition") ?? node.getChild("TypeDefinition");
        const isPlain = !/^(?:Function|Class|Namespace)/.test(node.name);
        if (name !== null) this.#declare(this.#scope, this.#textOf(name), { importOf: null, isPlain });
      }
    }
  }

  #declare(scope: Scope | null, name: string, declaration: Declaration): void {
    if (scope === null) this.#declares.set(name, declaration);
    else scope.declare(name);
  }

  #hoistVariables(node: SyntaxNode): void {
    const scope = node.firstChild?.name === "var" ? (this.#scope?.ofFunction ?? null) : this.#scope;
    for (const { target, type, value } of bindingsOf(node)) {
      const isPlain = type === null ? this.#expressions.isPlain(value) : plainType.test(this.#textOf(type));
      for (const name of namesIn(target)) this.#declare(scope, this.#textOf(name), { importOf: null, isPlain });
    }
  }

  #import(node: SyntaxNode): void {
    const from = this.#textOf(node.getChild("String"));
    const type = node.getChild("type") === null ? "import" : "import type";
    const declare = (name: SyntaxNode, clause: string, word = type): void =>
      this.#declare(null, this.#textOf(name), { importOf: `${word} ${clause} from ${from};`, isPlain: false });
    const whole = node.getChild("VariableDefinition");
    if (whole !== null) {
      declare(whole, `${node.getChild("Star") === null ? "" : "* as "}${this.#textOf(whole)}`);
    }
    const group = node.getChild("ImportGroup");
    let [original, word] = ["", type];
    for (const child of group === null ? [] : childrenOf(group)) {
      if (child.name === "type") word = "import type";
      if (child.name === "VariableName") original = `${this.#textOf(child)} as `;
      if (child.name !== "VariableDefinition") continue;
      declare(child, `{ ${original}${this.#textOf(child)} }`, word);
      [original, word] = ["", type];
    }
    // Another cell may be this module (`/** @module name */`).
    if (/^["']\./.test(from)) this.#note(from.slice(1, -1), reads);
  }

  // Tree traversal

  #visit(node: SyntaxNode): void {
    const isMethod = node.name === "Property" && node.getChild("ParamList") !== null;
    if (functions.test(node.name) || isMethod) return this.#function(node, null);
    if (scopes.test(node.name)) return this.#inScope(node, () => this.#children(node));
    switch (node.name) {
      case "VariableName":
      case "TypeName":
        return this.#note(this.#find(node), reads);
      case "ImportDeclaration":
        return;
      case "VariableDeclaration":
      case "ForOfSpec":
      case "ForInSpec":
        return this.#variables(node);
      case "AssignmentExpression":
        return this.#assignment(node);
      case "CallExpression":
      case "NewExpression":
        return this.#call(node);
      case "InferredType":
        return void this.#scope?.declare(this.#textOf(node.lastChild));
      case "UnaryExpression":
      case "PostfixExpression":
        this.#unary(node);
        break;
      case "Property":
        if (node.firstChild?.nextSibling === null) this.#note(this.#find(node.firstChild), reads);
        break;
      case "AwaitExpression":
        if ((this.#scope?.ofFunction ?? null) === null) this.#waits = true;
        break;
      case "PropertyDeclaration":
      case "StaticBlock":
        return this.#inSinks(() => this.#children(node));
      case "PropertyType": {
        // `[key in Keys]: …` declares its key.
        let key = node.getChild("BinaryExpression");
        while (key?.name === "BinaryExpression") key = key.firstChild;
        if (key !== null) this.#scope?.declare(this.#textOf(key));
      }
    }
    this.#children(node);
  }

  #children(node: SyntaxNode): void {
    for (const child of childrenOf(node)) this.#visit(child);
  }

  #inScope(node: SyntaxNode, work: () => void, isFunction = false): void {
    const outer = this.#scope;
    this.#scope = new Scope(outer, isFunction);
    for (const name of node.getChild("TypeParamList")?.getChildren("TypeDefinition") ?? []) {
      this.#scope.declare(this.#textOf(name));
    }
    const heads = [node.getChild("ForOfSpec"), node.getChild("ForInSpec"), node.getChild("ParamList")];
    if (node.name === "CatchClause") heads.push(node);
    for (const head of isFunction ? [] : heads) {
      for (const { target } of head === null ? [] : bindingsOf(head)) {
        for (const name of namesIn(target)) this.#scope.declare(this.#textOf(name));
      }
    }
    this.#hoist(childrenOf(node.getChild("ForSpec") ?? node));
    work();
    this.#scope = outer;
  }

  /** Visits deferred code, such as a function body. In a call or a block, its uses also count as immediate. */
  #inSinks(work: () => void): void {
    const outer = { sinks: this.#sinks, isHandedOn: this.#isHandedOn };
    const isOutermost = this.#sinks.length === 1 && this.#sinks[0] === this.#now;
    if (isOutermost) this.#sinks = this.#isHandedOn || this.#scope !== null ? [this.#now, this.#later] : [this.#later];
    work();
    this.#sinks = outer.sinks;
    this.#isHandedOn = outer.isHandedOn;
  }

  /** @param given the objects that the parameters may refer to, if known */
  #function(node: SyntaxNode, given: Holds | null): void {
    const isInFunction = (this.#scope?.ofFunction ?? null) !== null;
    const isArgument = given === null && !isInFunction && !this.#isHandedOn;
    const read = (): void =>
      this.#inScope(
        node,
        () => {
          if (node.name === "FunctionExpression") {
            for (const own of node.getChildren("VariableDefinition")) this.#scope!.declare(this.#textOf(own));
          }
          const list = node.getChild("ParamList");
          for (const { target } of list === null ? [] : bindingsOf(list)) {
            for (const name of namesIn(target)) {
              this.#keep(this.#scope!.declare(this.#textOf(name), isArgument), given ?? nothing);
            }
          }
          this.#children(node);
        },
        true,
      );
    if (given === null) this.#inSinks(read);
    else read();
  }

  #variables(node: SyntaxNode): void {
    for (const { target, type, value } of bindingsOf(node)) {
      if (type !== null) this.#visit(type);
      this.#children(target);
      if (value !== null) this.#visit(value);
      for (const name of namesIn(target)) this.#keep(this.#find(name), this.#expressions.holdsOf(value));
    }
    // `for (const key in object)`, and `for (name of names)` without a declaration.
    if (node.name === "ForInSpec" || bindingsOf(node).length === 0) this.#children(node);
  }

  #assignment(node: SyntaxNode): void {
    const value = node.lastChild;
    this.#children(node);
    this.#assign(node.firstChild!, this.#expressions.holdsOf(value));
  }

  #assign(target: SyntaxNode, holds: Holds): void {
    if (target.name === "MemberExpression") {
      this.#change(target.firstChild);
      for (const [name] of this.#expressions.holdsOf(target)) this.#keep(name, within(holds));
      return;
    }
    const names = target.name === "VariableName" ? [target] : namesIn(target);
    for (const node of names) {
      const name = this.#find(node);
      if (typeof name === "string") this.#note(name, { ...reads, assigned: true });
      this.#keep(name, holds);
    }
  }

  /** `n++`, `--n` and `delete x.a` change; `-n` and `x!` do not. */
  #unary(node: SyntaxNode): void {
    const [first, last] = [node.firstChild!, node.lastChild!];
    if (/^(?:\+\+|--|delete)$/.test(this.#textOf(first))) this.#assign(last, nothing);
    if (/^(?:\+\+|--)$/.test(this.#textOf(last))) this.#assign(first, nothing);
  }

  #call(node: SyntaxNode): void {
    const callee = node.name === "NewExpression" ? node.firstChild!.nextSibling! : node.firstChild!;
    const list = node.getChild("ArgList");
    const method = this.#expressions.methodOf(callee);
    const outer = this.#isHandedOn;
    this.#isHandedOn = true;
    this.#visit(callee);
    for (const type of node.getChildren("TypeArgList")) this.#visit(type);
    const receiver = method === null ? nothing : this.#expressions.holdsOf(callee.firstChild);
    const isReading = method !== null && readingMethods.has(method);
    for (const argument of list === null ? [] : childrenOf(list)) {
      if (isReading && functions.test(argument.name)) this.#function(argument, receiver);
      else this.#visit(argument);
    }
    this.#isHandedOn = outer;
    if (!isReading) this.#effects(callee, method, list, receiver);
  }

  /** Records what a call may mutate: its receiver and its arguments. */
  #effects(callee: SyntaxNode, method: string | null, list: SyntaxNode | null, receiver: Holds): void {
    const given = this.#expressions.holdsOf(list);
    if (method === null) {
      const name = callee.name === "VariableName" ? this.#find(callee) : null;
      if (typeof name === "string") this.#noteAll(given, { givenTo: new Set([name]) });
      // A callback parameter, as in `list.filter((one) => wanted(one))`, rarely mutates its arguments.
      else if (name?.isArgument === false) this.#noteAll(given, { changed: 2 });
      return;
    }
    const owner = callee.firstChild?.name === "VariableName" ? this.#find(callee.firstChild) : null;
    if (typeof owner === "string" && languageObjects.has(owner)) {
      if (changingFunctions.has(method)) this.#change(list?.firstChild?.nextSibling ?? null);
      return;
    }
    this.#change(callee.firstChild);
    if (keepingMethods.has(method)) {
      for (const [name] of receiver) this.#keep(name, given);
      return;
    }
    const owners = [...receiver.keys()].filter((name) => typeof name === "string");
    if (owners.length > 0) this.#noteAll(given, { givenToMethodsOf: new Set(owners) });
    else if (receiver.size > 0) this.#noteAll(given, { changed: 2 });
  }
}
