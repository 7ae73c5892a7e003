/**
 * Guard knock-out, a form of mutation testing. Each guard that a protocol marks with `out.guard` is disabled in turn,
 * and the checker finds the shortest counterexample without it, if there is one within the bounds.
 */
import { explore } from "./explore";
import type { Exploration } from "./exploration";
import { everGiven, namesGuard } from "./guards";
import { howFar, Printed } from "./exploration";
import { counted } from "./limits";
import { refuseUnknown } from "../../options/errors";
import { remarkLine } from "../../options/remarks";
import type { ExploreOptions } from "./options";
import { protocolOptions } from "./options";

/** What is explored, and which guards are knocked out. */
export interface KnockOutOptions extends ExploreOptions {
  /** The guards to knock out, one at a time; `save` stands for every save. Default: all that the handlers meet. */
  readonly guards?: readonly string[];
}

/** The result of disabling one guard. */
export interface KnockedOut {
  readonly guard: string;
  /** The exploration without the guard. Its `counterexample` is the shortest failing run. */
  readonly exploration: Exploration;
}

/** The result of `knockOut`: an exploration with all guards, and one without each. */
export interface KnockOutReport {
  /** The exploration with all guards enabled. */
  readonly intact: Exploration;
  readonly without: readonly KnockedOut[];
  toString(): string;
}

/**
 * Knocks out one guard after the other.
 * @throws RangeError where `guards` names one that is not the library's, and that no handler meets within these bounds
 */
export function knockOut(options: KnockOutOptions): KnockOutReport {
  refuseUnknown("", options, ["guards", ...protocolOptions]);
  const { guards, ...rest } = options;
  const intact = explore(rest);
  const unknown = guards?.find((guard) => !isMet(guard, intact) && !everGiven.has(guard));
  if (unknown !== undefined) {
    const met = intact.guards.map((guard) => `"${guard}"`).join(", ");
    throw new RangeError(
      `guards names "${unknown}"; within these bounds the handlers reach ${met === "" ? "no guard" : `only ${met}`}`,
    );
  }
  const without = (guards ?? intact.guards).map((guard) => ({
    guard,
    exploration: explore({ onFailure: "report", ...rest, knockedOut: [...(rest.knockedOut ?? []), guard] }),
  }));
  return new PrintedKnockOut(intact, without);
}

const isMet = (guard: string, { guards }: Exploration): boolean =>
  guards.some((met) => namesGuard(new Set([guard]), met));

class PrintedKnockOut extends Printed implements KnockOutReport {
  constructor(
    readonly intact: Exploration,
    readonly without: readonly KnockedOut[],
  ) {
    super();
  }

  override toString(): string {
    const lines = this.without.map(({ guard, exploration }) => {
      const outcome = isMet(guard, this.intact) ? disaster(exploration) : "no handler reaches it within these bounds.";
      return `Without "${guard}": ${outcome}`;
    });
    return [this.intact.subject, ...caveats(this.intact), ...lines].join("\n");
  }
}

/** A failure without a guard says little unless the protocol passes with it. */
function caveats(intact: Exploration): readonly string[] {
  const remarks = intact.remarks.map(remarkLine);
  if (intact.violation) return [`✗ With all guards in place: ${disaster(intact)}`, ...remarks];
  return intact.complete ? remarks : [`? With all guards in place: ${disaster(intact)}`, ...remarks];
}

function disaster(exploration: Exploration): string {
  const { counterexample } = exploration;
  if (counterexample)
    return `"${counterexample.property}" is violated after ${counted(counterexample.steps, "step")}\n${String(counterexample)}`;
  const dead = exploration.verdicts.find((verdict) => verdict.outcome === "violated");
  if (dead) return `"${dead.property}" ${dead.text}.`;
  if (exploration.complete)
    return `no violation within these bounds (${howFar(exploration)}). So why is this guard there?`;
  return `no violation so far (${howFar(exploration)}).`;
}
