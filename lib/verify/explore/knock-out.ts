/**
 * Guard knock-out, a form of mutation testing. Each guard that a protocol marks with `out.guard` is disabled in turn,
 * and the checker finds the shortest counterexample without it, if there is one within the bounds.
 */
import { explore } from "./explore";
import type { Exploration } from "./exploration";
import { allLibraryGuardNames } from "./guards";
import { namesGuard } from "./migrations/guard-names";
import { caveatLinesOf, describeCoverage, Printed, undecidedLinesOf } from "./exploration";
import { counted } from "./limits";
import type { ProtocolOrProtocols } from "../../base/data/node-states";
import { refuseUnknown } from "../../base/options/errors";
import type { ExploreOptions } from "./options";
import { protocolOptions } from "./options";
import { undecidedText } from "../../base/properties/doubts";

/** The options of `knockOut`: those of `explore`, and the guards to disable. */
export interface KnockOutOptions<
  Protocols extends ProtocolOrProtocols = ProtocolOrProtocols,
> extends ExploreOptions<Protocols> {
  /** The guards to disable, one at a time; `save` stands for every save. Default: all that the handlers reach. */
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
  /** One result for each disabled guard. */
  readonly without: readonly KnockedOut[];
  toString(): string;
}

/**
 * Explores a protocol with each of its guards (`out.guard`) disabled in turn, to show why each guard is needed.
 * @throws RangeError if a name in `guards` is neither a library guard nor reached by a handler within the bounds
 */
export function knockOut<Protocols extends ProtocolOrProtocols>(options: KnockOutOptions<Protocols>): KnockOutReport {
  refuseUnknown("", options, ["guards", ...protocolOptions]);
  const { guards, ...rest } = options;
  const intact = explore(rest);
  const unknownGuard = guards?.find((guard) => !isGuardReached(guard, intact) && !allLibraryGuardNames.has(guard));
  if (unknownGuard !== undefined) {
    const reachedText = intact.guards.map((guard) => `"${guard}"`).join(", ");
    throw new RangeError(
      `guards names "${unknownGuard}"; within these bounds the handlers reach ${reachedText === "" ? "no guard" : `only ${reachedText}`}`,
    );
  }
  const results = (guards ?? intact.guards).map((guard) => ({
    guard,
    exploration: explore({ onFailure: "report", ...rest, knockedOut: [...(rest.knockedOut ?? []), guard] }),
  }));
  return new PrintedKnockOut(intact, results);
}

const isGuardReached = (guard: string, { guards }: Exploration): boolean =>
  guards.some((reachedGuard) => namesGuard(new Set([guard]), reachedGuard));

class PrintedKnockOut extends Printed implements KnockOutReport {
  constructor(
    readonly intact: Exploration,
    readonly without: readonly KnockedOut[],
  ) {
    super();
  }

  override toString(): string {
    const lines = this.without.map(({ guard, exploration }) => {
      const outcome = isGuardReached(guard, this.intact)
        ? describeOutcome(exploration)
        : "no handler reaches it within these bounds.";
      return `Without "${guard}": ${outcome}`;
    });
    return [this.intact.subject, ...caveatsOf(this.intact), ...lines].join("\n");
  }
}

/** Warnings about the exploration with all guards. Unless that passes, a failure without a guard proves little. */
function caveatsOf(intact: Exploration): readonly string[] {
  const remarks = [...undecidedLinesOf(intact), ...caveatLinesOf(intact)];
  if (intact.violation) return [`✗ With all guards in place: ${describeOutcome(intact)}`, ...remarks];
  return intact.complete ? remarks : [`? With all guards in place: ${describeOutcome(intact)}`, ...remarks];
}

function describeOutcome(exploration: Exploration): string {
  const { counterexample } = exploration;
  if (counterexample)
    return `"${counterexample.property}" is violated after ${counted(counterexample.steps, "step")}\n${String(counterexample)}`;
  const violatedVerdict = exploration.verdicts.find((verdict) => verdict.outcome === "violated");
  if (violatedVerdict) return `"${violatedVerdict.property}" ${violatedVerdict.text}.`;
  const undecided = undecidedText(exploration);
  if (undecided !== undefined) return `${undecided} (${describeCoverage(exploration)}).`;
  if (exploration.doubts.length > 0)
    return `unknown (${describeCoverage(exploration)}). ${exploration.doubts[0]!.text}`;
  if (exploration.complete)
    return `no violation within these bounds (${describeCoverage(exploration)}). So why is this guard there?`;
  return `no violation so far (${describeCoverage(exploration)}).`;
}
