/** The lines of a step that changed state, sent or saved something, and the conditions around them. */
import type { CodeFile, Site, StepLines } from "./model";
import { linesOf, rulesOf, type Line } from "./reading";

/** A line of a step's summary. */
export interface KeyLine {
  readonly file: number;
  readonly rule: number;
  readonly line: Line;
  /** False for a condition, a call that leads to an effect, or a variable that a condition reads. */
  readonly isEffect: boolean;
}

const callsOut = /\bout\.(?:send|save|invoke|complete)\(|\byield\b/;
const assigns = /^(?!(?:const|let|var|if|for|while|return)\b)([^=]*?)(?:(?:[-+*/|&]|\?\?)?=(?![=>])|\+\+|--)/;
const mutates =
  /^(?:delete |\+\+|--)(.*)|([\w$.[\]!?]+)\.(?:push|pop|shift|unshift|splice|sort|add|set|delete|clear)\(/;

const namesIn = (code: string): readonly string[] => code.match(/[a-z_$][\w$]*/gi) ?? [];
const codeOf = ({ text }: CodeFile, { start, end }: Site): string => text.slice(start, end);
const indentOf = ({ text }: Line): number => text.search(/\S/);

/** Whether a statement calls `out`, or writes to something that has the name of a changed field. */
function hasEffect(code: string, changed: ReadonlySet<string>): boolean {
  const target = (mutates.exec(code) ?? assigns.exec(code))?.slice(1).join(" ") ?? "";
  return callsOut.test(code) || namesIn(target.replaceAll(/\[.*?\]/g, "")).some((name) => changed.has(name));
}

/** The heads of the blocks around a line, and the early exits before it. @param before the lines that ran before it */
function conditionsAround(line: Line, before: readonly Line[]): readonly Line[] {
  let indent = indentOf(line);
  return before.toReversed().filter((other) => {
    const isOuter = indentOf(other) < indent;
    if (isOuter) indent = indentOf(other);
    return isOuter || (indentOf(other) === indent && /^\s*if\b.*\b(?:return|continue|break)\b/.test(other.text));
  });
}

/** Function by function, in the order in which the functions began. A guard that refused counts as a condition. */
export function keyLinesOf(files: readonly CodeFile[], step: StepLines): readonly KeyLine[] {
  const changed = new Set(
    step.changes.flatMap(({ field }) => namesIn(field.replace(/^(?:this\.)?state\b|^this\b/, ""))),
  );
  const rules = rulesOf(files, step).map(({ file, rule, lines }) => {
    const source = files[file]!;
    const ran = lines.map((number) => linesOf(source)[number - 1]!);
    const where = (test: (code: string, site: Site, outcome?: 0 | 1) => boolean): readonly Line[] => {
      const hits = step.hits.filter(
        ([of, at, outcome]) => of === file && test(codeOf(source, source.sites[at]!), source.sites[at]!, outcome),
      );
      return ran.filter(({ sites }) => hits.some(([, site]) => sites.includes(site)));
    };
    const effects = where((code, { kind }) => kind === "statement" && hasEffect(code, changed));
    return { file, rule, name: source.rules[rule]!.name, ran, where, effects };
  });
  const acting = rules.filter(({ effects }) => effects.length > 0).map(({ name }) => name);
  return rules.flatMap(({ file, rule, ran, where, effects }) => {
    const calls = where((code) => [...code.matchAll(/([\w$]+)\(/g)].some(([, name]) => acting.includes(name!)));
    const refusals = where((_code, { guard }, outcome) => guard !== undefined && outcome === 0);
    const wanted = [...effects, ...calls, ...refusals];
    const shown = new Set([
      ...wanted,
      ...wanted.flatMap((line) => conditionsAround(line, ran.slice(0, ran.indexOf(line)))),
    ]);
    const tested = [...shown].flatMap(({ text }) => namesIn(/\b(?:if|while) \((.*)\) /.exec(`${text} `)?.[1] ?? ""));
    const definitions = where((code) => tested.includes(/^(?:const|let) ([\w$]+)/.exec(code)?.[1] ?? ""));
    // A definition's further lines are indented more than its first.
    const continues = (line: Line, at: number): boolean =>
      conditionsAround(line, ran.slice(0, at)).some((head) => definitions.includes(head));
    return ran
      .filter((line, at) => shown.has(line) || definitions.includes(line) || continues(line, at))
      .map((line) => ({ file, rule, line, isEffect: effects.includes(line) }));
  });
}
