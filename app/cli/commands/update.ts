/** `distlab update`: updates the course and preserves the learner's work. */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Command } from "commander";
import { Checkout } from "../../course/git";
import { isInstalled } from "../../course/folders";
import type { CourseUpdateResult } from "../../work/disk/update";
import type { Context } from "../context";
import { CommandError } from "../errors";
import { formatCount } from "../terminal";

const helpFooter = `
Your answers stay in exercises/, also where the course has a new stub. Chapters that you
have edited or run keep your changes; the page shows what is new. An update that is cut
off is ended or taken back by the next command.

A handout is updated from your teacher's repository. Files that you have edited stay.`;

export function define(command: Command, context: Context): void {
  command
    .option("--from <url>", "in a handout: your teacher's git repository, which is remembered")
    .addHelpText("after", helpFooter)
    .action(({ from }: { readonly from?: string }) => update(context, from));
}

/** @param from for a handout, the URL of the teacher's git repository */
async function update(context: Context, from?: string): Promise<void> {
  const { root, learner, out, error } = context;
  if (await tryUpdateHandout(context, from)) return;
  if (isInstalled(root)) {
    out.line(`A newer course comes with the package:\n  ${reinstallCommand(learner)}`);
    out.line(`Your answers and notebooks stay: they are in ${learner}`);
    return;
  }
  error.line("Fetching the newest course …");
  const { updateCourse, UpdateError } = await import("../../work/disk/update");
  let result: CourseUpdateResult;
  try {
    result = await updateCourse(root);
  } catch (failure) {
    if (failure instanceof UpdateError) throw new CommandError(failure.message, failure.remedy);
    throw failure;
  }
  printSummary(result, context);
  if (result.commits > 0) installAndBuild(root);
}

/**
 * Updates a handout (the copy of the course that a teacher gives out) from the teacher's repository.
 * @returns false if the course is not a handout, or is a clone of that repository and so is updated through git
 */
async function tryUpdateHandout({ root, out, error }: Context, from?: string): Promise<boolean> {
  const { readManifest, updateHandout } = await import("../../work/disk/handout-files");
  const manifest = await readManifest(root).catch(throwHandoutError);
  if (manifest === null && from !== undefined)
    throw new CommandError("--from is for a handout, and this course has no handout.json");
  if (manifest === null) return false;
  const git = new Checkout(root);
  const origin = (await git.isTopLevel()) ? await git.tryRun("remote", "get-url", "origin") : null;
  const repository = from ?? manifest.updatesFrom ?? origin;
  if (repository === null)
    throw new CommandError(
      "this handout names no repository for updates",
      "Ask your teacher for its address, and run: distlab update --from ADDRESS",
    );
  if (repository === origin) return false;
  error.line(`Fetching the newest handout from ${repository} …`);
  const { changed, skipped } = await updateHandout(root, repository).catch(throwHandoutError);
  out.line(`This is the newest handout: ${formatCount(changed, "file")} changed.`);
  for (const path of skipped)
    out.line(`  ${path}: your version stays. To get your teacher's, rename yours and update again`);
  if (changed > 0) installAndBuild(root);
  return true;
}

function throwHandoutError(failure: unknown): never {
  throw new CommandError(
    `the handout could not be updated: ${failure instanceof Error ? failure.message : String(failure)}`,
  );
}

/** The command that reinstalls the course, from the dependency in the learner's package.json. */
function reinstallCommand(learner: string): string {
  const path = join(learner, "package.json");
  const manifest = (existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : {}) as Partial<
    Record<"dependencies" | "devDependencies", { readonly [name: string]: string }>
  >;
  const packages = { ...manifest.devDependencies, ...manifest.dependencies };
  const name = ["distlab", "distlab-course"].find((candidate) => packages[candidate] !== undefined);
  if (name === undefined) return "npm install --global PACKAGE, or as you installed it the first time";
  const versionSpec = packages[name]!;
  if (versionSpec.startsWith("file:")) return `npm install ${name}@file:PACKAGE    (the newer package's file)`;
  return `npm install ${name}@${versionSpec.replace(/^[\d^~*].*/, "latest")}`;
}

function printSummary({ commits, answers, chapters, branch }: CourseUpdateResult, { out }: Context): void {
  if (commits === 0) return out.line("This is the newest course.");
  out.line(`The course is the newest now: ${formatCount(commits, "change")} came.`);
  for (const { path, kept: backupPath } of answers) {
    if (backupPath === null) out.line(`  ${path}: your answer is in its place; the new stub is test/${path}`);
    else out.line(`  ${path}: the course has this exercise no more; your answer is in ${backupPath}`);
  }
  for (const path of chapters) {
    out.line(`  ${path}: what you had edited there is in your own copy, which the page and distlab run show`);
  }
  if (branch === null) return;
  out.line(`Your own commits are on the branch ${branch}. Your answers are here as uncommitted changes.`);
}

/** Runs the updated CLI once, so that it installs packages and builds while still online. It prints its own errors. */
function installAndBuild(root: string): void {
  const program = join(root, "app/bin/distlab.mjs");
  if (existsSync(program))
    spawnSync(process.execPath, [program, "--version"], { stdio: ["ignore", "ignore", "inherit"] });
}
