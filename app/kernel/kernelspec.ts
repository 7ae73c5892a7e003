/**
 * Installs and removes the course's Jupyter kernelspec. Needs no Python: a kernelspec is a folder with a `kernel.json`
 * in Jupyter's data folder.
 *
 * The notebooks name the kernel `tslab`, so that they also open where only stock tslab is installed. The course's
 * kernelspec is installed under that name in the user's data folder, which takes priority over the system's. An
 * existing kernelspec there is backed up, and restored on removal.
 *
 * Source: https://jupyter-client.readthedocs.io/en/stable/kernels.html#kernel-specs and, for the folders,
 * https://docs.jupyter.org/en/stable/use/jupyter-directories.html#data-files.
 */
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { basename, delimiter, dirname, isAbsolute, join, relative } from "node:path";
import { messageOf } from "../../lib/base/text/error-message";
import { findCourseFolders, installedCourse } from "../course/folders";
import { isSamePath } from "../course/same-path";
import { courseRoot, launcherPath } from "../course/paths";
import { kernelNodeOptions } from "./client/process";

const kernelName = "tslab";

export interface KernelspecOptions {
  /** Jupyter's data folder. Default: the user's, by Jupyter's own rules. */
  readonly dir?: string;
}

export interface KernelspecResult {
  /** The kernelspec's folder. */
  readonly folder: string;
  /** True when something was written or removed. */
  readonly changed: boolean;
  /** Sentences that say what was done. */
  readonly messages: readonly string[];
}

/** The system settings that determine the data folder; a parameter, so that other platforms can be tested. */
export interface SystemSettings {
  readonly platform: NodeJS.Platform;
  readonly env: { readonly [name: string]: string | undefined };
  readonly home: string;
}

interface KernelJson {
  readonly argv?: readonly string[];
  readonly display_name?: string;
  readonly env?: object;
  readonly metadata?: { readonly distlab?: { readonly root?: string } };
}

function currentSystem(): SystemSettings {
  return { platform: process.platform, env: process.env, home: homedir() };
}

/** The user's Jupyter data folder. */
export function jupyterDataFolder({ platform, env, home }: SystemSettings = currentSystem()): string {
  const configuredFolder = env["JUPYTER_DATA_DIR"];
  if (configuredFolder !== undefined && configuredFolder !== "") return configuredFolder;
  const platformDirs = /^(1|true|yes|on|y)$/i.test(env["JUPYTER_PLATFORM_DIRS"] ?? "");
  if (platform === "darwin")
    return join(home, platformDirs ? "Library/Application Support/Jupyter" : "Library/Jupyter");
  if (platform === "win32") {
    if (platformDirs) return join(env["LOCALAPPDATA"] ?? join(home, "AppData/Local"), "Jupyter");
    const appData = env["APPDATA"];
    return appData === undefined || appData === "" ? join(home, ".jupyter", "data") : join(appData, "jupyter");
  }
  const data = env["XDG_DATA_HOME"];
  return join(data === undefined || data === "" ? join(home, ".local", "share") : data, "jupyter");
}

interface KernelspecPaths {
  readonly folder: string;
  /** The backup of a replaced kernelspec; outside `kernels`, where Jupyter would list it. */
  readonly backupFolder: string;
}

function pathsOf({ dir = jupyterDataFolder() }: KernelspecOptions): KernelspecPaths {
  return { folder: join(dir, "kernels", kernelName), backupFolder: join(dir, "distlab", "kernels", kernelName) };
}

/** The kernelspec in a folder; undefined when there is none, an empty one when it cannot be read. */
function readSpec(folder: string): KernelJson | undefined {
  const path = join(folder, "kernel.json");
  if (!existsSync(path)) return existsSync(folder) ? {} : undefined;
  try {
    const value: unknown = JSON.parse(readFileSync(path, "utf8"));
    return typeof value === "object" && value !== null ? (value as KernelJson) : {};
  } catch {
    return {};
  }
}

function isCourseSpec(spec: KernelJson | undefined): boolean {
  return spec?.metadata?.distlab !== undefined;
}

/** A path that survives updates: through the learner's node_modules, since pnpm's real paths include the version. */
function stablePath(path: string): string {
  const { course, learner } = findCourseFolders();
  const installedFolder = installedCourse(learner);
  const isThisCourse = installedFolder !== undefined && isSamePath(installedFolder, course);
  return isThisCourse ? join(installedFolder, relative(course, path)) : path;
}

/**
 * This Node as the PATH names it. Homebrew and others link to a folder that is named after the version, and remove that
 * folder at an upgrade. The links of fnm last only as long as one shell.
 */
function stableNodePath(): string {
  const links = (process.env["PATH"] ?? "")
    .split(delimiter)
    .filter((folder) => isAbsolute(folder) && !folder.includes("fnm_multishells"))
    .map((folder) => join(folder, basename(process.execPath)));
  return links.find((path) => existsSync(path) && isSamePath(path, process.execPath)) ?? process.execPath;
}

/** The content of `kernel.json`. */
export function kernelJson(): object {
  return {
    argv: [stableNodePath(), ...kernelNodeOptions, stablePath(launcherPath()), "--config-path", "{connection_file}"],
    display_name: "TypeScript",
    language: "typescript",
    // An interrupt message always reaches the kernel, whereas a signal cannot stop a loop that follows an `await`.
    interrupt_mode: "message",
    env: {},
    metadata: { debugger: false, supported_encryption: "curve", distlab: { root: courseRoot() } },
  };
}

/**
 * Installs the course's kernel for this user, or brings an older installation up to date.
 * @throws Error when the course is not built, or the folder cannot be written
 */
export function installKernelspec(options: KernelspecOptions = {}): KernelspecResult {
  const { folder, backupFolder } = pathsOf(options);
  const messages: string[] = [];
  const existingSpec = readSpec(folder);
  // The user may have added environment variables to the course's kernelspec.
  const env = (isCourseSpec(existingSpec) ? existingSpec?.env : undefined) ?? {};
  const json = `${JSON.stringify({ ...kernelJson(), env }, undefined, 2)}\n`;
  try {
    if (existingSpec !== undefined && !isCourseSpec(existingSpec))
      messages.push(backUpSpec(existingSpec, folder, backupFolder));
    mkdirSync(folder, { recursive: true });
    const path = join(folder, "kernel.json");
    const isUpToDate = existsSync(path) && readFileSync(path, "utf8") === json;
    if (isUpToDate)
      return { folder, changed: false, messages: [`The kernel "${kernelName}" is installed already in ${folder}.`] };
    // An atomic write, so that Jupyter never reads half a file.
    writeFileSync(`${path}.new`, json);
    renameSync(`${path}.new`, path);
  } catch (error) {
    throw new Error(`the kernel cannot be installed in ${folder}: ${messageOf(error)}`, { cause: error });
  }
  const previousRoot = existingSpec?.metadata?.distlab?.root;
  if (previousRoot !== undefined && previousRoot !== courseRoot())
    messages.push(`It belonged to the course in ${previousRoot} before.`);
  messages.unshift(`Installed the kernel "${kernelName}" ("TypeScript") in ${folder}.`);
  return { folder, changed: true, messages };
}

/** Moves another program's kernelspec to the backup folder. @returns a message for the user */
function backUpSpec(spec: KernelJson, folder: string, backupFolder: string): string {
  // An older backup gets another name, so that removal restores the kernelspec that the user had last.
  if (existsSync(backupFolder)) renameSync(backupFolder, `${backupFolder}-${Date.now()}`);
  mkdirSync(dirname(backupFolder), { recursive: true });
  renameSync(folder, backupFolder);
  const subject = spec.display_name === undefined ? "A kernelspec" : `The kernel "${spec.display_name}"`;
  return `${subject} that was there is kept in ${backupFolder}; removing ours brings it back.`;
}

/**
 * Removes the course's kernelspec, and restores the backup if there is one. Never removes another kernelspec.
 * @throws Error when the folder cannot be written
 */
export function removeKernelspec(options: KernelspecOptions = {}): KernelspecResult {
  const { folder, backupFolder } = pathsOf(options);
  const existingSpec = readSpec(folder);
  if (existingSpec !== undefined && !isCourseSpec(existingSpec)) {
    return { folder, changed: false, messages: [`The kernel "${kernelName}" in ${folder} is not ours, so it stays.`] };
  }
  try {
    const hasBackup = existsSync(backupFolder);
    if (existingSpec !== undefined) rmSync(folder, { recursive: true, maxRetries: 5 });
    if (hasBackup) {
      mkdirSync(dirname(folder), { recursive: true });
      renameSync(backupFolder, folder);
    }
    if (existingSpec === undefined && !hasBackup) {
      return { folder, changed: false, messages: [`No kernel "${kernelName}" of ours is installed in ${folder}.`] };
    }
    const messages = existingSpec === undefined ? [] : [`Removed the kernel "${kernelName}" from ${folder}.`];
    if (hasBackup)
      messages.push(`The kernel "${readSpec(folder)?.display_name ?? kernelName}" that was there before is back.`);
    return { folder, changed: true, messages };
  } catch (error) {
    throw new Error(`the kernel cannot be removed from ${folder}: ${messageOf(error)}`, { cause: error });
  }
}
