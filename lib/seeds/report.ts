/** The report of `checkSeeds`. */
import { remarkLine } from "../options/remarks";
import { faultText } from "../sim";
import type { Fault, Run } from "../sim";
import type { Broken } from "../sim/properties";
import { notJudgedText } from "../sim/run-text";
import type { ScheduledRun } from "./shrunk-run";

/** A seed whose run went wrong. */
export interface FailingSeed {
  readonly seed: number;
  /** The property or the handler that failed, or "check". */
  readonly property: string;
  /** What is wrong, in one sentence. */
  readonly sentence: string;
}

/** The results of all seeds. */
export interface SeedsFound {
  readonly total: number;
  readonly failing: readonly FailingSeed[];
  /** The `sometimes` properties that held in no run: an `always` may be vacuously true. */
  readonly neverHeld: readonly string[];
  /** The `canAlwaysReach` properties: runs cannot show what stays reachable, `explore` can. */
  readonly notJudged: readonly string[];
  /** Warnings, with advice, that passing seeds may prove little: for example, no property was checked. */
  readonly remarks?: readonly string[];
  /** The total number of events in all simulations. */
  readonly events: number;
  readonly smallest?: ScheduledRun;
  readonly shrinking?: Shrinking;
  readonly fewestFaults?: Run;
  readonly replay: string;
}

/** Statistics on the shrinking of a run. */
export interface Shrinking {
  /** The seed of the run that was shrunk. */
  readonly seed: number;
  /** The size of the run before and after: messages handled, timers fired, and faults. */
  readonly from: number;
  readonly to: number;
  /** How many schedules were tried. */
  readonly tries: number;
  /** Whether no single event can be left out. */
  readonly isMinimal: boolean;
}

/** The result of `checkSeeds`. It prints as a readable report. */
export class SeedsReport implements SeedsFound {
  readonly total: number;
  readonly passed: number;
  readonly failing: readonly FailingSeed[];
  readonly neverHeld: readonly string[];
  readonly notJudged: readonly string[];
  readonly remarks: readonly string[];
  readonly events: number;
  /** The smallest failing run of a property or a handler: no event can be left out of it. */
  readonly smallest?: ScheduledRun;
  readonly shrinking?: Shrinking;
  /** The first run that fails `check`, simulated to its end with as few faults as it takes. */
  readonly fewestFaults?: Run;
  /** A cell that plays the smallest failing run again, in TypeScript. */
  readonly replay: string;

  constructor(found: SeedsFound) {
    this.total = found.total;
    this.failing = found.failing;
    this.passed = found.total - found.failing.length;
    this.neverHeld = found.neverHeld;
    this.notJudged = found.notJudged;
    this.remarks = found.remarks ?? [];
    this.events = found.events;
    if (found.smallest) this.smallest = found.smallest;
    if (found.fewestFaults) this.fewestFaults = found.fewestFaults;
    if (found.shrinking) this.shrinking = found.shrinking;
    this.replay = found.replay;
  }

  /** Whether no seed failed. `outcome` also takes account of the properties that these runs left open. */
  get holds(): boolean {
    return this.failing.length === 0;
  }

  /** As in the verdicts of `explore`. Unknown: no seed failed, but a `sometimes` never held or a property was not judged. */
  get outcome(): "held" | "violated" | "unknown" {
    if (!this.holds) return "violated";
    return this.neverHeld.length + this.notJudged.length > 0 ? "unknown" : "held";
  }

  /** The first failure, in the form that a simulation gives it. */
  get violation(): Broken | undefined {
    const [first] = this.failing;
    return first && { property: first.property, what: first.sentence };
  }

  toString(): string {
    const lines = [this.summary()];
    for (const name of this.neverHeld) lines.push(`? ${name}: not reached in any of these runs`);
    if (this.notJudged.length > 0) lines.push(`? ${notJudgedText(this.notJudged)}`);
    lines.push(...this.remarks.map(remarkLine));
    const { smallest, shrinking } = this;
    if (smallest && shrinking) {
      lines.push(`✗ ${smallest.property}`);
      lines.push(`  seed ${shrinking.seed}: ${shrinking.from} events, reduced to ${shrinking.to}:`);
      lines.push(smallest.toString());
    }
    if (this.fewestFaults) lines.push(...this.faultLines(this.fewestFaults.options.faults ?? []));
    return lines.join("\n");
  }

  private faultLines(faults: readonly Fault[]): readonly string[] {
    if (faults.length === 0) return ["  it fails without any fault"];
    return ["  it fails with only these faults:", ...faults.map((fault) => `    ${faultText(fault)}`)];
  }

  private summary(): string {
    const [first] = this.failing;
    if (!first) return `${this.total} of ${this.total} seeds passed`;
    return `${this.passed} of ${this.total} seeds passed; first failure: seed ${first.seed}: ${first.sentence}`;
  }

  /** The text for `console.log` and notebook output. */
  [Symbol.for("nodejs.util.inspect.custom")](): string {
    return this.toString();
  }
}
