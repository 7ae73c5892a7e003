/** `distlab update`: updates the course and preserves the learner's work. */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Command } from "commander";
import { Checkout } from "../../course/git";
import { isInstalled } from "../../course/folders";
import type { Context } from "../context";
import { CommandError } from "../errors";
import { formatCount } from "../terminal";

type UpdateContext = Pick<Context, "root" | "learner" | "out" | "error">;

const helpFooter = `
Only files that the course has changed since your last update are touched. Your own
commits stay on their branch.

Your answers stay in exercises/, also where the course has a new stub. Chapters that you
have edited get the course's changes and keep yours. An update that is cut off is
finished by the next command.

A handout is updated from your teacher's repository.`;

export function define(command: Command, context: UpdateContext): void {
  command
    .option("--from <url>", "in a handout: your teacher's git repository, which is remembered")
    .addHelpText("after", helpFooter)
    .action(({ from }: { readonly from?: string }) => update(context, from));
}

/** @param from for a handout, the URL of the teacher's git repository */
async function update(context: UpdateContext, from?: string): Promise<void> {
  const { root, learner, out, error } = context;
  if (!isInstalled(root)) await requireGit(root);
  const repository = await teachersRepository(root, from);
  if (repository === null && isInstalled(root)) {
    out.line(`A newer course comes with the package:\n  ${reinstallCommand(learner)}`);
    out.line(`Your answers and notebooks stay: they are in ${learner}`);
    return;
  }
  error.line(repository === null ? "Fetching the newest course …" : `Fetching the newest handout from ${repository} …`);
  const { updateCourse } = await import("../../work/disk/unfinished-update");
  const { UpdateError } = await import("../../work/disk/update/journal");
  const changed = await updateCourse(root, repository, (line) => out.line(line)).catch((failure: unknown) => {
    throw failure instanceof UpdateError ? new CommandError(failure.message, failure.remedy) : failure;
  });
  const news = changed === 0 ? "" : `: ${formatCount(changed, "file")} changed`;
  out.line(`This is the newest ${repository === null ? "course" : "handout"}${news}.`);
  if (changed === 0) return;
  installAndBuild(root);
  out.line("If the course is running (npm start, or Jupyter), stop it and start it again.");
}

/** @throws CommandError with git's own reason, if it is missing or refuses to work in the course's folder */
async function requireGit(root: string): Promise<void> {
  const git = new Checkout(root);
  await git.run(existsSync(join(root, ".git")) ? "rev-parse" : "--version").catch(async ({ message }: Error) => {
    const isMissing = (await git.tryRun("--version")) === null;
    throw new CommandError(
      `the course could not be updated: ${message}`,
      isMissing ? "Install git (https://git-scm.com), and update again in a new terminal." : "Nothing has changed.",
    );
  });
}

/**
 * The repository from which a handout (the copy of the course that a teacher gives out) is updated.
 * @returns null if the course is not a handout, or is a clone of that repository
 */
async function teachersRepository(root: string, from?: string): Promise<string | null> {
  const { readManifest } = await import("../../work/disk/handout-files");
  const { isSameRepository } = await import("../../work/disk/update/handout");
  const manifest = await readManifest(root).catch((failure: Error) => {
    throw new CommandError(`the handout could not be updated: ${failure.message}`);
  });
  if (manifest === null && from !== undefined)
    throw new CommandError("--from is for a handout, and this course has no handout.json");
  if (manifest === null) return null;
  const git = new Checkout(root);
  const origin = (await git.isTopLevel()) ? await git.tryRun("remote", "get-url", "origin") : null;
  const repository = from ?? manifest.updatesFrom ?? origin;
  if (repository === null)
    throw new CommandError(
      "this handout names no repository for updates",
      "Ask your teacher for its address, and run: distlab update --from ADDRESS",
    );
  return origin !== null && isSameRepository(repository, origin) ? null : repository;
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

/** Runs the updated CLI once, so that it installs packages and builds while still online. It prints its own errors. */
function installAndBuild(root: string): void {
  const program = join(root, "app/bin/distlab.mjs");
  if (existsSync(program))
    spawnSync(process.execPath, [program, "--version"], { stdio: ["ignore", "ignore", "inherit"] });
}
