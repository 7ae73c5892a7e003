/** `distlab new`: a small project with a protocol, its properties, a test and a notebook. */
import { readdirSync, statSync } from "node:fs";
import { copyFile, mkdir, realpath, symlink, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { basename, dirname, join, relative, resolve } from "node:path";
import type { Command } from "commander";
import { linkLibrary } from "../../course/library-link";
import { installedCourse } from "../../course/places";
import { isSamePlace } from "../../course/same-place";
import { nodeTypesFolder } from "../../course/paths";
import type { Context } from "../context";
import { UsageError } from "../errors";
import { columns } from "../terminal";

const notes = `
The folder gets protocol.ts, an election that you can change or replace, a test
and a notebook. Its package.json links to this copy of the course, so nothing is
downloaded. See docs/tutorial.md.`;

/** Hidden files of git and file managers. A folder with only these counts as empty. */
const unseen = [".git", ".DS_Store", ".localized", ".directory", "Thumbs.db", "desktop.ini"];

export function define(command: Command, context: Context): void {
  command
    .argument("<folder>", "a folder that is new or empty")
    .addHelpText("after", notes)
    .action((folder: string) => begin(folder, context));
}

async function begin(typed: string, context: Context): Promise<void> {
  const wanted = resolve(context.cwd, typed);
  const found = statSync(wanted, { throwIfNoEntry: false });
  const inTheWay = found?.isDirectory() === true ? readdirSync(wanted).filter((name) => !unseen.includes(name)) : [];
  if (found?.isDirectory() === false || inTheWay.length > 0) {
    const such = inTheWay.length === 0 ? "" : `: it holds ${inTheWay[0]}${inTheWay.length > 1 ? " and more" : ""}`;
    throw new UsageError(
      `${typed} already exists and is not an empty folder${such}`,
      "Name a folder that is new or empty.",
    );
  }
  await mkdir(wanted, { recursive: true });
  const folder = await realpath(wanted);
  const isPnpm = context.environment["npm_config_user_agent"]?.startsWith("pnpm") === true;
  for (const name of ["protocol.ts", "protocol.test.ts"]) {
    await copyFile(join(context.root, "app/cli/template", name), join(folder, name));
  }
  const files = { ...settings(folder, isPnpm, context), ".gitignore": "node_modules/\n" };
  for (const [name, text] of Object.entries(files)) await writeFile(join(folder, name), text);
  const { writeNotebook } = await import("../own/notebook");
  await writeNotebook(join(folder, "protocol.ts"), { explores: true, simulates: true, runIn: undefined });
  // On a disk without symlinks, such as a USB stick, the user has to run the package manager.
  const isLinked = await linkPackages(folder, context).then(
    () => true,
    () => false,
  );
  tell(typed, isPnpm, isLinked, context);
}

/** The packages that a new project links to, each with its folder, command and script. */
function packagesOf({ root, learner }: Context) {
  // Prefer the path through node_modules: a package manager may keep each version in another folder.
  const installed = installedCourse(learner);
  const course = installed !== undefined && isSamePlace(installed, root) ? installed : root;
  const compiler = dirname(createRequire(join(root, "package.json")).resolve("typescript/package.json"));
  return [
    { name: "distlab", path: course, command: "distlab", script: "app/bin/distlab.mjs" },
    { name: "typescript", path: compiler, command: "tsc", script: "bin/tsc" },
  ] as const;
}

/**
 * Links the library and the commands: without them, `npx` would fetch whatever is published under those names. The
 * course itself is left for `npm install` to link, which would otherwise take all the course's packages for the
 * project's.
 */
async function linkPackages(folder: string, context: Context): Promise<void> {
  linkLibrary({ course: context.root, learner: folder });
  const commands = join(folder, "node_modules/.bin");
  await mkdir(commands, { recursive: true });
  for (const { path, command, script } of packagesOf(context)) {
    const [bin, target] = [join(commands, command), join(path, script)];
    if (process.platform === "win32") {
      await writeFile(`${bin}.cmd`, `@node "${target}" %*\r\n`);
      await writeFile(bin, `#!/bin/sh\nexec node "${target.replaceAll("\\", "/")}" "$@"\n`);
    } else await symlink(relative(commands, target), bin);
  }
}

function settings(folder: string, isPnpm: boolean, context: Context): Readonly<Record<string, string>> {
  const from = (path: string): string => relative(folder, path).replaceAll("\\", "/");
  // Both are links: with "file:" pnpm would make a copy, and npm does not know "link:".
  const links = packagesOf(context).map(
    ({ name, path }) => [name, `${isPnpm ? "link" : "file"}:${from(path)}`] as const,
  );
  const manifest = {
    name: basename(folder)
      .toLowerCase()
      .replaceAll(/[^a-z0-9]+/g, "-"),
    private: true,
    type: "module",
    scripts: { test: "distlab run protocol.test.ts" },
    devDependencies: Object.fromEntries(links),
    // The course is built already, and npm would warn about its script.
    ...(isPnpm ? {} : { allowScripts: { [links[0]![1]]: false } }),
  };
  const compilerOptions = {
    strict: true,
    target: "es2022",
    lib: ["es2023"],
    module: "esnext",
    moduleResolution: "bundler",
    noEmit: true,
    skipLibCheck: true,
    types: ["node"],
    typeRoots: [from(nodeTypesFolder())],
  };
  return { "package.json": json(manifest), "tsconfig.json": json({ compilerOptions }) };
}

const json = (value: object): string => `${JSON.stringify(value, null, 2)}\n`;

function tell(typed: string, isPnpm: boolean, isLinked: boolean, { out, root }: Context): void {
  const [manager, distlab] = isPnpm ? ["pnpm", "pnpm exec distlab"] : ["npm", "npx distlab"];
  const steps = columns([
    ...(isLinked ? [] : [[`${manager} install`, "# links the library and the command"]]),
    [`${distlab} run protocol.ts`, "# draws one run; --open shows it in the page"],
    [`${distlab} explore protocol.ts`, "# checks every run within its bounds"],
    [`${distlab} seeds protocol.ts`, "# checks 1,000 simulated runs"],
    [`${manager} test`, "# runs protocol.test.ts"],
  ]);
  out.line(`Made ${join(typed, "protocol.ts")}, with a test and a notebook. Go to that folder, and then:\n`);
  for (const step of steps) out.line(`  ${step}`);
  out.line(`\nThe tutorial is ${join(root, "docs/tutorial.md")}`);
}
