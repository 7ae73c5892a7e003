/**
 * The subject of an exploration: a transition system whose states are rows of integers, and which can describe its
 * runs. Protocols and plain models are the two kinds.
 */
import { noVerdictText } from "../../options/common";
import type { Property } from "../../protocol";
import type { Conclusion, Counterexample, CheckedProperty } from "./exploration";
import type { WayOn } from "./graph";
import type { SearchSetting } from "./options";
import type { States } from "./states";

/** Receives every state that is reached. */
export interface Visitor {
  /**
   * The current row of the subject's `states` has been reached from the row that was loaded. Returns its number.
   * @param byFault whether the step is a fault. Default false.
   */
  arrive(byFault?: boolean): number;
  /** Counts steps that were skipped because they lead to known states. */
  skip?(steps: number): void;
  /** Whether the search was stopped or has run out of time. Long-running loops poll it. */
  isOver?(): boolean;
}

/** The maximum length of an example continuation. */
const usualStepsMax = 40;

export abstract class Subject {
  abstract readonly setting: SearchSetting;
  abstract readonly states: States;
  abstract readonly properties: readonly CheckedProperty[];
  /** Whether steps are taken from the current row. */
  abstract readonly within: (() => boolean) | undefined;
  /** Replaces the current row with the canonical representative of its symmetry class. */
  abstract readonly canonicalise: (() => void) | undefined;
  /** A one-line summary of the subject: protocols, nodes, timing model and faults. */
  abstract readonly text: string;
  /** The number of calls of the user's code so far, without repeats. */
  abstract readonly runs: number;
  /** The guards that have been met. */
  abstract readonly guards: readonly string[];

  /** Reaches every initial state. */
  abstract begin(visitor: Visitor): void;

  /**
   * Reaches every state that follows the row that is loaded.
   * @param asleep what `asleep` said when this state was first reached; these steps are only counted
   * @returns whether a bound on timer firings held something back
   */
  abstract expand(visitor: Visitor, asleep?: number): boolean;

  /**
   * In a visitor's `arrive` at a new state: which of its steps a breadth-first search will have taken already, in the
   * other order, when it comes to this state (sleep sets: Godefroid, "Partial-order methods", LNCS 1032, 1996).
   */
  asleep(): number {
    return 0;
  }

  /** Repeats a sample of calls, and throws if the user's code is not deterministic. */
  checkSamples(): void {}

  /** After a complete search: adds a remark if the code has behaviour that the states do not show. */
  checkHiddenState(): void {}

  /** Advice on the options, after a search without a failure. */
  advice(_isComplete: boolean): string | undefined {
    return undefined;
  }

  /** Why a verdict may mean less than it seems to. @param isComplete whether everything was explored */
  abstract readonly remarks: (isComplete: boolean) => readonly string[];

  /**
   * The run that visits the states of `path`, or, with symmetry, those that they stand for.
   * @param concludeHere is called when the last of them is the current row, so that it can name the nodes of this very
   * run
   * @param wayOn the continuation after the path
   */
  abstract run(path: readonly number[], concludeHere: () => Conclusion, wayOn?: WayOn): Counterexample;

  /** Whether the step that led to the current row is one that usually waits for all others. */
  protected isSlow(): boolean {
    return false;
  }

  /** A typical continuation from a state: no faults, and timers fire only when nothing else can happen. */
  usualWayOn(from: number): WayOn {
    const states: number[] = [];
    for (let at = from; states.length < usualStepsMax;) {
      const steps: { readonly state: number; readonly byFault: boolean; readonly isSlow: boolean }[] = [];
      const arrive = (byFault = false): number => {
        this.canonicalise?.();
        const state = this.states.add();
        if (state !== at) steps.push({ state, byFault, isSlow: this.isSlow() });
        return state;
      };
      this.states.load(at);
      this.expand({ arrive });
      const usual = steps.filter(({ byFault }) => !byFault).toSorted((one, other) => +one.isSlow - +other.isSlow);
      if (usual.length === 0) return { states, end: steps.length === 0 ? "over" : "only faults" };
      const next = usual.find(({ state }) => state !== from && !states.includes(state));
      if (!next) return { states: [...states, usual[0]!.state], end: "again" };
      states.push((at = next.state));
    }
    return { states, end: "more" };
  }

  /**
   * Reconstructs the steps of a path. The search stores only each state's parent, so each step is found by expanding
   * the parent again. The continuation `wayOn` uses no faults.
   * @param stepHere the step that led to the current row
   */
  protected follow<Step>(path: readonly number[], wayOn: WayOn | undefined, stepHere: () => Step): Path<Step> {
    const steps: Step[] = [];
    const states: number[] = [];
    for (const [place, target] of [...path, ...(wayOn?.states ?? [])].entries()) {
      const arrive = (byFault = false): number => {
        const state = this.states.add();
        if (states.length > place || (byFault && place >= path.length)) return state;
        this.canonicalise?.();
        if (this.states.add() !== target) return state;
        states.push(state);
        steps.push(stepHere());
        return state;
      };
      if (place === 0) this.begin({ arrive });
      else {
        this.states.load(states[place - 1]!);
        this.expand({ arrive });
      }
      if (states.length > place) continue;
      throw new Error(
        `step ${place} had a different result when it was repeated: the explored code is not a pure function`,
      );
    }
    return { steps, states };
  }
}

/** A path from an initial state. */
export interface Path<Step> {
  /** The steps in order. The first leads to the initial state. */
  readonly steps: readonly Step[];
  readonly states: readonly number[];
}

/** A property threw. */
class PropertyError extends Error {
  override readonly name = "PropertyError";
}

/** Wraps a property's predicate, normalising its result and its errors. */
export function checkedProperty(
  { kind, name }: Pick<Property, "kind" | "name">,
  holds: () => boolean | string,
): CheckedProperty {
  return {
    kind,
    name,
    judge() {
      let result: unknown;
      try {
        result = holds();
      } catch (error) {
        const text = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
        throw new PropertyError(`the property "${name}" threw ${text}`, { cause: error });
      }
      if (result === true) return true;
      if (result === false) return "";
      if (typeof result === "string") return result;
      throw new PropertyError(noVerdictText(name, result));
    },
  };
}
