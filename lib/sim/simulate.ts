/** `simulate`: runs a protocol on simulated nodes, in virtual time, under a schedule of faults. */
import type { Nodes, StatesOf } from "../model/node-states";
import { watchGuards } from "../options/remarks";
import type { AnyProtocol, Data, Millis, NodeId, Operation } from "../protocol";
import { watchingMachine } from "../step/machine";
import type { Scalings } from "../trace/replay";
import type { Trace } from "../trace/trace";
import { Engine } from "./engine";
import type { Ending, Violation } from "./engine";
import { SimulationFailure } from "./run";
import type { ScaleFault } from "./faults";
import type { PlannedOptions, SimulateOptions } from "./options";
import type { Counts } from "./recording";
import { remarksOnAdversary, remarksOnRun } from "./remarks";
import { describeRun } from "./run-text";
import { checkOptions } from "./validate";
import type { Run } from "./run";

export type { Run } from "./run";

/**
 * Simulates. The same options and the same seed give the same run, on every machine.
 * @throws OptionError before anything runs, naming the option, its value and what is allowed
 * @throws SimulationFailure where a handler fails, unless `onFailure` is "report"
 * @example
 * const run = simulate({ protocol: changRoberts({ members: 3 }), seed: 7, network: { latencyMs: 10 } });
 * run.why; // → "quiet"
 * run.states["A"]?.leader; // → 3
 */
export function simulate<
  State extends Data = Data,
  Message extends Data = Data,
  Saved extends Data = Data,
  Given = Nodes,
>(options: SimulateOptions<State, Message, Saved, Given>): Run<Data, Saved, StatesOf<Given, State>> {
  const given = options as unknown as SimulateOptions;
  const checked = checkOptions(given);
  const engine = new Engine(checked);
  const unmetGuards = watchGuards(Object.values(checked.protocols));
  const why = watchingMachine(() => engine.run());
  const isPlanned = given.faults === undefined || given.faults === checked.faults;
  const network = checked.network.ordered ? { network: checked.network } : {};
  const planned = (isPlanned ? given : { ...given, ...network, faults: engine.faults.all }) as PlannedOptions;
  const run = new FinishedRun(planned, engine, why, unmetGuards());
  if (run.failure && checked.onFailure === "throw") throw run.failure;
  return run as unknown as Run<Data, Saved, StatesOf<Given, State>>;
}

class FinishedRun implements Run {
  readonly why: Ending;
  readonly nodes: readonly NodeId[];
  readonly seed: number | string;
  readonly endedAtMs: Millis;
  readonly events: number;
  readonly counts: Readonly<Counts>;
  readonly states: { readonly [node: NodeId]: Data };
  readonly saved: { readonly [node: NodeId]: Data };
  readonly history: readonly Operation[];
  declare readonly failure?: SimulationFailure;
  declare readonly violation?: Violation;
  readonly neverHeld: readonly string[];
  readonly notJudged: readonly string[];
  readonly notes: readonly string[];
  /** The remarks that only the running engine could make. */
  readonly #noticed: readonly string[];
  declare readonly timeStopped?: string;
  readonly protocols: { readonly [node: NodeId]: AnyProtocol };
  readonly trace: Trace;

  constructor(
    readonly options: PlannedOptions,
    engine: Engine,
    why: Ending,
    unmetGuards: readonly string[],
  ) {
    const nodes = engine.cluster.nodes.filter((node) => node.protocol);
    this.why = why;
    this.nodes = engine.cluster.withProtocol;
    this.seed = engine.options.seed;
    this.endedAtMs = engine.now;
    this.events = engine.events;
    this.counts = engine.recording.final();
    this.states = Object.fromEntries(nodes.map((node) => [node.id, node.state]));
    this.saved = Object.fromEntries(nodes.map((node) => [node.id, node.disk.holds]));
    this.history = engine.recording.history;
    this.neverHeld = engine.properties.neverHeld;
    this.notJudged = engine.properties.notJudged;
    this.notes = engine.recording.notes;
    this.protocols = engine.options.protocols;
    this.trace = engine.trace;
    if (engine.violation) this.violation = engine.violation;
    if (engine.failure) this.failure = new SimulationFailure(engine.failure, this);
    const { cluster, timeStopped } = engine;
    if (timeStopped !== undefined) this.timeStopped = timeStopped;
    const isCutShort = this.violation !== undefined || this.failure !== undefined;
    for (const remark of remarksOnAdversary(this, engine.options)) cluster.remarks.add(remark);
    this.#noticed = [...cluster.remarks, ...cluster.sharedParts.remarks, ...(isCutShort ? [] : unmetGuards)];
  }

  get remarks(): readonly string[] {
    return [...this.#noticed, ...remarksOnRun(this, (this.options.properties ?? []).length > 0)];
  }

  get scalings(): Scalings {
    const of = (kind: ScaleFault["kind"]): NonNullable<Scalings["load"]> =>
      (this.options.faults ?? [])
        .filter((fault): fault is ScaleFault => fault.kind === kind)
        .map(({ atMs, factor }) => [atMs, factor] as const)
        .toSorted(([one], [other]) => one - other);
    const makesWork = Object.values(this.protocols).some(({ workTimer }) => workTimer !== undefined);
    return { ...(makesWork ? { load: of("scaleLoad") } : {}), latency: of("scaleLatency") };
  }

  toString(): string {
    return describeRun(this);
  }

  /** A notebook that shows a run, and `console.log`, print its text, and not everything that it holds. */
  [Symbol.for("nodejs.util.inspect.custom")](): string {
    return describeRun(this);
  }
}
