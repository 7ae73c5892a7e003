/** What one-thread.gate.test.ts and one-thread.audit.test.ts share. Importing it adds its hooks. */
import { endings, failureNarrator, player, rowStore, sequential, servicePlayer } from "distlab";
import type { Locator, Page } from "playwright-core";
import { controlMime } from "../../../app/notebook/display";
import { makeCourse, shown, type CellSource } from "../support/course";
import { open } from "../support/harness";
import { context, server, useCourse, useNewReader } from "../support/session";

export const [first, second] = ["01-why-distribute", "02-eight-fallacies"];
const text = (id: string, source: string): CellSource => ({ id, type: "markdown", source });
const printed = (line: string) => [{ output_type: "stream", name: "stdout", text: line }];

const db = rowStore({ count: 0 }).at("db");
const ann = sequential(function* () {
  for (const count of [1, 2, 3]) yield* db.save({ count });
});
const counting = endings({ ann, db: rowStore({ count: 0 }) }, {}, (states) => states.db.count).runTo(3);
const attempts = { control: "choice", initial: 1, value: 1, options: [1, 3], label: "Attempts" };
const scene = { requests: { view: { perSecond: 20 } }, seconds: 4 };

const cells: readonly CellSource[] = [
  text("title", "# Why distribute"),
  {
    id: "story",
    source: "// stored",
    outputs: [shown(player(counting, { narrator: failureNarrator(counting)! }).toMimeBundle())],
  },
  {
    id: "shop",
    source: `import { choice, servicePlayer, show } from "distlab";
const designs = {
  one: { parts: { machine: { size: "small" } } },
  many: { parts: { web: { size: "small", count: 3 }, db: { size: "small" } } },
} as const;
show(servicePlayer(designs[choice("one", ["one", "many"], { label: "Design" })], ${JSON.stringify(scene)}));`,
    outputs: [shown(servicePlayer({ parts: { machine: { size: "small" } } }, scene).toMimeBundle())],
  },
  { id: "diagram", source: "// stored", outputs: [shown(player(counting).toMimeBundle())] },
  { id: "drawing", source: "console.log(0);", outputs: printed("0\n") },
  { id: "setting", source: "const timeout = 100;", outputs: [] },
  { id: "silent", source: "const twice = 2 * timeout;", outputs: [] },
  { id: "result", source: "console.log(twice);", outputs: printed("200\n") },
  {
    id: "chosen",
    source: `import { choice } from "distlab";
console.log(choice(1, [1, 3], { label: "Attempts" }) * timeout);`,
    outputs: [shown({ [controlMime]: attempts }), ...printed("100\n")],
  },
  text("questions", "## Questions to test yourself"),
  text("more", "### More questions"),
  text("reading", "## Further reading"),
];

useCourse(() =>
  makeCourse(
    [
      { id: first, distlab: { id: first }, cells },
      { id: second, distlab: { id: second }, cells: [text("title", "# Eight fallacies")] },
    ],
    {},
  ),
);
useNewReader();

export const topOf = async (place: Locator): Promise<number> => (await place.boundingBox())!.y;
export const visit = async (chapter: string): Promise<Page> => (await open(context, server, chapter)).page;
