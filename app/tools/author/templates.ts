/** A new exercise and a new chapter. Both are small working examples, which the author then rewrites. */
import { titleFromId } from "../../course/notebook-ids";
import { multilineText } from "../../notebook/canonical";
import { deeperSectionsOf } from "../../notebook/going-deeper-sections";
import { libraryImportsOf } from "../../notebook/imports";
import { courseMetadataOf, isObject } from "../../notebook/json";
import type { Notebook } from "../../notebook/nbformat";
import { fromText } from "../../notebook/text-form";
import { briefTask, newBriefFiles } from "./design-exercise-template";

const functionTask =
  "Return the smallest number of servers that is more than half of a cluster. A cluster has 1 to 99 servers.";
const rightLine = "return Math.floor(servers / 2) + 1;";
const answerWith = (body: string): string => `export function majority(servers: number): number {\n  ${body}\n}\n`;
const smallCheck = "three servers need two";
const largeCheck = "every cluster needs just over half of its servers";

const wrongAnswers = [
  ["half", "Accepts exactly half of the servers.", "Math.ceil(servers / 2)"],
  ["fraction", "Does not round.", "(servers + 1) / 2"],
  ["all-but-one", "Tolerates only one failure.", "servers - 1"],
  ["two-thirds", "Asks for two thirds.", "Math.ceil((2 * servers) / 3)"],
  ["at-most-two", "Never asks for more than two servers.", "Math.min(servers, 2)"],
  ["at-least-two", "Asks for two servers even if there is only one.", "Math.max(2, Math.floor(servers / 2) + 1)"],
] as const;

const checksOf = (id: string): string => `/** Judges \`${id}\` on an example, and then on generated inputs. */
import { grading } from "distlab";

export default grading.exercise({
  kind: "write",
  exports: ["majority"],
  stateless: true,
  hints: ["Work out the answer for four servers, and for five.", "Halve the number, round it down, and add one."],
  difference: "The solution needs no loop.",
  checks: [
    grading.example({
      name: "${smallCheck}",
      points: 2,
      hint: "Is one of three servers more than half?",
      run: (answer) => grading.expectEqual(answer.call("majority", 3), 2, "the majority of 3"),
    }),
    grading.generated({
      name: "${largeCheck}",
      points: 3,
      hint: "Is your result more than half, and would one server fewer still be?",
      input: (random): [number] => [1 + random.index(99)],
      expected: (servers) => Math.floor(servers / 2) + 1,
    }),
  ],
});
`;

/** The title with which a new exercise begins. Unlike a chapter's, it keeps a leading number: "2 phases". */
export const firstTitleOf = (id: string): string =>
  id
    .split("/")[1]!
    .replaceAll("-", " ")
    .replace(/^./, (letter) => letter.toUpperCase());

/** The text of each file of a new exercise, by its path. */
const newFunctionFiles = (id: string): Readonly<Record<string, string>> => ({
  [`test/exercises/${id}.ts`]: `/**\n * ${firstTitleOf(id)}.\n *\n * ${functionTask}\n */\n${answerWith("void [servers];\n  return 0;")}`,
  [`test/exercises/${id}.checks.ts`]: checksOf(id),
  [`solutions/${id}.ts`]: `/** Two groups of more than half always share a server. */\n${answerWith(rightLine)}`,
  [`test/mutants/${id}.md`]: wrongAnswers
    .map(
      ([name, mistake, code]) =>
        `## ${name}\n\n${mistake}\nCaught by: ${largeCheck}\n\n\`\`\`diff\n- ${rightLine}\n+ return ${code};\n\`\`\`\n`,
    )
    .join("\n"),
  [`test/variants/${id}/first.ts`]: `// Rounds up instead of down.\n${answerWith("return Math.ceil((servers + 1) / 2);")}`,
  [`test/variants/${id}/second.ts`]: `// Subtracts the servers that may fail.\n${answerWith("return servers - Math.floor((servers - 1) / 2);")}`,
});

export interface NewExercise {
  readonly name: string;
  readonly id: string;
  /** The task as the chapter states it. */
  readonly task: string;
  readonly files: Readonly<Record<string, string>>;
}

export function newExercise(chapter: string, name: string, isBrief: boolean): NewExercise {
  const id = `${chapter}/${name}`;
  return isBrief
    ? { name, id, task: briefTask, files: newBriefFiles(id, firstTitleOf(id)) }
    : { name, id, task: functionTask, files: newFunctionFiles(id) };
}

/** Adds an exercise's two cells after the main exercises, and its minutes to the header. */
export function withNewExercise(notebook: Notebook, { name, id, task }: NewExercise): Notebook {
  const { cells } = notebook;
  const sources = cells.map((cell) => multilineText(cell.source));
  const heading = sources.findIndex((source) => /^## Exercises$/m.test(source));
  // A lab has no such heading.
  const section = heading < 0 ? sources.findLastIndex((source) => source.includes("await check(")) : heading;
  const deeper = new Set(deeperSectionsOf(cells).map((one) => one.cells[0]));
  const end = cells.findIndex(
    (cell, index) => index > section && (deeper.has(cell) || sources[index]!.startsWith("## ")),
  );
  const position = section < 0 || end < 0 ? cells.length : end;
  const isImported = cells
    .slice(0, position)
    .some((cell, index) => cell.cell_type === "code" && libraryImportsOf(sources[index]!).includes("check"));
  const added = fromText(`---\n---
${section < 0 ? "%% md exercises\n## Exercises" : ""}
%% md task-${name}
### ${firstTitleOf(id)} · 5 points

${task}
%% ts check-${name}
${isImported ? "" : 'import { check } from "distlab";\n'}
await check("${id}");`).cells;
  const header = courseMetadataOf(notebook);
  const exerciseFacts = {
    [name]: { minutes: 15 },
    ...(isObject(header["exerciseFacts"]) ? header["exerciseFacts"] : {}),
  };
  const metadata = { ...notebook.metadata, distlab: { ...header, exerciseFacts } };
  return { ...notebook, metadata, cells: cells.toSpliced(position, 0, ...added) };
}

/** The answer stands in the metadata, where the reader does not see it. The other two fields fold the cell's code. */
const predictionMetadata = {
  distlab: {
    prediction: {
      right: "The client cannot tell",
      why: "Here all three requests are lost, but three lost replies would look the same to the client.",
    },
  },
  jupyter: { source_hidden: true },
  transient: { remove_source: true },
};

/** A new chapter in the text form. */
export const newChapterText = (id: string): string => `---
id: ${id}
question: What does a client do when no reply arrives?
prerequisites: []
exercises: []
asked: {
  "One request": "How does the first request of ${titleFromId(id)} travel?"
}
---

%% md title
# ${titleFromId(id)}

*What does a client do when no reply arrives?*

You will watch one request cross a network that loses messages.

5 minutes · needs nothing

%% md one-request
## One request

A client sends a request, and sends it again if no reply arrives in time. The diagram has a line for each machine, and an arrow for each message between them.

%% ts predict-silence ${JSON.stringify(predictionMetadata)}
// A prediction: run this cell to answer
import { predict } from "distlab";

predict({
  id: "${id}/silence",
  question: "The client gets no reply to any of its three tries. Did its request reach the server?",
  choices: ["Yes", "No", "The client cannot tell"],
});

%% ts first-run
import { remoteCall, show, simulate, spaceTime } from "distlab";

const protocol = remoteCall({ calls: ["10 Bob"], attempts: 3 });
show(spaceTime(simulate({ protocol, network: { loss: 0.3 }, seed: 1 })));
`;
