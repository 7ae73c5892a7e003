// Runs the steps of a build whose inputs have changed. app/dist/.built records each step's files and their hash.
import { hash as digest } from "node:crypto";
import { existsSync, readFileSync, readdirSync, renameSync, statSync, writeFileSync } from "node:fs";
import { join, relative, resolve } from "node:path";

/**
 * @typedef {object} Step
 * @property {string[]} after the steps that must run first; list those of their outputs that matter in `inputs`
 * @property {string[]} inputs files and folders, relative to the course
 * @property {(options: { lostOutput: boolean }) => Promise<StepResult>} run `lostOutput`: an earlier output is missing
 *
 * @typedef {object} StepResult
 * @property {string[]} outputs the files and folders that the step wrote
 * @property {{ inputs: object }[]} [metafiles] esbuild's reports, whose inputs become inputs of the step
 */

const recordFile = "app/dist/.built";

/** Folders whose files may be bundled. They are watched for edits during a build, like every declared input. */
const sourceFolders = ["lib", "app"];

/** Entries to skip when listing a folder: hidden files, packages, and the output of other steps. */
const excludedPattern = /\/(?:\.[^/]*|node_modules|dist|dist\/browser|dist\/bundled)$/;
const isSource = (path) => !/(?:^|\/)(?:dist|node_modules)(?:\/|$)/.test(path);

export class BuildGraph {
  #root;
  #steps;
  /** Named groups of steps: each target's name, with the names of its steps. */
  #targets;
  /** The last finished run of each step, by name: the hash of its inputs, the files that it bundled, its outputs. */
  #records;
  /** File hashes by path, valid until a step finishes. */
  #hashes = new Map();
  /** The promise of each step that has been started, by name. */
  #stepPromises = new Map();
  /** Each source file's timestamps before the first step ran. */
  #timestamps;

  /** @param {string} root @param {{ steps: Record<string, Step>, targets: Record<string, string[]> }} plan */
  constructor(root, { steps, targets }) {
    [this.#root, this.#steps, this.#targets] = [root, steps, targets];
    try {
      this.#records = { ...JSON.parse(readFileSync(join(root, recordFile), "utf8")) };
    } catch {
      this.#records = {};
    }
  }

  /** The steps of these targets, with all that they depend on. */
  #stepsOf(targets) {
    const names = targets.flatMap((name) => {
      if (Object.hasOwn(this.#targets, name)) return this.#stepsOf(this.#targets[name]);
      if (Object.hasOwn(this.#steps, name)) return [...this.#stepsOf(this.#steps[name].after), name];
      const targetNames = Object.keys({ ...this.#targets, ...this.#steps }).join(", ");
      throw new Error(`The build has no target ${JSON.stringify(name)}. Its targets are: ${targetNames}.`);
    });
    return [...new Set(names)];
  }

  /** Whether every step of these targets has run to its end, even if a source has changed since. */
  wasBuilt(targets) {
    return this.#stepsOf(targets).every((name) => this.#records[name] !== undefined);
  }

  /** The steps of these targets that are out of date. */
  stale(targets) {
    return this.#stepsOf(targets).filter((name) => !this.#isFresh(name));
  }

  /** The files that esbuild has bundled, in all steps. A package is represented by its package.json. */
  bundled() {
    return Object.keys(this.#steps).flatMap((name) => this.#records[name]?.bundled ?? []);
  }

  /** Runs the stale steps of these targets, independent ones at the same time. The caller holds the build's lock. */
  async build(targets) {
    const sources = [...sourceFolders, ...Object.values(this.#steps).flatMap(({ inputs }) => inputs)].filter(isSource);
    this.#timestamps ??= new Map(this.#expandFolders(sources).map((path) => [path, this.#timestamp(path)]));
    // After a failure the other steps still finish, so that none of them writes without the lock.
    const results = await Promise.allSettled(this.#stepsOf(targets).map((name) => this.#start(name)));
    const failure = results.find((result) => result.status === "rejected");
    if (failure !== undefined) throw failure.reason;
  }

  #start(name) {
    if (!this.#stepPromises.has(name)) this.#stepPromises.set(name, this.#run(name));
    return this.#stepPromises.get(name);
  }

  async #run(name) {
    const { after, inputs, run } = this.#steps[name];
    await Promise.all(after.map((dependency) => this.#start(dependency)));
    if (this.#isFresh(name)) return;
    const lostOutput = this.#hasMissingOutput(name);
    const initialInputs = this.#expandFolders(inputs);
    // A step that fails or is killed stays stale, even if the edit that caused it is undone.
    this.#saveRecord(name, undefined);
    const { outputs, metafiles = [] } = await run({ lostOutput });
    this.#hashes.clear();
    const bundled = this.#bundledFiles(metafiles);
    const files = this.#expandFolders([...inputs, ...bundled]);
    const hash = this.#hash(files);
    const wasEditedDuringStep = [...initialInputs, ...files].some((path) => this.#wasEdited(path, inputs));
    const outputFiles = this.#expandFolders(outputs.map((path) => this.#relative(path)));
    // A null hash keeps the step stale (see `#isFresh`): its outputs may have been made from the text before the edit.
    this.#saveRecord(name, { hash: wasEditedDuringStep ? null : hash, bundled, outputs: outputFiles });
  }

  /** Whether a source file has changed since the build began. @param inputs the step's declared inputs */
  #wasEdited(path, inputs) {
    const isWatched = [...sourceFolders, ...inputs].some((input) => `${path}/`.startsWith(`${input}/`));
    return isWatched && isSource(path) && this.#timestamp(path) !== this.#timestamps.get(path);
  }

  #isFresh(name) {
    const { hash, bundled = [] } = this.#records[name] ?? {};
    if (typeof hash !== "string" || this.#hasMissingOutput(name)) return false;
    return hash === this.#hash(this.#expandFolders([...this.#steps[name].inputs, ...bundled]));
  }

  #hasMissingOutput(name) {
    return (this.#records[name]?.outputs ?? []).some((path) => !existsSync(`${this.#root}/${path}`));
  }

  #saveRecord(name, record) {
    this.#records[name] = record;
    const path = join(this.#root, recordFile);
    writeFileSync(`${path}.new`, JSON.stringify(this.#records));
    renameSync(`${path}.new`, path);
  }

  #relative(path) {
    return relative(this.#root, resolve(this.#root, path)).replaceAll("\\", "/");
  }

  #bundledFiles(metafiles) {
    // Skip esbuild's virtual modules, whose paths are `namespace:name` or `<stdin>`.
    const paths = metafiles
      .flatMap(({ inputs }) => Object.keys(inputs))
      .filter((path) => !/^(?:<|[^/]{2,}:)/.test(path));
    const files = paths.flatMap((path) => {
      const packageMatch = /^.*node_modules\/(?:@[^/]+\/)?[^/]+\//.exec(path);
      // For `x/index.ts`, also track `x.ts`: if that file is created, imports resolve to it instead.
      return packageMatch ? [`${packageMatch[0]}package.json`] : [path, path.replace(/\/index(\.tsx?)$/, "$1")];
    });
    return [...new Set(files)];
  }

  /** Replaces each folder by the files below it. A missing file stays in the list. */
  #expandFolders(paths) {
    const listFiles = (folder) =>
      readdirSync(join(this.#root, folder), { withFileTypes: true }).flatMap((entry) => {
        const path = `${folder}/${entry.name}`;
        if (excludedPattern.test(path)) return [];
        return entry.isFile() ? [path] : expand(path);
      });
    const expand = (path) => (this.#stat(path)?.isDirectory() ? listFiles(path) : [path]);
    return [...new Set([...new Set(paths)].flatMap(expand))].toSorted();
  }

  #stat(path) {
    return statSync(resolve(this.#root, path), { throwIfNoEntry: false });
  }

  /** A file's modification times and size as one string; undefined for a missing file. */
  #timestamp(path) {
    const stat = this.#stat(path);
    return stat && `${stat.mtimeMs} ${stat.ctimeMs} ${stat.size}`;
  }

  #hash(files) {
    for (const path of files) if (!this.#hashes.has(path)) this.#hashes.set(path, this.#hashFile(path));
    return hashOf(files.map((path) => `${path} ${this.#hashes.get(path)}`).join("\n"));
  }

  /** Hashes a file with LF line endings, so that a Windows checkout gives the same hash. */
  #hashFile(path) {
    try {
      const bytes = readFileSync(resolve(this.#root, path));
      return hashOf(bytes.includes("\r\n") ? bytes.toString().replaceAll("\r\n", "\n") : bytes);
    } catch (error) {
      if (error.code === "ENOENT") return "missing";
      throw error;
    }
  }
}

const hashOf = (text) => digest("sha256", text);
