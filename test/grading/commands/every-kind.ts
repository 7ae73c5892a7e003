/** One exercise of each kind with its right answer, and a search for the designs that pass a brief. */
import { readdirSync, readFileSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { grading } from "distlab";
import { designsIn } from "../../../app/work/alternative-design";
import { commandLine } from "../../programs/cli/fakes";
import { root, write } from "../class/submissions/class";

export const design = "28-design-a-service/small-shop";
export const rows = [
  { kind: "write", id: "07-clocks/lamport", canDebug: true },
  { kind: "break", id: "12-leader-election/split-brain", canDebug: false },
  { kind: "prediction", id: "01-why-distribute/two-servers", canDebug: false },
  { kind: "measure", id: "01-why-distribute/scalability-knee", canDebug: false },
  { kind: "repairExercise", id: "05-two-generals/double-top-up", canDebug: true },
  { kind: "challenge", id: "25-four-challenges/unique-ids", canDebug: true },
  // All stages would take minutes on each route.
  { kind: "lab", id: "24-build-a-store/store", canDebug: true, lastStage: 1 },
  { kind: "design", id: design, canDebug: true },
];
type Row = (typeof rows)[number];
export const ids = rows.map(({ id }) => id);

export const read = (...path: string[]): string => readFileSync(join(...path), "utf8");
export const rightAnswer = ({ id, lastStage }: Row): string =>
  read(lastStage ? grading.stageSolution(root, id, lastStage) : grading.exerciseFiles(root, id).solution);
export const pointsFor = ({ id, lastStage = Infinity }: Row): number =>
  grading
    .loadExercise(root, id)
    .checks.reduce((sum, { points, stage = 1 }) => sum + (stage <= lastStage ? points : 0), 0);
export const answersIn = (folder: string) =>
  Object.fromEntries(rows.map((row) => [`${folder}/${row.id}.ts`, rightAnswer(row)]));

export function user(files: Record<string, string> = {}) {
  const { root: home, type } = commandLine({ course: root });
  write(home, files);
  return { home, type };
}

/** The same for source, minified code and JSON in a string. */
const squeezed = (text: string): string => text.replaceAll("!0", "true").replaceAll(/\\+n|\/\/|[\s"'\\,;]/g, "");

/** The briefs of which a file below this folder has a passing design. */
export function leaksIn(folder: string): readonly string[] {
  const otherStub = squeezed(read(root, "test/exercises/28-design-a-service/two-continents.ts"));
  const texts = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((path) => /\.(?:[jt]s|json|ipynb|md|html)$/.test(path) && statSync(join(folder, path)).isFile())
    .map((path) => ({ path, text: squeezed(read(folder, path)) }));
  return grading.exerciseIds(root).flatMap((id) =>
    designsIn(read(grading.exerciseFiles(root, id).solution)).flatMap(({ source }) => {
      const parts = squeezed(source.slice(source.indexOf("{")));
      // One design of the small shop is where another brief begins.
      if (id === design && otherStub.includes(parts)) return [];
      // The small shop's designs are so small that examples have them too, so only its own files count.
      const candidates = id === design ? texts.filter(({ path }) => /small-shop|-exercises/.test(path)) : texts;
      return candidates.filter(({ text }) => text.includes(parts)).map(({ path }) => `${basename(id)}: ${path}`);
    }),
  );
}
