/** Reads the exports of a user's file for `distlab run`, `explore` and `seeds`, and formats its errors. */
import { basename } from "node:path";
import { toSimulation } from "distlab";
import type { AnyProtocol, CheckSeedsOptions, ExploreOptions, Property } from "distlab";
import { CommandError } from "../errors";

export interface OwnFile {
  /** The default export, if it holds options for `explore`. */
  readonly setup: ExploreOptions | undefined;
  /** The options for `checkSeeds`: exported by the file, or derived from `setup`. */
  readonly seeds: CheckSeedsOptions | undefined;
  /** Where the file has its own function `run`, if it has one. */
  readonly runIn: "default export" | "named export" | undefined;
  /** Whether it seems to be meant for these commands. If not, it is a program. */
  readonly isMeant: boolean;
  /** Warnings about exports that no command reads. */
  readonly remarks: readonly string[];
}

type Exports = Partial<ExploreOptions & CheckSeedsOptions> & { readonly model?: unknown; readonly start?: unknown };

type Module = Exports & { readonly default?: Exports };

const isProperty = (value: unknown): boolean => typeof (value as Partial<Property> | null)?.holds === "function";

/** Imports the file, which runs it. @param url the bundle's URL */
export async function load(url: string): Promise<OwnFile> {
  process.setSourceMapsEnabled(true);
  const named = (await import(url)) as Module;
  const file = read(named);
  return { ...file, remarks: remarksOn(named, file) };
}

function read(named: Module): Omit<OwnFile, "remarks"> {
  const given = named.default ?? {};
  if (typeof given.run === "function") {
    return { setup: undefined, seeds: given as CheckSeedsOptions, runIn: "default export", isMeant: true };
  }
  const setup = given.protocol === undefined && given.model === undefined ? undefined : (given as ExploreOptions);
  if (typeof named.run === "function") {
    const seeds = setup === undefined ? { ...named, default: undefined, run: named.run } : { run: named.run };
    return { setup, seeds, runIn: "named export", isMeant: true };
  }
  const isMeant =
    setup !== undefined ||
    named.protocol !== undefined ||
    given.start !== undefined ||
    [given.properties].flat().some(isProperty);
  return { setup, seeds: given.protocol && seedsOf(given as ExploreOptions), runIn: undefined, isMeant };
}

const optionNames = ["faults", "within", "firings", "network", "time", "clients", "knockedOut", "check"];

/** Warns about options and properties that are exported outside the default export, where no command reads them. */
function remarksOn(named: Module, { setup, runIn }: Omit<OwnFile, "remarks">): readonly string[] {
  // The file's own `run` function may use them.
  if (setup === undefined || runIn !== undefined) return [];
  const used: { readonly [option: string]: unknown } = { ...setup };
  const protocols = [setup.protocol, ...Object.values(setup.protocol ?? {})] as readonly (
    | Partial<AnyProtocol>
    | undefined
  )[];
  const onCards = protocols.flatMap((each) => [each?.contract?.safety, each?.contract?.liveness].flat());
  const checked: readonly unknown[] = Array.isArray(setup.properties) ? setup.properties : onCards;
  const isUnchecked = (value: unknown): boolean => isProperty(value) && !checked.includes(value);
  return Object.entries(named).flatMap(([name, value]) => {
    if (name !== "default" && [value].flat().some(isUnchecked)) {
      return `The export \`${name}\` is not checked. List it in the default export: { protocol, properties: […] }.`;
    }
    if (!optionNames.includes(name) || used[name] !== undefined) return [];
    return `The export \`${name}\` is not read. Move it into the default export: { protocol, ${name} }.`;
  });
}

function seedsOf(setup: ExploreOptions): CheckSeedsOptions {
  const simulation = toSimulation(setup);
  return { run: () => simulation, ...(setup.time === "asynchronous" ? { time: setup.time } : {}) };
}

const example = "export default { protocol, properties, faults }";

/** @throws Error where the file has nothing to explore */
export function toExplore({ setup }: OwnFile): ExploreOptions {
  if (setup === undefined) throw new Error(`its default export has no protocol; write ${example}`);
  return setup;
}

/** @throws Error where the file has nothing to simulate */
export function toSimulate({ setup, seeds }: OwnFile): CheckSeedsOptions {
  if (seeds !== undefined) return seeds;
  if (setup !== undefined) throw new Error("a plain model cannot be simulated; use distlab explore");
  throw new Error(`its default export has no protocol and no function run; write ${example}`);
}

/** An error's message, with the line in the user's code if the stack has one. */
export function withLine(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const missing = /does not provide an export named '(.+)'|Named export '(.+?)' not found/.exec(error.message);
  if (missing) return `distlab has no function or value ${missing[1] ?? missing[2]}`;
  const { stack = "" } = error.cause instanceof Error ? error.cause : error;
  // Source maps are enabled in `load`, so only the user's files appear as .ts frames.
  const own = /^ +at (?:.*? \()?(.+\.[cm]?ts):(\d+):\d+\)?$/m.exec(stack);
  return own ? error.message.replace(/$/m, () => ` (line ${own[2]} of ${basename(own[1]!)})`) : error.message;
}

/** Formats warnings as output lines. */
export const remarkLines = (remarks: readonly string[]): readonly string[] => remarks.map((remark) => `! ${remark}`);

/** Runs `work`, and rethrows errors as a `CommandError` that names the file. */
export async function blaming<Result>(file: string, work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    throw error instanceof CommandError ? error : new CommandError(`${file}: ${withLine(error)}`);
  }
}
