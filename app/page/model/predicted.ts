/** Reads and writes the answer to a prediction exercise: three constants in its file. */

export interface Predicted {
  readonly prediction: string;
  /** In per cent. */
  readonly confidence: number;
  readonly because: string;
}

const text = String.raw`"(?:[^"\\\n]|\\.)*"`;
const constant = (name: keyof Predicted): RegExp =>
  new RegExp(
    String.raw`^(export const ${name}\b[^=\n]*=\s*)(${name === "confidence" ? "[\\d.]+" : text})(?=;?\s*$)`,
    "m",
  );

/** Parses the three constants. Returns null if one is not a plain literal: such a file needs the editor. */
export function predictedIn(file: string): Predicted | null {
  const valueOf = (name: keyof Predicted): unknown => JSON.parse(constant(name).exec(file)?.[2] ?? "");
  try {
    return {
      prediction: valueOf("prediction"),
      confidence: valueOf("confidence"),
      because: valueOf("because"),
    } as Predicted;
  } catch {
    return null;
  }
}

/** The file with one value replaced. All else in it stays. */
export const withPredicted = (file: string, name: keyof Predicted, value: string | number): string =>
  file.replace(constant(name), (_all, head: string) => head + JSON.stringify(value));

/** The task without what the buttons say: the list of choices, and how to fill in the file. */
export const taskForButtons = (task: string): string =>
  task
    .split("\n\n")
    .filter((paragraph) => !paragraph.startsWith('- "') && !paragraph.startsWith("Set `prediction`"))
    .join("\n\n");
