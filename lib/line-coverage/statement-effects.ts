/** Tells from a statement's text whether it had an effect in a step. */
import type { CodeFile, Site, StepLines } from "./model";

const effectCallPattern = /\bout\.(?:send|save|invoke|complete)\(|\byield\b/;
const assignmentPattern = /^(?!(?:const|let|var|if|for|while|return)\b)([^=]*?)(?:(?:[-+*/|&]|\?\?)?=(?![=>])|\+\+|--)/;
const mutationPattern =
  /^(?:delete |\+\+|--)(.*)|([\w$.[\]!?]+)\.(?:push|pop|shift|unshift|splice|sort|add|set|delete|clear)\(/;

export const namesIn = (code: string): readonly string[] => code.match(/[a-z_$][\w$]*/gi) ?? [];
export const codeOf = ({ text }: CodeFile, { start, end }: Site): string => text.slice(start, end);

/** Whether a statement calls `out`, or writes to something that has the name of a changed field. */
export function hasEffect(code: string, changedNames: ReadonlySet<string>): boolean {
  const target = (mutationPattern.exec(code) ?? assignmentPattern.exec(code))?.slice(1).join(" ") ?? "";
  return (
    effectCallPattern.test(code) || namesIn(target.replaceAll(/\[.*?\]/g, "")).some((name) => changedNames.has(name))
  );
}

/** The names in the fields that a step changed. */
export const changedNamesOf = ({ changes }: StepLines): ReadonlySet<string> =>
  new Set(changes.flatMap(({ field }) => namesIn(field.replace(/^(?:this\.)?state\b|^this\b/, ""))));
