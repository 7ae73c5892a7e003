/** A course whose site is written in seconds: two short chapters, a real exercise, and a gallery of one failure. */
import { cpSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { notebookOf, type CellSource } from "../../browser/support/course";
import { commandLine } from "../cli/fakes";

const repository = join(import.meta.dirname, "../../..");
export const [first, second] = ["01-locks", "05-two-generals"];
export const exercise = `${second}/idempotent-receiver`;

const text = (id: string, source: string): CellSource => ({ id, type: "markdown", source });
const summary: CellSource[] = [
  text("summary", "## Summary\n\nA lock needs a lease."),
  { id: "answer", source: "const theWholeAnswer = 42;", metadata: { distlab: { answers: [exercise] } } },
];

const notebooks = [
  { id: first, title: "Locks <&> leases", question: "Who has it?", cells: [text("title", "# Locks"), ...summary] },
  {
    id: second,
    title: "Two <generals>",
    question: "Can they agree?",
    description: "Retries & ids.",
    prerequisites: [first],
    exercises: [{ id: exercise, title: "Pay once", points: 11 }],
    cells: [text("title", "# Two generals"), { id: "sum", source: "console.log(20 + 1);" }, ...summary],
  },
  {
    id: "famous-failures",
    title: "Famous failures",
    cells: [
      text("lock", "### A lock\n\nIt *slept* ([a report](a.html), 2016).\n\nSee [the `log`](b.html)."),
      { id: "lock-run", source: "1;" },
    ],
  },
];

export function smallCourse(homepage?: string): ReturnType<typeof commandLine> {
  const line = commandLine();
  writeFileSync(join(line.root, "package.json"), JSON.stringify({ homepage }));
  for (const path of ["app/dist", "lib/dist", "node_modules"])
    symlinkSync(join(repository, path), join(line.root, path));
  for (const path of [
    `test/exercises/${exercise}.ts`,
    `test/exercises/${exercise}.checks.ts`,
    `solutions/${exercise}.ts`,
  ])
    cpSync(join(repository, path), join(line.root, path));
  for (const { cells, ...distlab } of notebooks)
    writeFileSync(line.path(distlab.id), JSON.stringify(notebookOf({ id: distlab.id, distlab, cells })));
  writeFileSync(
    line.path("my-notes"),
    JSON.stringify(notebookOf({ id: "my-notes", cells: [text("title", "# Mine")] })),
  );
  return line;
}
