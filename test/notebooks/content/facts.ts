/** The facts in a chapter's header are complete, and name exercises and cells that exist. */
import { exerciseFactsIn } from "../../../app/course/exercise-metadata";
import { mainPathOf } from "../../../app/notebook/going-deeper-sections";
import { exerciseOf } from "../../../app/notebook/exercise";
import { courseMetadataOf, isObject, type Json } from "../../../app/notebook/json";
import type { Notebook } from "../../../app/notebook/notebook";
import { outline } from "../../../app/notebook/outline";

const unless = (holds: boolean, fault: string): readonly string[] => (holds ? [] : [fault]);

/** A value may have only the example's fields, with the same types. */
function shapeFaults(name: string, value: Json, example: Readonly<Record<string, Json>>): readonly string[] {
  const fits = ([field, part]: [string, Json]): boolean =>
    typeof part === typeof example[field] && (typeof part !== "number" || (Number.isInteger(part) && part > 0));
  return unless(
    isObject(value) && Object.entries(value).every(fits),
    `in the header, ${name} is ${JSON.stringify(value)}; write it like ${JSON.stringify(example)}`,
  );
}

function offerFaults(offer: Json, notebooks: ReadonlyMap<string, Notebook>): readonly string[] {
  const example = { exercise: "24-build-a-store/store", title: "A store", cell: "stage-3", lastStage: 4, first: false };
  const { exercise, title, cell } = isObject(offer) ? offer : ({} as Record<string, Json>);
  const cells = notebooks.get(String(exercise).split("/")[0]!)?.cells ?? [];
  const name = `the header's offer of ${String(exercise)}`;
  return [
    ...shapeFaults("an offer", offer, example),
    ...unless(Boolean(title), `${name} needs a "title"`),
    ...unless(
      cells.some((one) => exerciseOf(one) === exercise),
      `${name} names no exercise; write an id like ${example.exercise}`,
    ),
    ...unless(
      cell === undefined || cells.some(({ id }) => id === cell),
      `${name} leads to the cell ${String(cell)}, which the lab does not have`,
    ),
  ];
}

/** The page "Questions and answers" leads to at least one section of each chapter. */
export function askedFaults(notebook: Notebook): readonly string[] {
  const { asked } = courseMetadataOf(notebook);
  const [named, headings] = [Object.keys(isObject(asked) ? asked : {}), outline(notebook).map(({ text }) => text)];
  return [
    ...unless(named.length > 0, 'add asked: {"A heading": "The question that its section answers?"} to the header'),
    ...named
      .filter((name) => !headings.includes(name))
      .map((name) => `no section has the heading "${name}"; correct it under asked in the header`),
  ];
}

export function factFaults(notebook: Notebook, notebooks: ReadonlyMap<string, Notebook>): readonly string[] {
  const header = courseMetadataOf(notebook);
  const { id: chapter, exercises, exerciseFacts = {}, offers = [], lab } = header;
  if (!isObject(exerciseFacts) || !Array.isArray(offers))
    return ["in the header, write exerciseFacts as {…} and offers as […]"];
  const listed = [exercises]
    .flat()
    .filter(isObject)
    .map(({ id }) => String(id));
  const main = mainPathOf(notebook.cells).flatMap((cell) => exerciseOf(cell) ?? []);
  return [
    ...unless(
      listed.filter((id) => main.includes(id)).join() === main.join(),
      `the header must list the main exercises in the order of their cells: ${main.join(", ")}`,
    ),
    ...main
      .filter((id) => lab === undefined && exerciseFactsIn(header, id).minutes === undefined)
      .map(
        (id) =>
          `${id} is on the main path: add "${id.split("/")[1]}": {"minutes": 30}, with your estimate, to exerciseFacts in the header`,
      ),
    ...Object.entries(exerciseFacts).flatMap(([name, facts]) => [
      ...unless(
        listed.includes(`${String(chapter)}/${name}`),
        `the chapter has no exercise "${name}": remove it from exerciseFacts in the header`,
      ),
      ...shapeFaults(`exerciseFacts.${name}`, facts, { minutes: 30, optional: true }),
    ]),
    ...shapeFaults("lab", lab ?? {}, { duration: "two evenings", advice: "Choose this lab if …" }),
    ...offers.flatMap((offer: Json) => offerFaults(offer, notebooks)),
  ];
}
