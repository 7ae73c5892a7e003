/**
 * Finds properties that fail differently in two runs. The contract's invariants count even if a run did not check them.
 */
import { safetyOf } from "../../seeds/options";
import { simulate } from "../../sim";
import type { Run } from "../../sim";
import type { Traced } from "../../trace/replay";
import { isSimulation } from "../changes";
import type { Fact, Finding, Side } from "./finding";

/** `text` is what fails: `the property “one leader”`. */
type Failure = Fact & { readonly why: string };

export function propertyFindings(before: Side, after: Side): readonly Finding[] {
  const [then, now] = [failuresOf(before.run), failuresOf(after.run)];
  const isIn = (failures: readonly Failure[], { text }: Failure): boolean => failures.some((one) => one.text === text);
  const fact = (failure: Failure): Fact => ({ ...failure, text: `${failure.text} fails` });
  const broken = now.filter((failure) => !isIn(then, failure));
  // A run that has stopped says nothing about what failed later in the other.
  const kept = then.filter((failure) => !isIn(now, failure) && failure.at <= after.until);
  return [
    ...broken.map((is): Finding => {
      const clause = `${is.text} now fails at ${after.time(is.at)}${reason(is)}`;
      return { subject: "property", clause, is: fact(is) };
    }),
    ...kept.map((was): Finding => {
      const clause = `${was.text} no longer fails${reason(was, "before, ")}`;
      return { subject: "property", clause, was: fact(was) };
    }),
    ...now.flatMap((is): readonly Finding[] => {
      const was = then.find(({ text }) => text === is.text);
      // In a run that counts steps, nothing else says that the failure is still there.
      if (was && after.run.trace.time === "steps")
        return [{ subject: "property", clause: `${is.text} still fails${reason(is)}`, was: fact(was), is: fact(is) }];
      if (!was || (was.at === is.at && was.why === is.why)) return [];
      const clause = `${is.text} still fails, at ${after.time(is.at)}${reason(is)}`;
      return [{ subject: was.why === is.why ? "delay" : "property", clause, was: fact(was), is: fact(is) }];
    }),
  ];
}

/** A property that only returns false gives no reason. */
const reason = ({ why }: Failure, when = ""): string => (why === "it does not hold" ? "" : ` (${when}${why})`);

/** A cache, since the original run is compared with many changed runs. */
const known = new WeakMap<Traced, readonly Failure[]>();

/** A run's failures, earliest first. */
function failuresOf(run: Traced): readonly Failure[] {
  const failures = known.get(run) ?? [...(isSimulation(run) ? unwatchedIn(run) : []), ...recordedIn(run)];
  known.set(run, failures);
  return failures;
}

function failureAt(event: number, at: number, text: string, why: string): Failure {
  return { event, at, text, why: why.replace(/\.$/, "") };
}

function recordedIn({ trace: { events } }: Traced): readonly Failure[] {
  return events.flatMap((one, event) => {
    if (one.kind === "fail") return failureAt(event, one.at, "a handler", one.what);
    if (one.kind !== "violation") return [];
    const [, name, why = one.what] = /^(.+?): (.*)$/s.exec(one.what) ?? [];
    return failureAt(event, one.at, name ? `the property “${name}”` : "a property", why);
  });
}

/** A simulation ends at the first property that fails, so it is repeated for the others. */
function unwatchedIn({ options, endedAtMs, trace }: Run): readonly Failure[] {
  const watched = new Set(options.properties?.map(({ name }) => name));
  let properties = safetyOf(options).filter(({ kind, name }) => kind === "always" && !watched.has(name));
  properties = [...new Map(properties.map((property) => [property.name, property])).values()];
  const failures: Failure[] = [];
  while (properties.length > 0) {
    const violation = violationOf({ ...options, properties, untilMs: endedAtMs, trace: false, onFailure: "report" });
    if (!violation) break;
    const { property, atMs, what } = violation;
    const event = trace.events.findLastIndex(({ at }) => at <= atMs);
    failures.push(failureAt(event, atMs, `the property “${property}”`, what));
    properties = properties.filter(({ name }) => name !== property);
  }
  return failures;
}

/** A contract's property may throw on nodes of other protocols, for which it was not written: then it is not judged. */
function violationOf(options: Run["options"]): Run["violation"] {
  try {
    return simulate(options).violation;
  } catch (error) {
    if (error instanceof Error && /^".*" threw /s.test(error.message)) return undefined;
    throw error;
  }
}
