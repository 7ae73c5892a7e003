/** Warnings that passing seeds may prove less than they seem to. */
import { isOfAbsence, noProperty, remarksOfBoth } from "../options/remarks";
import type { Run } from "../sim";
import { remarksOnRun } from "../sim/remarks";

export { remarksOfBoth } from "../options/remarks";

const silentCheck = "No call of check returned anything. Return true, or a sentence that says what is wrong.";
const noInvariant = "No seed could fail, because only a property made with always(…), or a check, can fail a run.";
const sameSeed =
  "Several seeds gave the same run, because run sets a fixed seed. Leave it out, or pass on its argument.";

const runsLookedAt = 20;

export class SeedsRemarks {
  private found: readonly string[] | undefined;
  private runs = 0;
  private last: { readonly asked: number; readonly run: Run } | undefined;

  /** @param check whether there is a claim about the whole run, and if so, whether it returned anything */
  add(asked: number, run: Run, check: "none" | "silent" | "answered"): void {
    // Ineffective code shows in the first runs. A remark that something never happens must hold for all runs.
    if (++this.runs > runsLookedAt && !this.found!.some(isOfAbsence)) return;
    const { properties = [] } = run.options;
    const remarks = run.remarks.filter((remark) => remark !== run.timeStopped);
    if (properties.length === 0) remarks.push(...(check === "none" ? [noProperty] : remarksOnRun(run, true)));
    else if (check === "none" && !run.failure && properties.every(({ kind }) => kind !== "always"))
      remarks.push(noInvariant);
    if (check === "silent") remarks.push(silentCheck);
    if (this.last && this.last.asked !== asked && isRepeated(this.last.run, run)) remarks.push(sameSeed);
    this.last = { asked, run };
    this.found = remarksOfBoth(this.found ?? remarks, remarks);
  }

  get all(): readonly string[] {
    return this.found ?? [];
  }
}

/** A fixed seed is fine where the argument decides something else, such as the faults. */
const isRepeated = (one: Run, other: Run): boolean =>
  one.seed === other.seed &&
  JSON.stringify([one.options.faults, one.options.network, one.counts, one.states]) ===
    JSON.stringify([other.options.faults, other.options.network, other.counts, other.states]);
