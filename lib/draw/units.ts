/** Formats a value with its unit: `20%`, `€20`, `-€20`, `20 ms`. */

export function withUnit(value: string, unit = ""): string {
  if (unit === "%") return `${value}%`;
  if (/^\p{Sc}$/u.test(unit)) return value.replace(/^[-−]?/, (minus) => minus + unit);
  return unit === "" ? value : `${value} ${unit}`;
}
