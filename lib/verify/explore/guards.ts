/** Disables (knocks out) guards, and validates their names. */
import { formerGuardNames } from "../../aliases/guards";
import { OptionError } from "../../options/errors";
import { nearest } from "../../options/nearest";
import { checkHandlers } from "../../options/protocols";
import { weakenings } from "../../options/remarks";
import type { AnyProtocol, Data, Out } from "../../protocol";
import { Refusal } from "../../step";

type AnyOut = Out<Data, string, Data>;

/**
 * The protocol without these guards, for a simulation; `save` stands for every save. `explore` has `knockedOut` for it.
 * @example
 * const careless = withoutGuards(raft({ members: 3 }), ["votes once per term"]);
 * simulate({ protocol: careless, untilMs: 100 }).nodes; // → ["A", "B", "C"]
 */
export function withoutGuards<Given extends AnyProtocol>(protocol: Given, guards: Iterable<string>): Given {
  const names = guardNames("guards", guards);
  if (names.size === 0) return protocol;
  checkHandlers("protocol", protocol);
  const reached = new Set<string>();
  const isKnockedOut = (guard: string): boolean => {
    if (!reached.has(guard)) {
      const typo = typoFor(guard, names);
      if (typo !== undefined) throw new Refusal(`guard, but withoutGuards names ${typo}`);
      reached.add(guard).add(formerGuardNames.get(guard) ?? guard);
    }
    return namesGuard(names, guard);
  };
  const weakened = (out: AnyOut): AnyOut =>
    Object.create(out, {
      guard: { value: (name: string, condition: boolean) => out.guard(name, isKnockedOut(name) || condition) },
      save: { value: (saved: Data) => void (isKnockedOut("save") || out.save(saved)) },
      send: { value: (to: string, message: Data) => out.send(to, message) },
      localTime: { get: () => out.localTime },
    }) as AnyOut;
  const { onTimer } = protocol;
  const without: Given = {
    ...protocol,
    start: (self, saved, out) => protocol.start(self, saved, weakened(out)),
    onMessage: (state, message, from, out) => protocol.onMessage(state, message, from, weakened(out)),
    ...(onTimer ? { onTimer: (state, timer, out) => onTimer.call(protocol, state, timer, weakened(out)) } : {}),
  };
  weakenings.set(without.onMessage, { inner: protocol, names, reached });
  return without;
}

/** @throws OptionError for one name instead of a list, which would be taken character by character */
export function guardNames(option: string, given: Iterable<string>): ReadonlySet<string> {
  if (typeof given !== "string" || given === "") return new Set(given);
  throw new OptionError(option, given, `a list of names: ["${given}"]`);
}

/** The guards that never had another name. */
const otherNames: readonly string[] = [
  "a new server catches up first",
  "commits an entry of its own term before it changes the members",
  "confirms only rounds of the current term",
  "copies writes in order",
  "counts each heartbeat once",
  "counts each voter once",
  "ignores an old primary",
  "keeps the newer value",
  "keeps the newer version",
  "proposes its own value only if nothing was accepted",
  "refuses lower tokens",
  "refuses results of an older generation",
  "remembers a commit until all have acknowledged it",
  "replaces a plan only by a newer one",
  "takes only what follows its offset",
  "the entry before the new ones must match",
  "waits for its backups",
  "writes a repeated request once",
];

/** All guards of the library's protocols, and `save`, which stands for every save. */
export const libraryGuards: ReadonlySet<string> = new Set(["save", ...formerGuardNames.keys(), ...otherNames]);

/** The library's guards, including their former names. */
export const everGiven: ReadonlySet<string> = new Set([...libraryGuards, ...formerGuardNames.values()]);

/**
 * Says which of the names to knock out is a typo for this guard of the library's. The guard would stay in force,
 * unnoticed, and so look useless.
 */
export function typoFor(guard: string, knockedOut: Iterable<string>): string | undefined {
  if (!libraryGuards.has(guard) || guard === "save") return undefined;
  const typo = [...knockedOut].find((name) => !everGiven.has(name) && nearest(name, [...libraryGuards]) === guard);
  return typo === undefined ? undefined : `"${typo}"; did you mean "${guard}"?`;
}

/**
 * A remark on disabled guards that no handler reached, so that disabling them changed nothing.
 * @throws RangeError for a name that no guard of the explored protocols has
 */
export function remarkOnUnmet(
  knockedOut: Iterable<string>,
  met: readonly string[],
  isComplete: boolean,
): string | undefined {
  const unmet = [...knockedOut].filter(
    (name) => name !== "save" && !met.some((guard) => namesGuard(new Set([name]), guard)),
  );
  const areLibrarys = met.some((guard) => guard !== "save") && met.every((guard) => libraryGuards.has(guard));
  for (const name of unmet.filter((each) => !everGiven.has(each))) {
    const meant = nearest(name, met);
    if (!areLibrarys && !(isComplete && meant !== undefined)) continue;
    const known = `the handlers reach only ${met.map((guard) => `"${guard}"`).join(", ")}`;
    throw new RangeError(`knockedOut names "${name}"; ${meant === undefined ? known : `did you mean "${meant}"?`}`);
  }
  if (unmet.length === 0) return undefined;
  const names = unmet.map((name) => `"${name}"`).join(", ");
  return `No handler reached ${names} within these bounds, so nothing changed without it.`;
}

/** Whether a guard is among these, by its name or by the one that it had before. */
export function namesGuard(names: { has(name: string): boolean }, guard: string): boolean {
  if (names.has(guard)) return true;
  const former = formerGuardNames.get(guard);
  return former !== undefined && names.has(former);
}
