/**
 * The state graph, stored only for `canAlwaysReach`. A backward search from all goal states finds the states that
 * cannot reach a goal.
 */
import { Integers } from "./tables";

/** Bit 0 of a state's marks: not all of its steps are known. */
const open = 1;

/** One continuation from a state that cannot reach a goal. It shows what can still happen. */
export interface WayOn {
  /** The states that follow the stuck state. */
  readonly states: readonly number[];
  /**
   * `over`: nothing more can happen. `only faults`: nothing but a fault can. `again`: what happened can happen again,
   * without end. `more`: it was not followed to its end.
   */
  readonly end: "over" | "only faults" | "again" | "more";
}

export class Graph {
  private readonly marks = new Integers(1024);
  private readonly starts = new Integers(1024);
  private readonly ends = new Integers(1024);
  private readonly targets = new Integers(4096);

  /** Adds a state whose steps are not known yet. Bit n of `goals` is set if the n-th goal holds in it. */
  add(goals: number): void {
    this.marks.push((goals << 1) | open);
    this.starts.push(0);
    this.ends.push(0);
  }

  /** Starts the list of edges from `state`. */
  begin(state: number): void {
    this.starts.put(state, this.targets.size);
  }

  /**
   * Adds an edge. A fault's target is stored as its bitwise complement, since it does not count as a path to a goal.
   */
  edge(target: number, byFault: boolean): void {
    this.targets.push(byFault ? ~target : target);
  }

  /** Ends the list of edges from `state`. `complete` is false if some steps were not taken. */
  end(state: number, complete: boolean): void {
    this.ends.put(state, this.targets.size);
    if (complete) this.marks.put(state, this.marks.at(state) & ~open);
  }

  /**
   * The first state from which no goal of the property can be reached, or −1. A state with steps that are not known
   * is taken to reach it.
   */
  firstBlocked(property: number): number {
    return this.reaching(property, false).indexOf(0);
  }

  /** Whether faults can lead from the state to the property's goal. */
  isSavedByFaults(state: number, property: number): boolean {
    return this.reaching(property, true)[state] === 1;
  }

  /** 1 for each state from which the property's goal can be reached. */
  private reaching(property: number, withFaults: boolean): Uint8Array {
    const size = this.marks.size;
    const { offsets, sources } = this.reversed(withFaults);
    const reaches = new Uint8Array(size);
    const waiting = new Integers();
    const goal = (1 << (property + 1)) | open;
    for (let state = 0; state < size; state++) {
      if ((this.marks.at(state) & goal) === 0) continue;
      reaches[state] = 1;
      waiting.push(state);
    }
    while (waiting.size > 0) {
      const state = waiting.pop();
      for (let index = offsets[state]!; index < offsets[state + 1]!; index++) {
        const source = sources[index]!;
        if (reaches[source] === 1) continue;
        reaches[source] = 1;
        waiting.push(source);
      }
    }
    return reaches;
  }

  /** The shortest path to a state with no fault-free step; if there is none, a path into a cycle. */
  wayOn(from: number): WayOn {
    const before = new Map<number, number>([[from, from]]);
    for (const state of before.keys()) {
      const next = this.next(state);
      const steps = next.filter((target) => target >= 0);
      if (steps.length === 0) {
        const states: number[] = [];
        for (let at = state; at !== from; at = before.get(at)!) states.push(at);
        return { states: states.toReversed(), end: next.length === 0 ? "over" : "only faults" };
      }
      for (const target of steps) if (!before.has(target)) before.set(target, state);
    }
    return { states: this.round(from, [...before.keys()]), end: "again" };
  }

  /** Follows steps until a state repeats, always taking the successor that comes first in `found`. */
  private round(from: number, found: readonly number[]): readonly number[] {
    const places = new Map(found.map((state, place) => [state, place]));
    const way = new Set<number>();
    for (let at = from; ;) {
      const reached = this.next(at).flatMap((target) => places.get(target) ?? []);
      at = found[Math.min(...reached)]!;
      if (way.has(at) || at === from) return [...way, at];
      way.add(at);
    }
  }

  /** The state's successors, without self-loops. */
  private next(state: number): readonly number[] {
    const found: number[] = [];
    for (let edge = this.starts.at(state); edge < this.ends.at(state); edge++) {
      const target = this.targets.at(edge);
      if (target !== state && ~target !== state) found.push(target);
    }
    return found;
  }

  /** Each state's predecessors: `sources` from `offsets[state]` to before `offsets[state + 1]`. */
  private reversed(withFaults: boolean): { readonly offsets: Int32Array; readonly sources: Int32Array } {
    const size = this.marks.size;
    const offsets = new Int32Array(size + 2);
    // Count at index + 2, so that filling moves each offset to its final value.
    this.forEachEdge(withFaults, (_, target) => (offsets[target + 2]! += 1));
    for (let state = 2; state < offsets.length; state++) offsets[state]! += offsets[state - 1]!;
    const sources = new Int32Array(offsets[size + 1]!);
    this.forEachEdge(withFaults, (source, target) => (sources[offsets[target + 1]!++] = source));
    return { offsets, sources };
  }

  private forEachEdge(withFaults: boolean, use: (source: number, target: number) => void): void {
    for (let source = 0; source < this.marks.size; source++) {
      for (let edge = this.starts.at(source); edge < this.ends.at(source); edge++) {
        const target = this.targets.at(edge);
        if (target >= 0) use(source, target);
        else if (withFaults) use(source, ~target);
      }
    }
  }
}
