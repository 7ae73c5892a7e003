/**
 * Finds slips (plain programming mistakes) in an answer's text: a function that is still the stub's, and type errors
 * that change what the code does.
 */
import type { Slip } from "../result";

/** A text's lines without comments and layout. */
const codeLines = (text: string): readonly string[] =>
  text
    .replaceAll(/\/\*[^]*?(?:\*\/|$)|\/\/.*/g, (comment) => comment.replaceAll(/[^\n]/g, ""))
    .split("\n")
    .map((line) => line.replaceAll(/\s+/g, ""));

/** Whether an answer differs from its stub only in comments and layout. */
export const isSameCode = (answer: string, stub: string): boolean =>
  codeLines(answer).join("") === codeLines(stub).join("");

export interface Unwritten {
  readonly name: string;
  /** The line of its placeholder in the answer. */
  readonly line: number;
}

/** What a stub throws. Learners' answers have copies of this text, and so only the text can identify it. */
export const stubErrorText = "not written yet";

const placeholderPattern = new RegExp(String.raw`^\s+(?:void [[\w]|throw new Error\("${stubErrorText})`);

/**
 * The functions that the answer has left as in the stub, and that have a placeholder there: a line such as `void
 * state;` or `throw new Error("not written yet")`.
 */
export function unwrittenFunctions(answer: string, stub: string): readonly Unwritten[] {
  const lines = stub.split("\n");
  const stubCode = codeLines(stub);
  const answerCode = codeLines(answer);
  const whole = answerCode.join("");
  const found = new Map<number, Unwritten>();
  for (const [at, placeholder] of lines.entries()) {
    if (!placeholderPattern.test(placeholder)) continue;
    const isOutside = (index: number): boolean =>
      stubCode[index] !== "" && lines[index]!.search(/\S/) < placeholder.search(/\S/);
    // The function runs from `first` to `last`: the nearest lines of code that are indented less than its placeholder.
    const first = lines.findLastIndex((line, index) => index < at && isOutside(index) && /^\s*[\w*]/.test(line));
    const last = lines.findIndex((_, index) => index > at && isOutside(index));
    const name = /^\s*(?:export )?(?:function\*? |const |\*)?(\w+)/.exec(lines[first] ?? "")?.[1];
    const start = whole.indexOf(stubCode.slice(first, last + 1).join(""));
    if (name === undefined || /^(?:if|for|while|return|case)$/.test(name) || start < 0) continue;
    // The placeholder's offset in `whole`. Subtracting the lengths of the answer's lines turns it into a line number.
    let offset = start + stubCode.slice(first, at).join("").length;
    found.set(first, { name, line: answerCode.findIndex(({ length }) => (offset -= length) < 0) + 1 });
  }
  return [...found.values()];
}

export function stubSlip([first, ...others]: readonly Unwritten[]): Slip | undefined {
  const rest = others.length === 0 ? "" : `. Also still to write: ${others.map(({ name }) => name).join(", ")}`;
  return first && { kind: "stub", message: `${first.name} is not written yet${rest}`, line: first.line };
}

/** Errors such as a missing annotation or a value that may be null are left out: such code often works. */
const changesBehaviour = [
  /Did you mean (?:to write '|to call|'[a-z])/,
  /lacks ending return statement|must return a value/,
  /^Type 'undefined' is not assignable|[Tt]ype 'void(?:\[\])?' (?:is not assignable|cannot be tested)/,
  /^Type '\(.* Type 'undefined' is not assignable/s,
  /^Expected [\d-]+ arguments/,
  /Write yield\*|write yield\*/,
];

/** The first type error that changes what the code does. */
export function typeSlip(
  errors: readonly { readonly line: number; readonly message: string }[],
  answer: string,
): Slip | undefined {
  const readsUnknownField = (message: string): boolean => {
    const field = /^Property '(\w+)' does not exist on type '(?!\{\}|object|never|Data)[^']*'\.$/.exec(message)?.[1];
    // An answer may add a field of its own, without declaring it.
    return field !== undefined && !new RegExp(String.raw`\.${field}\s*(?:\?\?|\|\|)?=(?!=)`).test(answer);
  };
  const error = errors.find(
    ({ message }) => readsUnknownField(message) || changesBehaviour.some((pattern) => pattern.test(message)),
  );
  return error && { kind: "type error", message: error.message.replaceAll(/ {2,}/g, " "), line: error.line };
}
