/** Formats a value with its unit: `20%`, `€20`, `-€20`, `20 ms`. */

export function withUnit(value: string, unit = ""): string {
  if (unit === "%") return `${value}%`;
  if (/^\p{Sc}$/u.test(unit)) return value.replace(/^[-−]?/, (minus) => minus + unit);
  return unit === "" ? value : `${value} ${unit}`;
}

/** Normalises `20 %` to `20%`: learners' saved answers may have the older spelling. */
export function normalisePercentSpacing(text: string): string {
  return text.replaceAll(/(?<=\d) %/g, "%");
}

/** Whether an answer names this choice, ignoring a space before `%`. */
export function isSameChoice(answer: string, choice: string): boolean {
  return normalisePercentSpacing(answer) === normalisePercentSpacing(choice);
}
