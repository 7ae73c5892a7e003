/**
 * Turns a what-if run into code: the original cell with the changed faults or moves. Simulation is deterministic, so
 * the new cell reproduces the run.
 */

/** The parts of a changed run that are needed to generate its cell. */
export interface Changed {
  /** For example `A crashes at 161 ms`. */
  readonly story: readonly string[];
  /** `faults: […]` of a simulation, or `moves: […]` of a run that the reader has played by hand. */
  readonly code: string;
}

const closing: { readonly [bracket: string]: string } = { "(": ")", "[": "]", "{": "}" };
/** Matches strings and comments, whose brackets are ignored. */
const quoted = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|`(?:\\.|[^`\\])*`|\/\/.*|\/\*[^]*?\*\//y;

/**
 * The source ranges of a call's arguments.
 * @param from the offset after the opening bracket
 */
function argumentsAt(source: string, from: number): readonly (readonly [begin: number, end: number])[] | null {
  const found: (readonly [number, number])[] = [];
  const open: string[] = [];
  let begin = from;
  for (let at = from; at < source.length; at++) {
    quoted.lastIndex = at;
    const text = quoted.exec(source)?.[0];
    const letter = source[at]!;
    if (text !== undefined) at += text.length - 1;
    else if (closing[letter] !== undefined) open.push(closing[letter]);
    else if (open.length > 0) {
      if (letter === open.at(-1)) open.pop();
    } else if (letter === "," || letter === ")") {
      if (source.slice(begin, at).trim() !== "") found.push([begin, at]);
      if (letter === ")") return found;
      begin = at + 1;
    }
  }
  return null;
}

/** The name of the function that runs these faults or moves. */
const makerOf = (code: string): string => (code.startsWith("moves: ") ? "playSchedule" : "simulate");

/** An import statement for functions that the code calls, such as `partition`, and the cell does not import yet. */
function importsFor(source: string, code: string): string {
  const called = [...code.matchAll(/^\s+(\w+)\(/gm)].map(([, name]) => name!);
  const imported = [...source.matchAll(/import\s*\{([^}]*)\}/g)].map(([, names]) => names!).join(",");
  const missing = [makerOf(code), ...called].filter((name) => !new RegExp(`\\b${name}\\b`).test(imported));
  return missing.length === 0 ? "" : `import { ${[...new Set(missing)].toSorted().join(", ")} } from "distlab";\n`;
}

/** The player's options, with the moment at which it begins instead of the original's. */
function optionsFrom(options: string, begin: number): string {
  const others = options
    .replace(/^\{|\}$/g, "")
    .replace(/\bbegin: *(?:[\d.]+|"\w+") *(?:,|$)/, "")
    .trim()
    .replace(/,$/, "");
  if (others === "") return `{ begin: ${begin} }`;
  // If `begin` cannot be removed from the options, override it after a spread.
  const isPlain = options.startsWith("{") && !/\bbegin\b/.test(others);
  return isPlain ? `{ begin: ${begin}, ${others} }` : `{ ...${options}, begin: ${begin} }`;
}

/** The first argument of a `playSchedule` call, or else the expression itself: the system without its moves. */
function startOf(original: string): string {
  const call = "playSchedule(";
  const [start] = (original.startsWith(call) && argumentsAt(original, call.length)) || [];
  return start ? original.slice(...start).trim() : original;
}

/**
 * The cell with another run in its player.
 * @param source the cell that shows the original run
 * @param begin the moment that the player shows at first, in the unit of the run
 * @returns null where the cell does not say `player(run)`
 */
export function cellWith(source: string, { story, code }: Changed, begin: number): string | null {
  const call = [...source.matchAll(/(?<![\w.])player\(/g)].at(-1);
  const from = call && call.index + call[0].length;
  const [run, options] = (from !== undefined && argumentsAt(source, from)) || [];
  // The cell may have its protocol in any form, so no code is made that takes a guard out of it.
  if (run === undefined || code.includes("\nprotocol: withoutGuards(")) return null;
  const original = source.slice(...run).trim();
  const isByHand = makerOf(code) === "playSchedule";
  const lines = code.replaceAll("\n", "\n  ");
  const before = /^[\w.]+$/.test(original) ? original : `(${original})`;
  const changed = isByHand
    ? `playSchedule(${startOf(original)}, {\n  ${lines},\n})`
    : `simulate({\n  ...${before}.options,\n  ${lines},\n})`;
  const words = isByHand ? "" : `// What if ${story.join(", then ")}?\n`;
  const others = optionsFrom(options ? source.slice(...options).trim() : "", begin);
  const end = options?.[1] ?? run[1];
  return `${importsFor(source, code)}${words}${source.slice(0, run[0])}${changed}, ${others}${source.slice(end)}`;
}
