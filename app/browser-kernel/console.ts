/** A Node-style `console` that prints to the cell's output. */
import { format, inspect } from "node:util";

export interface Printer {
  print(name: "stdout" | "stderr", text: string): void;
  clear(): void;
}

const started = new Map<string, number>();
const counts = new Map<string, number>();

export function printTo({ print, clear }: Printer): void {
  let indent = "";
  const line =
    (name: "stdout" | "stderr") =>
    (...words: unknown[]): void =>
      print(name, `${indent}${format(...words).replaceAll("\n", `\n${indent}`)}\n`);
  const [log, error] = [line("stdout"), line("stderr")];
  const elapsed = (label: string): string =>
    `${label}: ${(performance.now() - (started.get(label) ?? 0)).toFixed(3)}ms`;
  const group = (...words: unknown[]): void => {
    if (words.length > 0) log(...words);
    indent += "  ";
  };
  Object.assign(console, {
    log,
    info: log,
    debug: log,
    error,
    warn: error,
    trace: error,
    clear,
    table: (value: unknown) => log(value),
    dir: (value: unknown, options?: object) => log(inspect(value, options)),
    assert: (holds: unknown, ...words: unknown[]) => {
      if (!holds) error("Assertion failed", ...words);
    },
    time: (label = "default") => void started.set(label, performance.now()),
    timeEnd: (label = "default") => log(elapsed(label)),
    timeLog: (label = "default", ...words: unknown[]) => log(elapsed(label), ...words),
    count: (label = "default") => {
      counts.set(label, (counts.get(label) ?? 0) + 1);
      log(`${label}: ${counts.get(label)}`);
    },
    group,
    groupCollapsed: group,
    groupEnd: () => {
      indent = indent.slice(2);
    },
  });
}
