// Locates the course's folder and the learner's folder. The course's own files (chapters, stubs, checks, solutions, the
// programs) may be read-only and are replaced by every update. What the learner writes lies in the learner's folder:
// `exercises/` with the answers, and `.distlab/` with edited and run chapters, progress and predictions. In a checkout
// both are the checkout.
import { accessSync, constants, existsSync, readdirSync, statSync } from "node:fs";
import { homedir } from "node:os";
import { basename, dirname, join, resolve, sep } from "node:path";
import { courseRoot } from "./paths";
import { isSamePlace } from "./same-place";

export interface Places {
  /** The course's own files. Absolute. */
  readonly course: string;
  /** The learner's folder. Absolute; it need not exist yet. */
  readonly learner: string;
}

export interface Whereabouts {
  /** Default: the course that this program belongs to. */
  readonly course?: string;
  /** The working directory. Default: this process's. */
  readonly cwd?: string;
  /** `DISTLAB_HOME` names the learner's folder. Default: this process's. */
  readonly environment?: { readonly [name: string]: string | undefined };
  /** Default: the home folder. */
  readonly home?: string;
}

/** The variable that names the learner's folder. */
export const homeVariable = "DISTLAB_HOME";

/** The folder for the learner's state. Its presence marks a learner's folder. */
export const stateFolder = ".distlab";

/** Where the learner's copies are, below the learner's folder. */
export const copiesFolder = ".distlab/notebooks";

/** The marker file of a project. This file is committed, and keeps the rest of its folder out of git. */
export const projectMark = `${stateFolder}/.gitignore`;

/** Where the course is among a folder's packages: under its own name or, as the manual installs it, as `distlab`. */
export function installedCourse(folder: string): string | undefined {
  const own = join(folder, "node_modules", "distlab-course");
  if (existsSync(own)) return own;
  const short = join(folder, "node_modules", "distlab");
  // Without chapters it is the library alone.
  return existsSync(join(short, "notebooks")) ? short : undefined;
}

/**
 * Finds the course and the learner's folder: the one that `DISTLAB_HOME` names; for a checkout of this user, or one
 * that can be written, the checkout; else the nearest folder at or above the current one that already is a learner's,
 * or whose project has the course among its packages; else the current folder where it is empty; else `distlab` in the
 * home folder.
 */
export function findPlaces(whereabouts: Whereabouts = {}): Places {
  const { course = courseRoot(), cwd = process.cwd(), environment = process.env, home = homedir() } = whereabouts;
  const named = environment[homeVariable];
  if (named !== undefined && named !== "") return { course, learner: resolve(cwd, named) };
  if (!isInstalled(course) && (isWritable(course) || isOwn(course))) return { course, learner: course };
  const known = upwards(cwd).find((folder) => isLearners(folder) || installedCourse(folder) !== undefined);
  return { course, learner: known ?? (isEmpty(cwd) ? resolve(cwd) : join(home, "distlab")) };
}

/** Where cells run and from where they import: the learner's folder, once there is one. */
export const workingFolder = ({ course, learner }: Places): string => (existsSync(learner) ? learner : course);

/**
 * Where the cells of a notebook in this folder run and import from: those of chapters and of the learner's notebooks in
 * the learner's folder, where the answers are; those in the `notebooks/` of a project (`distlab new`) in that project;
 * those of any other notebook beside it, as in Jupyter.
 */
export function cellsFolder(places: Places, folder: string): string {
  const own = [places.learner, places.course].flatMap((place) => [
    place,
    join(place, "notebooks"),
    join(place, stateFolder, "notebooks"),
  ]);
  if (own.some((place) => isSamePlace(place, folder))) return workingFolder(places);
  const isOfProject = basename(folder) === "notebooks" && existsSync(join(dirname(folder), projectMark));
  return isOfProject ? dirname(folder) : folder;
}

/** Whether the course is inside node_modules, where the next install replaces all its files. */
export function isInstalled(course: string): boolean {
  return course.split(sep).includes("node_modules");
}

/** The folder and its ancestors, nearest first. */
function upwards(folder: string): string[] {
  const here = resolve(folder);
  return here === dirname(here) ? [here] : [here, ...upwards(dirname(here))];
}

function isLearners(folder: string): boolean {
  const state = join(folder, stateFolder);
  return existsSync(state) && (isOwn(state) || isWritable(state));
}

/** Whether this user owns the folder. It then holds the user's answers, even on a read-only disk. */
function isOwn(folder: string): boolean {
  return statSync(folder).uid === process.getuid?.();
}

/** Whether something can be made in a folder, or a file changed, as far as permissions say. */
export function isWritable(path: string): boolean {
  try {
    accessSync(path, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

function isEmpty(folder: string): boolean {
  try {
    return readdirSync(folder).length === 0;
  } catch {
    return false;
  }
}
