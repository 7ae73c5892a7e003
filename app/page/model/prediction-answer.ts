/** Reads and writes the answer to a prediction exercise: three constants in its file. */

export interface PredictionAnswer {
  readonly prediction: string;
  /** In per cent. */
  readonly confidence: number;
  /** The reader's reason for the prediction. */
  readonly because: string;
}

const stringLiteralPattern = String.raw`"(?:[^"\\\n]|\\.)*"`;
const constantPattern = (name: keyof PredictionAnswer): RegExp =>
  new RegExp(
    String.raw`^(export const ${name}\b[^=\n]*=\s*)(${name === "confidence" ? "[\\d.]+" : stringLiteralPattern})(?=;?\s*$)`,
    "m",
  );

/** Parses the three constants. Returns null if one is not a plain literal: such a file needs the editor. */
export function parsePredictionAnswer(source: string): PredictionAnswer | null {
  const valueOf = (name: keyof PredictionAnswer): unknown => JSON.parse(constantPattern(name).exec(source)?.[2] ?? "");
  try {
    return {
      prediction: valueOf("prediction"),
      confidence: valueOf("confidence"),
      because: valueOf("because"),
    } as PredictionAnswer;
  } catch {
    return null;
  }
}

/** The file with one value replaced. All else in it stays. */
export const withPredictionField = (source: string, name: keyof PredictionAnswer, value: string | number): string =>
  source.replace(constantPattern(name), (_all, head: string) => head + JSON.stringify(value));

/** The task's text for a page that shows the choices as buttons: without their list and the editing instructions. */
export const taskForButtons = (task: string): string =>
  task
    .split("\n\n")
    .filter((paragraph) => !paragraph.startsWith('- "') && !paragraph.startsWith("Set `prediction`"))
    .join("\n\n");
