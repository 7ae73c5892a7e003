/** The report of `checkSeeds`. */
import { remarkLine } from "../options/remarks";
import { faultText } from "../sim";
import type { Fault, Run } from "../sim";
import type { BrokenProperty } from "../sim/properties";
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
  /** The number of seeds tried. */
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
  /** The smallest run found in which a property or a handler fails. */
  readonly smallest?: ScheduledRun;
  readonly shrinking?: Shrinking;
  /** The first run that fails `check`, with only the faults that it needs. */
  readonly fewestFaults?: Run;
  /** TypeScript code that repeats the failing run. */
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
  /** The number of seeds tried. */
  readonly total: number;
  /** The number of seeds whose run did not fail. */
  readonly passed: number;
  readonly failing: readonly FailingSeed[];
  readonly neverHeld: readonly string[];
  readonly notJudged: readonly string[];
  readonly remarks: readonly string[];
  readonly events: number;
  /** The smallest failing run of a property or a handler: no event can be left out of it. */
  readonly smallest?: ScheduledRun;
  readonly shrinking?: Shrinking;
  /** The first run that fails `check`, with all faults removed that the failure does not need. */
  readonly fewestFaults?: Run;
  /** A cell that plays the smallest failing run again, in TypeScript. */
  readonly replay: string;

  constructor(results: SeedsFound) {
    this.total = results.total;
    this.failing = results.failing;
    this.passed = results.total - results.failing.length;
    this.neverHeld = results.neverHeld;
    this.notJudged = results.notJudged;
    this.remarks = results.remarks ?? [];
    this.events = results.events;
    if (results.smallest) this.smallest = results.smallest;
    if (results.fewestFaults) this.fewestFaults = results.fewestFaults;
    if (results.shrinking) this.shrinking = results.shrinking;
    this.replay = results.replay;
  }

  /** Whether no seed failed. Unlike `outcome`, this ignores properties that the runs could not decide. */
  get holds(): boolean {
    return this.failing.length === 0;
  }

  /**
   * The verdict, as for `explore`. It is `unknown` if no seed failed, but a `sometimes` property never held or a
   * property could not be judged.
   */
  get outcome(): "held" | "violated" | "unknown" {
    if (!this.holds) return "violated";
    return this.neverHeld.length + this.notJudged.length > 0 ? "unknown" : "held";
  }

  /** The first failure, in the same form as a simulation's `violation`. */
  get violation(): BrokenProperty | undefined {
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
      const hasHandlerFailed = smallest.trace.events.some(({ kind }) => kind === "fail");
      lines.push(`✗ ${hasHandlerFailed ? "a handler fails" : smallest.property}`);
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
    const sentence = first.sentence === "it does not hold" ? `"${first.property}" does not hold` : first.sentence;
    return `${this.passed} of ${this.total} seeds passed; first failure: seed ${first.seed}: ${sentence}`;
  }

  /** The text for `console.log` and notebook output. */
  [Symbol.for("nodejs.util.inspect.custom")](): string {
    return this.toString();
  }
}
