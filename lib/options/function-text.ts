/**
 * What a function's own text shows that no run can: that it assigns to its parameter, or writes to a variable around
 * it. It reads tokens, since a parser would cost every user a compiler; a name that may be local counts as local.
 */

/** What a function does with names. The functions that it calls are not looked at. */
export interface Reading {
  /** Its first parameter, or a field taken from it, that it assigns to. `isNewValue`: all of it gets a literal, or `+=`. */
  readonly reassigned: { readonly name: string; readonly isNewValue: boolean } | undefined;
  /** Variables around it that it assigns to or adds to. */
  readonly outside: readonly string[];
  /** Whether it starts something that goes on after it has returned. */
  readonly defers: boolean;
  /** Whether it certainly makes no use of what it is given. */
  readonly ignoresArguments: boolean;
}

const commentOrText = /\/\/.*|\/\*[^]*?\*\/|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`(?:\\[^]|[^`\\])*`/;
const operator = /=>|\.\.\.|\?\.|\+\+|--|[=!]==?|(?:\*\*|<<|>>>?|&&|\|\||\?\?|[-+*/%&|^<>])=?/;
const token = new RegExp(
  `${commentOrText.source}|[\\p{L}_$#][\\p{L}\\p{N}_$]*|\\d[\\w.]*|${operator.source}|\\S`,
  "gu",
);
const assignment = /^(?:(?:\*\*|<<|>>>?|&&|\|\||\?\?|[-+*/%&|^])?=|\+\+|--)$/;
const keywords = new Set("await case const delete do else in let of return throw typeof var void yield".split(" "));
const listChanges = new Set(["push", "unshift", "pop", "shift", "splice"]);
const setChanges = new Set(["add", "set", "delete", "clear"]);

const isName = (text = ""): boolean => /^[\p{L}_$]/u.test(text) && !keywords.has(text);
const opens = (text = ""): boolean => text === "(" || text === "[" || text === "{";
const closes = (text = ""): boolean => text === ")" || text === "]" || text === "}";

/** A protocol that is made anew for each seed has new functions with the same text. By length, which needs no hash. */
const known = new Map<number, { readonly text: string; readonly reading: Reading }[]>();
const sameLengthMax = 8;

export function readFunction(code: (...given: never[]) => unknown): Reading {
  const text = Function.prototype.toString.call(code);
  const alike = known.get(text.length) ?? [];
  for (const each of alike) if (each.text === text) return each.reading;
  const reading = read(text);
  known.set(text.length, [{ text, reading }, ...alike].slice(0, sameLengthMax));
  return reading;
}

function read(text: string): Reading {
  const tokens = (text.match(token) ?? []).filter((each) => !/^\/[/*]/.test(each));
  const opening = tokens[1] === "=>" ? 0 : tokens.indexOf("(");
  const bodyAt = after(tokens, opening);
  const parameters = tokens.slice(opening, bodyAt).filter(isName);
  const first = tokens[1] === "=>" ? parameters : tokens.slice(opening + 1, after(tokens, opening + 1)).filter(isName);
  const body = tokens.slice(bodyAt);
  const locals = declaredIn(body);
  const writes = body.flatMap((_, at) => writeAt(body, at, parameters) ?? []).filter(({ name }) => !locals.has(name));
  // Names that begin so are a compiler's, such as those of the counters of lines.
  const outside = writes
    .map(({ name }) => name)
    .filter((name) => !parameters.includes(name) && !/^(?:__|\$)/.test(name));
  const reassigned = writes.find(({ name, isWhole }) => isWhole && first.includes(name));
  const isPattern = opens(tokens[opening + 1]);
  return {
    reassigned: reassigned && { name: reassigned.name, isNewValue: reassigned.isNewValue && !isPattern },
    outside: [...new Set(outside)],
    defers: body.some(
      (each, at) => ["then", "nextTick"].includes(each) && body[at - 1] === "." && body[at + 1] === "(",
    ),
    ignoresArguments:
      !/\[native code\]|\barguments\b/.test(text) &&
      parameters.every((name) => !body.some((each) => each === name || (each[0] === "`" && each.includes(name)))),
  };
}

/** The place after the token at `at`; after its closing bracket where it opens one. */
function after(tokens: readonly string[], at: number): number {
  let depth = 0;
  do {
    if (opens(tokens[at])) depth++;
    else if (closes(tokens[at])) depth--;
    at++;
  } while (depth > 0 && at < tokens.length);
  return at;
}

/** Variables, and parameters of inner functions. */
function declaredIn(tokens: readonly string[]): ReadonlySet<string> {
  const names = new Set<string>();
  const declare = (at: number): void => tokens.slice(at, after(tokens, at)).forEach((each) => names.add(each));
  for (const [at, each] of tokens.entries()) {
    if (each === "const" || each === "let" || each === "var") {
      for (let next = at; next < tokens.length && tokens[next] !== ";" && !closes(tokens[next]);) {
        if (next === at || tokens[next] === ",") declare(next + 1);
        next = after(tokens, next);
      }
    } else if (each === "(" || isName(each)) {
      const follows = tokens[after(tokens, at)];
      const isHead = each === "(" && follows === "{" && !["if", "for", "while", "switch"].includes(tokens[at - 1]!);
      if (follows === "=>" || isHead) declare(at);
    }
  }
  return names;
}

interface Write {
  readonly name: string;
  /** Whether the variable itself is assigned to, and not a part of what it holds. */
  readonly isWhole: boolean;
  readonly isNewValue: boolean;
}

/** The write that begins with the name at `at`: `name = …`, `name.field[key] += …`, `++name`, `name.push(…)`. */
function writeAt(tokens: readonly string[], at: number, parameters: readonly string[]): Write | undefined {
  const [name, before = ""] = [tokens[at]!, tokens[at - 1]];
  if (!isName(name) || before === "." || before === "?.") return undefined;
  let end = at + 1;
  while ([".", "?.", "["].includes(tokens[end]!)) end = after(tokens, tokens[end] === "[" ? end : end + 1);
  const isWhole = end === at + 1;
  const [last = "", next = "", value = ""] = tokens.slice(end - 1, end + 2);
  if (assignment.test(next) || before === "++" || before === "--") {
    return { name, isWhole, isNewValue: next !== "=" || value === "{" || value === "[" };
  }
  if (isWhole || next !== "(") return undefined;
  // A handler whose whole body is `jobs.add({ video })` returns a call to a service.
  if (at === 1 && before === "=>" && value === "{" && setChanges.has(last)) return undefined;
  // `clocks.add(state.clock, 1)` and `const sum = vectors.add(…)` call helpers, and change no Set.
  const isStatement = [";", "{", "}", ")", "else", "=>"].includes(before);
  const isHelper = value === parameters[0] && (last !== "add" || tokens.slice(end, after(tokens, end)).includes(","));
  const changes = listChanges.has(last) || (setChanges.has(last) && isStatement && !isHelper);
  return changes ? { name, isWhole, isNewValue: false } : undefined;
}
