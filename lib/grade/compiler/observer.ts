/**
 * Instruments a second copy of an answer, so that a learner can see it run: counters between its statements, and a way
 * to read the variables that last from one call to the next. This copy decides no points.
 */
import type ts from "@tslab/typescript-for-tslab";
import { withCounters } from "../../lines/counters";
import type { Counted } from "../../lines/counters";
import { Hits } from "../../lines/hits";
import type { CodeFile, Hit } from "../../lines/model";
import { makeOrigins, withCallStack } from "./origins";
import type { Origins, Probe } from "./origins";
import type { Compiler } from "./types";

/** Variables by name, with their formatted values. */
export type Variables = readonly (readonly [name: string, value: string])[];

/** The line hits since the last `look`, and the answer's current variables. */
export interface Seen {
  readonly hits: readonly Hit[];
  /** The object's fields, and the variables of the function that made it. */
  readonly own: Variables;
  /** The file's top-level variables. */
  readonly shared: Variables;
}

/** The line hits of one step of a node, and the local variables as they were left, by `function: name`. */
export interface SeenInStep {
  readonly hits: readonly Hit[];
  readonly locals: Variables;
  /** The variables that hold the node's state, which is the first hidden value. */
  readonly stateNames: readonly string[];
  readonly origins: Origins;
}

/** The name of the observer in a compiled answer. */
export const observerName = "distlab$observer";

/** The source text that creates the observer in a compiled answer. */
export const observerSource = `const ${observerName} = (${makeObserver.toString()})(new (${Hits.toString()})(), (${makeWords.toString()})(), (${makeOrigins.toString()})());
  const __ran = ${observerName}.ran;`;

/** Instruments an answer's source. Line numbers are preserved. */
export function observed(typescript: Compiler, file: Pick<CodeFile, "name" | "text">, declared: Declared): Counted {
  const counted = withCounters(typescript, file, "0");
  const tree = typescript.createSourceFile("answer.ts", counted.code, typescript.ScriptTarget.ES2022, true);
  const variables = ({ statements }: Pick<ts.Block, "statements">): readonly string[] =>
    statements.filter((one) => typescript.isVariableStatement(one)).flatMap((one) => declared.statement(one));
  const entering = outermostBodies(typescript, tree).map((body) => ({
    at: body.getStart(tree) + 1,
    added: `${observerName}.enter(() => ${readersOf(variables(body))});`,
  }));
  const scopes = scopesIn(typescript, tree, declared).map(({ at, owner, given, block }, number) => {
    const names = [...given, ...variables(block)];
    const call = `${observerName}.scope(${number}, ${JSON.stringify(owner)}, () => ${readersOf(names)});`;
    return { at, added: names.length === 0 ? "" : call };
  });
  let code = `${counted.code}\n;${observerName}.top(${readersOf(variables(tree))});\n`;
  for (const { at, added } of [...entering, ...scopes].toSorted((one, other) => other.at - one.at)) {
    code = `${code.slice(0, at)}${added}${code.slice(at)}`;
  }
  return { file: counted.file, code: withCallStack(typescript, code, observerName) };
}

/** The names of the values that a statement declares, and that a pattern binds. */
interface Declared {
  statement(statement: ts.Statement): readonly string[];
  pattern(pattern: ts.BindingName): readonly string[];
}

const readersOf = (names: readonly string[]): string =>
  `[${names.map((name) => `[${JSON.stringify(name)}, () => ${name}]`).join(", ")}]`;

/** A block scope. `given` lists its function's parameters or its loop's variables. */
interface Scope {
  readonly at: number;
  /** The nearest function that has a name. */
  readonly owner: string;
  readonly given: readonly string[];
  readonly block: Pick<ts.Block, "statements">;
}

function scopesIn(typescript: Compiler, tree: ts.SourceFile, declared: Declared): readonly Scope[] {
  const scopes: Scope[] = [];
  const givenBy = (node: ts.Node): readonly ts.NamedDeclaration[] => {
    if (typescript.isFunctionLike(node)) return node.parameters.filter(({ name }) => name.getText() !== "this");
    const { initializer } = node as Partial<ts.ForStatement>;
    return initializer && typescript.isVariableDeclarationList(initializer) ? initializer.declarations : [];
  };
  const visit = (node: ts.Node, around: string): void => {
    // Skip constructors, whose `super()` must stay first.
    if (typescript.isConstructorDeclaration(node)) return;
    const name = typescript.isFunctionLike(node) ? typescript.getNameOfDeclaration(node) : undefined;
    const owner = name?.getText() ?? around;
    if (owner !== "" && (typescript.isBlock(node) || typescript.isCaseOrDefaultClause(node))) {
      const given = givenBy(node.parent).flatMap((one) => declared.pattern(one.name as ts.BindingName));
      scopes.push({ at: node.statements.pos, owner, given, block: node });
    }
    typescript.forEachChild(node, (child) => visit(child, owner));
  };
  visit(tree, "");
  return scopes;
}

/** The bodies of the top-level functions, which may be object factories. */
function outermostBodies(typescript: Compiler, tree: ts.SourceFile): readonly ts.Block[] {
  const bodies: ts.Block[] = [];
  const visit = (node: ts.Node): void => {
    if (typescript.isClassLike(node)) return;
    if (!typescript.isFunctionLike(node)) return typescript.forEachChild(node, visit);
    const { body } = node as ts.FunctionLikeDeclaration;
    if (body !== undefined && typescript.isBlock(body)) bodies.push(body);
  };
  visit(tree);
  return bodies;
}

type Readers = readonly (readonly [name: string, read: () => unknown])[];

/** Embedded in the compiled answer as source text, so it must be self-contained. */
function makeObserver(hits: Hits, inWords: (value: unknown) => string, origins: ReturnType<typeof makeOrigins>) {
  let top: Readers = [];
  let entered: (() => Readers) | undefined;
  const makers = new Map<unknown, Readers>();
  /** Each scope's variables, from the last time that it was entered. */
  const scopes = new Map<number, readonly [owner: string, readers: () => Readers]>();
  const read = (readers: Readers, ...hidden: readonly unknown[]): Variables =>
    readers.slice(0, 40).flatMap(([name, reader]) => {
      try {
        const value = reader();
        return typeof value === "function" || hidden.includes(value) ? [] : [[name, inWords(value)] as const];
      } catch {
        // The function returned before it declared this variable.
        return [];
      }
    });
  return {
    ran(file: number, site: number, outcome?: 0 | 1): void {
      hits.add(file, site, outcome);
      if (outcome === undefined) origins.ran(site);
    },
    push: origins.push,
    pop: origins.pop,
    top: (readers: Readers): void => void (top = readers),
    enter: (readers: () => Readers): void => void (entered ??= readers),
    scope: (number: number, owner: string, readers: () => Readers): void => void scopes.set(number, [owner, readers]),
    lookAtStep(hidden: readonly unknown[], probe?: Probe): SeenInStep {
      const locals = [...scopes.values()].flatMap(([owner, readers]) =>
        read(readers(), ...hidden).map(([name, value]) => [`${owner}: ${name}`, value] as const),
      );
      const stateNames = [...scopes.values()].flatMap(([owner, readers]) => {
        const tests = readers().map(([name, reader]) => [name, () => reader() === hidden[0]] as const);
        return read(tests, false).map(([name]) => `${owner}: ${name}`);
      });
      scopes.clear();
      return { hits: hits.take(), locals, stateNames, origins: origins.take(probe) };
    },
    /** The first `look` at an object directly follows its creation, so the first function entered is its factory. */
    look(object: object): Seen {
      if (!makers.has(object)) makers.set(object, entered?.() ?? []);
      entered = undefined;
      const fields = Object.entries(Object.getOwnPropertyDescriptors(object)).flatMap(([name, field]): Readers =>
        field.enumerable === true && "value" in field ? [[`this.${name}`, () => field.value]] : [],
      );
      return { hits: hits.take(), own: read([...makers.get(object)!, ...fields], object), shared: read(top) };
    },
  };
}

/**
 * Creates a formatter that prints values as code, truncates large ones and calls no getter. Also embedded as source
 * text.
 */
function makeWords(): (value: unknown) => string {
  let left = 0;
  const list = <Item>(items: Iterable<Item>, each: (item: Item) => string): string => {
    const parts: string[] = [];
    for (const item of items) {
      parts.push(left > 0 ? each(item) : "…");
      if (parts.at(-1) === "…") break;
    }
    return parts.join(", ");
  };
  const braced = (text: string): string => (text === "" ? "{}" : `{ ${text} }`);
  const written = (value: unknown, depth: number): string => {
    left -= 1;
    if (typeof value === "string") return JSON.stringify(value.slice(0, 100));
    if (typeof value === "function") return "a function";
    if (typeof value !== "object" || value === null) return String(value);
    if (depth > 4) return "{ … }";
    const inner = (item: unknown): string => written(item, depth + 1);
    if (Array.isArray(value)) return `[${list(value, inner)}]`;
    if (value instanceof Set) return `Set ${braced(list(value, inner))}`;
    if (value instanceof Map) return `Map ${braced(list(value, ([key, item]) => `${inner(key)} => ${inner(item)}`))}`;
    const field = (name: string): string =>
      `${name.slice(0, 100)}: ${inner(Object.getOwnPropertyDescriptor(value, name)?.value)}`;
    return braced(list(Object.keys(value), field));
  };
  return (value) => {
    left = 300;
    return written(value, 0);
  };
}
