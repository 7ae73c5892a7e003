/** `distlab update`: updates the course and preserves the learner's work. */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Command } from "commander";
import { Checkout } from "../../course/git";
import { isInstalled } from "../../course/places";
import type { Updated } from "../../work/disk/update";
import type { Context } from "../context";
import { CommandError } from "../errors";
import { counted } from "../terminal";

const notes = `
Your answers stay in exercises/, also where the course has a new stub. Chapters that you
have edited or run keep your changes; the page shows what is new. An update that is cut
off is ended or taken back by the next command.

A handout is updated from your teacher's repository. Files that you have edited stay.`;

export function define(command: Command, context: Context): void {
  command
    .option("--from <url>", "in a handout: your teacher's git repository, which is remembered")
    .addHelpText("after", notes)
    .action(({ from }: { readonly from?: string }) => update(context, from));
}

async function update(context: Context, from?: string): Promise<void> {
  const { root, learner, out, error } = context;
  if (await updatedAsHandout(context, from)) return;
  if (isInstalled(root)) {
    out.line(`A newer course comes with the package:\n  ${installation(learner)}`);
    out.line(`Your answers and notebooks stay: they are in ${learner}`);
    return;
  }
  error.line("Fetching the newest course …");
  const { updateCourse, UpdateError } = await import("../../work/disk/update");
  let updated: Updated;
  try {
    updated = await updateCourse(root);
  } catch (failure) {
    if (failure instanceof UpdateError) throw new CommandError(failure.message, failure.remedy);
    throw failure;
  }
  tell(updated, context);
  if (updated.commits > 0) prepare(root);
}

/** False if this is no handout, or a clone that follows the teacher's repository by itself. */
async function updatedAsHandout({ root, out, error }: Context, from?: string): Promise<boolean> {
  const { readManifest, updateHandout } = await import("../../work/disk/handout-files");
  const manifest = await readManifest(root).catch(refuse);
  if (manifest === null && from !== undefined)
    throw new CommandError("--from is for a handout, and this course has no handout.json");
  if (manifest === null) return false;
  const git = new Checkout(root);
  const origin = (await git.isTop()) ? await git.ask("remote", "get-url", "origin") : null;
  const repository = from ?? manifest.updatesFrom ?? origin;
  if (repository === null)
    throw new CommandError(
      "this handout names no repository for updates",
      "Ask your teacher for its address, and run: distlab update --from ADDRESS",
    );
  if (repository === origin) return false;
  error.line(`Fetching the newest handout from ${repository} …`);
  const { changed, skipped } = await updateHandout(root, repository).catch(refuse);
  out.line(`This is the newest handout: ${counted(changed, "file")} changed.`);
  for (const path of skipped)
    out.line(`  ${path}: your version stays. To get your teacher's, rename yours and update again`);
  if (changed > 0) prepare(root);
  return true;
}

function refuse(failure: unknown): never {
  throw new CommandError(
    `the handout could not be updated: ${failure instanceof Error ? failure.message : String(failure)}`,
  );
}

/** The command that reinstalls the course, from the dependency in the learner's package.json. */
function installation(learner: string): string {
  const path = join(learner, "package.json");
  const about = (existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : {}) as Partial<
    Record<"dependencies" | "devDependencies", { readonly [name: string]: string }>
  >;
  const packages = { ...about.devDependencies, ...about.dependencies };
  const name = ["distlab", "distlab-course"].find((one) => packages[one] !== undefined);
  if (name === undefined) return "npm install --global PACKAGE, or as you installed it the first time";
  const from = packages[name]!;
  if (from.startsWith("file:")) return `npm install ${name}@file:PACKAGE    (the newer package's file)`;
  return `npm install ${name}@${from.replace(/^[\d^~*].*/, "latest")}`;
}

function tell({ commits, answers, chapters, branch }: Updated, { out }: Context): void {
  if (commits === 0) return out.line("This is the newest course.");
  out.line(`The course is the newest now: ${counted(commits, "change")} came.`);
  for (const { path, kept } of answers) {
    if (kept === null) out.line(`  ${path}: your answer is in its place; the new stub is test/${path}`);
    else out.line(`  ${path}: the course has this exercise no more; your answer is in ${kept}`);
  }
  for (const path of chapters) {
    out.line(`  ${path}: what you had edited there is in your own copy, which the page and distlab run show`);
  }
  if (branch === null) return;
  out.line(`Your own commits are on the branch ${branch}. Your answers are here as uncommitted changes.`);
}

/** Runs the updated program once, so that it installs and builds while online. It reports failures itself. */
function prepare(root: string): void {
  const program = join(root, "app/bin/distlab.mjs");
  if (existsSync(program))
    spawnSync(process.execPath, [program, "--version"], { stdio: ["ignore", "ignore", "inherit"] });
}
