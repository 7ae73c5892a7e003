/** The course on Windows: a clone as Git for Windows makes it, in a folder with a space and an umlaut. */
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll } from "vitest";
import { Wine } from "./wine";

export const repository = join(import.meta.dirname, "../../..");

export class WindowsCourse {
  readonly root: string;

  constructor(
    readonly wine: Wine,
    folder: string,
  ) {
    this.root = join(folder, "Jörg Müller", "distributed systems");
  }

  /** Clones the last commit, and adds the packages that are installed here, with their programs for Windows. */
  clone(): void {
    const { root } = this;
    execFileSync("git", ["clone", "--quiet", "--config", "core.autocrlf=true", `file://${repository}`, root]);
    // Node's own function takes ten times as long.
    execFileSync("cp", ["-a", join(repository, "node_modules"), root]);
    const options = ["--os=win32", "--cpu=x64", "--ignore-scripts", "--no-save", "--prefer-offline"];
    execFileSync("npm", ["install", "--silent", ...options], { cwd: root });
  }

  /** Takes the build from here: the same for every system. */
  copyBuild(): void {
    for (const folder of ["app/dist", "lib/dist"]) {
      cpSync(join(repository, folder), join(this.root, folder), { recursive: true });
    }
  }

  /** Puts the solution of an exercise in the place of its answer. */
  solve(exercise: string): void {
    const file = `${exercise}.ts`;
    cpSync(join(this.root, "solutions", file), join(this.root, "exercises", file));
  }

  /** Takes back what a learner has done. */
  restore(): void {
    execFileSync("git", ["checkout", "--quiet", "exercises"], { cwd: this.root });
    execFileSync("git", ["clean", "--quiet", "--force", "notebooks"], { cwd: this.root });
  }

  /** Runs `distlab`. @returns what it printed. @throws Error with all of that when it fails */
  async distlab(node: string, ...args: string[]): Promise<string> {
    const { status, output, errors } = await this.wine.run(this.root, node, ["app/bin/distlab.mjs", ...args]);
    if (status === 0) return output;
    throw new Error(`distlab ${args.join(" ")} ended with ${status}:\n${output}\n${errors}`);
  }
}

/** A Windows for the tests of a file. */
export function useWindows(): { readonly wine: Wine; readonly folder: string; readonly course: WindowsCourse } {
  const folder = mkdtempSync(join(tmpdir(), "distlab-windows-"));
  const wine = new Wine(join(folder, "wine"));
  const course = new WindowsCourse(wine, folder);
  beforeAll(async () => {
    mkdirSync(join(folder, "wine"));
    await wine.setUp();
    course.clone();
  });
  afterAll(() => {
    wine.end();
    rmSync(folder, { recursive: true, force: true });
  });
  return { wine, folder, course };
}
