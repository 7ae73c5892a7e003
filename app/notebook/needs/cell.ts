/** A cell's code as statements, in the order in which they take effect. */
import { parser } from "@lezer/javascript";
import { fingerprintOf } from "./fingerprint";
import { StatementReader } from "./reader";
import { reads, type PlacedStatement } from "./statement";
import { childrenOf } from "./tree";

const typescript = parser.configure({ dialect: "ts" });

/** A cache of parsed cells by source, since typing changes only one cell at a time. */
const known = new Map<string, readonly PlacedStatement[]>();
const knownMax = 2000;

export function statementsOf(code: string): readonly PlacedStatement[] {
  let statements = known.get(code);
  if (statements === undefined) {
    statements = read(code);
    if (known.size >= knownMax) known.clear();
    known.set(code, statements);
  }
  return statements;
}

function read(code: string): readonly PlacedStatement[] {
  // A cell that is a module, for other cells to import.
  const module = /^\s*\/\*\*[^]*?@module\s+([^\s*]+)[^]*?\*\//.exec(code)?.[1];
  if (module !== undefined) return [moduleOf(module, code)];
  const tree = typescript.parse(code);
  const comments: [from: number, to: number][] = [];
  tree.iterate({
    enter: ({ name, from, to }) => {
      if (name === "LineComment" || name === "BlockComment") comments.push([from, to]);
    },
  });
  const nodes = childrenOf(tree.topNode).filter(({ name }) => !name.endsWith("Comment"));
  const isFunction = nodes.map(({ name }) => name === "FunctionDeclaration");
  // Function declarations are hoisted.
  const inOrder = [...nodes.filter((_, at) => isFunction[at]), ...nodes.filter((_, at) => !isFunction[at])];
  return inOrder.map((node) => {
    const { from, to } = node;
    return { ...new StatementReader(code).read(node, fingerprintOf(bare(code, from, to, comments))), from, to };
  });
}

/** The code without its comments. */
function bare(code: string, from: number, to: number, comments: readonly [number, number][]): string {
  let result = "";
  let at = from;
  for (const [start, end] of comments) {
    if (start < from || end > to) continue;
    result += code.slice(at, start);
    at = end;
  }
  result += code.slice(at, to);
  // Whitespace is significant in a template literal.
  return result.includes("`") ? result : result.replaceAll(/\s*\n\s*/g, "\n");
}

function moduleOf(name: string, code: string): PlacedStatement {
  const path = `./${name.replace(/^\.\//, "").replace(/\.[jt]s$/, "")}`;
  return {
    code: fingerprintOf(code),
    declares: new Map([[path, { importOf: null, isPlain: true }]]),
    now: new Map([...new Set(code.match(/["']\.\/[^"']+["']/g))].map((text) => [text.slice(1, -1), reads])),
    later: new Map(),
    holds: new Map(),
    changesArguments: false,
    passesTo: new Set(),
    waits: false,
    from: 0,
    to: code.length,
  };
}
