/** A learner who works in a copy of the handout and remembers what they wrote, and the two properties of a term. */
import { cpSync, existsSync, readFileSync, rmSync } from "node:fs";
import { basename, join, relative } from "node:path";
import { expect } from "vitest";
import { distlab, type Stop } from "./commands";
import { git, pick, write, type Teacher } from "./teacher";

export const copies = ["clone", "clone, spelled differently", "own repository", "archive"] as const;
export const activities = [
  "answer",
  "note in the page",
  "note in Jupyter",
  "run in Jupyter",
  "edit",
  "commit",
] as const;

interface CellJson {
  id: string;
  source: string | string[];
  [field: string]: unknown;
}

const notebookAt = (path: string) => JSON.parse(readFileSync(path, "utf8")) as { cells: CellJson[] };
const sourceOf = ({ source }: CellJson): string => [source].flat().join("");

export class Learner {
  readonly folder: string;
  /** The teacher's files that the learner has been given, or is being given. */
  private known: string[];
  /** What the learner wrote, and in which file. */
  private texts: { readonly path: string; readonly text: string }[] = [];
  private readonly editedCells = new Set<string>();
  private printed = "";
  private count = 0;
  private hasCommitted = false;
  /** The commit from which the copy was made, until its first update. */
  private firstCommit: string | null;

  constructor(
    top: string,
    private readonly kind: (typeof copies)[number],
    private readonly teacher: Teacher,
  ) {
    this.folder = join(top, "learner");
    this.known = Object.keys(teacher.files());
    this.firstCommit = git(teacher.repository, "rev-parse", "HEAD");
    if (kind.startsWith("clone")) {
      git(top, "clone", "-q", "--template=", teacher.repository + (kind === "clone" ? "" : "/"), "learner");
      return;
    }
    cpSync(teacher.repository, this.folder, { recursive: true });
    rmSync(this.at(".git"), { recursive: true });
    if (kind === "archive") return;
    git(this.folder, "init", "-q", "--template=");
    git(this.folder, "remote", "add", "origin", join(top, "own.git"));
    this.commit();
  }

  private at = (path: string): string => join(this.folder, path);
  private read = (path: string): string | null =>
    existsSync(this.at(path)) ? readFileSync(this.at(path), "utf8") : null;
  private hasEdited = (path: string): boolean => this.texts.some((text) => text.path === path);

  private async run(words: string[], stop?: Stop) {
    const outcome = await distlab(this.folder, words, stop);
    this.printed += `\n${outcome.printed}`;
    if (!outcome.isStopped) this.checkNothingIsLost();
    return outcome;
  }

  private commit(): void {
    git(this.folder, "add", "-A");
    git(this.folder, "commit", "-q", "--allow-empty", "-m", "my work");
    this.hasCommitted = true;
  }

  async work(activity: (typeof activities)[number], which: number): Promise<void> {
    const text = `MINE ${(this.count += 1)}.`;
    if (activity === "commit") return this.kind === "archive" ? undefined : this.commit();
    const pattern = activity === "answer" ? /^exercises/ : activity === "edit" ? /^README|^lib/ : /^notebooks/;
    const paths = this.known.filter((path) => pattern.test(path) && existsSync(this.at(path)));
    if (paths.length === 0) return;
    const path = pick(paths, which);
    if (activity === "answer" || activity === "edit") {
      write(this.at(path), `${this.read(path)}// ${text}\n`);
      this.texts = [...this.texts.filter((old) => old.path !== path), { path, text }];
    } else if (activity === "note in the page") {
      const copy = (await this.run(["save", basename(path)])).path;
      if (copy !== null) this.save(relative(this.folder, copy), which, text);
    } else this.save(path, which, activity === "note in Jupyter" ? text : null);
  }

  /** Saves a chapter after a run, as Jupyter does. A note goes into a cell that is there, or into a new one. */
  private save(path: string, which: number, note: string | null): void {
    const notebook = notebookAt(this.at(path));
    const { cells } = notebook;
    const outputs = [{ output_type: "stream", name: "stdout", text: [`run ${this.count}\n`] }];
    for (const cell of cells) if (cell["cell_type"] === "code") Object.assign(cell, { outputs, execution_count: 9 });
    if (note !== null) {
      if (which % 2 === 0)
        cells.splice(1, 0, { id: `n${this.count}`, cell_type: "markdown", metadata: {}, source: "" });
      const cell = which % 2 === 0 ? cells[1]! : pick(cells, which >> 1);
      cell.source = `${sourceOf(cell)}\n${note}`;
      this.editedCells.add(cell.id);
      this.texts.push({ path, text: note });
    }
    for (const cell of cells) cell.source = sourceOf(cell).split(/(?<=\n)/);
    write(this.at(path), `${JSON.stringify(notebook, null, 1)}\n`);
  }

  async update(stop?: Stop): Promise<void> {
    this.known = [...new Set([...Object.keys(this.teacher.files()), ...this.known])];
    if ((await this.run(["update"], stop)).isStopped) return;
    await this.checkTheRestIsTheTeachers();
    this.known = Object.keys(this.teacher.files());
  }

  /** The learner's latest text is where they left it, or where a message said. */
  private checkNothingIsLost(): void {
    const named = this.printed.match(/\.distlab\/\S*\w/g) ?? [];
    for (const { path, text } of this.texts) {
      const isFound = [path, ...named].some((place) => /\.\w+$/.test(place) && this.read(place)?.includes(text));
      expect(isFound, `the text in ${path} is lost; the commands printed:${this.printed}`).toBe(true);
    }
  }

  /** Whatever the learner did not edit equals the teacher's. */
  private async checkTheRestIsTheTeachers(): Promise<void> {
    const files = this.teacher.files();
    if (this.hasUnknownSchedule()) this.texts.push({ path: "SCHEDULE.md", text: "due" });
    for (const path of this.teacher.paths) {
      if (path.endsWith(".ipynb") && path in files) {
        this.checkCells(this.at(path), "in Jupyter");
        this.checkCells((await this.run(["open", basename(path)])).path!, "in the page");
      } else if (!this.hasEdited(path))
        expect(this.read(path), `${path} is not the teacher's`).toBe(files[path] ?? null);
    }
    if (!this.kind.startsWith("clone")) return;
    const commit = git(this.teacher.repository, "rev-parse", "HEAD");
    // If nothing new has come, the learner's commits stay on top of the teacher's.
    const commits = git(this.folder, "rev-list", this.hasCommitted ? "HEAD" : "HEAD^!").split("\n");
    expect(commits, "the clone is not at the teacher's commit").toContain(commit);
    this.hasCommitted = commits[0] !== commit;
  }

  /**
   * The one case in which nothing can tell whose a file is: `handout.json` does not list the teacher's own file, and
   * the commit that the copy was made from has left the history before the copy's first update.
   */
  private hasUnknownSchedule(): boolean {
    const commit = this.firstCommit;
    this.firstCommit = null;
    if (commit === null || this.kind.startsWith("clone")) return false;
    return !git(this.teacher.repository, "rev-list", "HEAD").includes(commit);
  }

  private checkCells(path: string, where: string): void {
    const teachers = Object.values(this.teacher.course.chapters)[0]!;
    const cells = notebookAt(path).cells.filter((cell) => !sourceOf(cell).includes("MINE"));
    for (const cell of cells)
      expect(Object.values(teachers), `a cell ${where} is out of date`).toContain(sourceOf(cell));
    for (const [id, text] of Object.entries(teachers))
      if (!this.editedCells.has(id)) expect(cells.map(sourceOf), `a cell ${where} is missing`).toContain(text);
  }
}
