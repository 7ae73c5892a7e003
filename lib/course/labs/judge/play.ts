/**
 * `play` simulates one run of a lab, and checks its rules. For a trial with long faults, it first records runs without
 * such a fault, to find the messages at which one can begin (see long-faults.ts).
 */
import { always } from "../../../base/protocol";
import type { AnyProtocol, Data, Millis, NodeId, World } from "../../../base/protocol";
import { createRandom, simulate } from "../../../sim";
import type { Adversary, Fault, LiveRun, Run, SimulateOptions } from "../../../sim";
import { orderedByDefault } from "../../../sim/validate";
import type { HandlerError } from "../../../base/step";
import { StateTooLong } from "../../../base/step/types";
import { briefMessage } from "../../../base/trace/format-value";
import type { LabEvidence } from "../evidence";
import type {
  LabLongFaults,
  LabProblem,
  LabScene,
  LabScore,
  LabScript,
  LabStall,
  LabSystem,
  LabSystems,
  LabTrial,
} from "../definition";
import { checkedScenario } from "./validate-scenario";
import { floodRule, watchForFloods } from "./floods";
import type { Flood } from "./floods";
import { aimsAtWrites, faultsOf, planLongFault, recordedMsOf, servicesUnder, timelineOf, turnsOf } from "./long-faults";
import type { LongFault } from "./long-faults";
import { MessageGroups } from "./message-groups";

/** The inputs that determine a run. */
export interface Setup {
  /** Creates the learner's servers for a configuration. */
  readonly systems: LabSystems;
  /** The test scenario. */
  readonly trial: LabTrial;
  readonly seed: number;
  /** The indices of the workload items that shrinking has removed. */
  readonly omitted: readonly number[];
  /** The distance between the trial's seeds. Default 1,000. */
  readonly seedStep?: number;
  /** The run's long fault. Default: the one that follows from the seed, if the trial has long faults. */
  readonly longFault?: LongFault | undefined;
}

/** A run that is ready to simulate: its inputs, its scenario (nodes, faults and rules), and the learner's servers. */
export interface PreparedRun extends Setup {
  readonly scene: LabScene;
  readonly system: LabSystem;
  /** How many items the whole workload has. */
  readonly items: number;
}

/** A broken rule, with the kind of failure. */
export interface Finding extends Flood {
  readonly kind: LabEvidence["kind"];
  /** The scenario's invariant that detected the problem. It detects the problem in any replay, whatever the times. */
  readonly shownBy?: "safety" | "costlySafety";
  /** For a liveness failure of a scripted run: the goal that was not reached in time. */
  readonly stall?: LabStall;
  /** The error is that a server's state has outgrown its limit, as when a handler keeps calling its own node. */
  readonly isGrowth?: true;
}

/** A finished run, with its setup, its scores and the problem found, if any. */
export interface JudgedRun extends PreparedRun {
  readonly run: Run;
  readonly finding: Finding | undefined;
  readonly scores: readonly LabScore[];
  /** False if the scenario's script never got the servers into the situation that it aims for. */
  readonly reachedSituation: boolean;
  /** When the goal was reached, if the run then went on. */
  readonly goalAtMs?: Millis | undefined;
  /** The faults that shrinking has put in place of the scenario's own. */
  readonly fewerFaults?: readonly Fault[] | undefined;
}

/** The name of the rule that a handler breaks by throwing. */
export const errorRule = "no handler fails";
/** The same for a service or a client of the lab, unless it throws on a server's message. */
export const labErrorRule = "the lab's own nodes do not fail";
/** The milliseconds after the last fault within which the servers must make progress. */
export const deadlineOf = ({ deadlineMs = 5000 }: LabScene): number => deadlineMs;

/**
 * Builds the scenario and the learner's servers for a seed.
 * @throws OptionError or LabError for a mistake in the lab
 */
export function prepareRun(setup: Setup): PreparedRun {
  return withScenario({ ...setup, longFault: setup.longFault ?? longFaultOf(setup) });
}

/** A run with a long fault repeats the recorded run that the fault's message is from. */
const scenarioSeedOf = ({ seed, longFault }: Setup): number => longFault?.message.seed ?? seed;

function withScenario(setup: Setup): PreparedRun {
  const { systems, trial, omitted, longFault } = setup;
  let itemCount = 0;
  const omittedIndices = new Set(omitted);
  const shrinkable = <Item>(workload: readonly Item[]): readonly Item[] =>
    workload.filter(() => !omittedIndices.has(itemCount++));
  const seed = scenarioSeedOf(setup);
  const draw = { seed, random: createRandom(seed, "cast"), shrinkable };
  const ownScenario = checkedScenario(
    trial,
    longFault
      ? { ...draw, longFault: { ...timelineOf(longFault), seed: setup.seed, holders: longFault.holders } }
      : draw,
  );
  const scenario = longFault ? adaptToLongFault(longFault, ownScenario) : ownScenario;
  return { ...setup, scene: scenario, items: itemCount, system: systems(scenario.config) };
}

/**
 * Adapts a scenario to a long fault: services hold requests, `calmAtMs` comes no earlier than the fault's end, and the
 * limit of events grows by a third for each second that the nodes run during the fault.
 */
function adaptToLongFault(longFault: LongFault, scenario: LabScene): LabScene {
  const calmAtMs = Math.max(scenario.calmAtMs ?? 0, timelineOf(longFault).endsAtMs);
  const events = Math.ceil(eventsMaxOf(scenario) * (1 + longFault.seconds / 3));
  return {
    ...scenario,
    services: servicesUnder(longFault, scenario),
    calmAtMs,
    minMs: Math.max(scenario.minMs ?? 0, calmAtMs + 1000),
    limits: { ...scenario.limits, events },
  };
}

/**
 * A recording consists of `runs` runs. `sharedBy` consecutive seeds of a trial plan their long faults from the same
 * one.
 */
const recording = { runs: 16, sharedBy: 1000 };
/** The recorded messages, by answer, by trial and by the first recorded seed. */
const recordings = new WeakMap<LabSystems, Map<LabTrial, Map<number, MessageGroups>>>();

/** The run's place in its trial, from 0. */
const indexOf = ({ seed, seedStep = 1000 }: Setup): number => Math.max(0, Math.floor(seed / seedStep) - 1);

function longFaultOf(setup: Setup): LongFault | undefined {
  const { longFaults } = setup.trial;
  return longFaults && planLongFault(longFaults, groupsOf(setup, longFaults), indexOf(setup), setup.seed);
}

/** How many runs it takes to try each kind of long fault at each group of messages. */
export function longFaultCountOf(setup: Setup): number {
  const { longFaults } = setup.trial;
  return longFaults ? turnsOf(longFaults, groupsOf(setup, longFaults)).length : 0;
}

/** The messages of the recording that belongs to this seed. Makes the recording on first use. */
function groupsOf(setup: Setup, longFaults: LabLongFaults): MessageGroups {
  const { systems, trial, seed, seedStep = 1000 } = setup;
  const firstSeed = seed - (indexOf(setup) % recording.sharedBy) * seedStep;
  const byTrial = recordings.get(systems) ?? new Map<LabTrial, Map<number, MessageGroups>>();
  const bySeed = byTrial.get(trial) ?? new Map<number, MessageGroups>();
  recordings.set(systems, byTrial.set(trial, bySeed));
  if (!bySeed.has(firstSeed)) {
    const groups = new MessageGroups();
    for (let run = 0; run < recording.runs; run++) {
      const preparedRun = withScenario({ systems, trial, seed: firstSeed + run * seedStep, omitted: [] });
      const watch: SimulationSettings["watch"] = (liveRun, stateOf) => {
        groups.watch(liveRun, preparedRun.seed, preparedRun.scene);
        if (longFaults.kinds.some(aimsAtWrites)) groups.watchWrites(liveRun, preparedRun.scene, stateOf);
      };
      simulateScenario(preparedRun, {
        watch,
        untilMs: recordedMsOf(longFaults),
        waitsForGoal: longFaults.recordedMs === undefined,
        goesOn: true,
      });
    }
    bySeed.set(firstSeed, groups);
  }
  return bySeed.get(firstSeed)!;
}

/** The options for simulating the scenario, without its faults. */
export function simulationOf(preparedRun: PreparedRun, server: AnyProtocol): SimulateOptions {
  const { config, services, clients, network = { latencyMs: [1, 15] }, faults } = preparedRun.scene;
  const nodes = { ...Object.fromEntries(config.servers.map((name) => [name, server])), ...services, ...clients };
  const protocol = nodes as { [node: NodeId]: AnyProtocol };
  const keepsOrder = (faults as Adversary | undefined)?.keepsOrder?.(protocol) === true;
  return {
    protocol,
    seed: scenarioSeedOf(preparedRun),
    network: keepsOrder ? orderedByDefault(network) : network,
    onFailure: "report",
  };
}

/** Overrides with which shrinking reruns a setup. */
interface RunOverrides {
  /** Replaces the scenario's faults. The run then lasts until the deadline. */
  readonly faults?: readonly Fault[];
  readonly eventsMax?: number;
}

/** Simulates the run that `setup` determines, and checks the scenario's rules and scores. */
export function play(setup: Setup, overrides: RunOverrides = {}): JudgedRun {
  const preparedRun = prepareRun(setup);
  const { wholeRun, scores, script, afterGoalMs } = preparedRun.scene;
  const mayGoOn = script === undefined && afterGoalMs !== 0;
  if (!wholeRun && !scores) return judgeRun(preparedRun, { ...overrides, goesOn: mayGoOn });
  // `wholeRun` and `scores` need a run that ends at its goal. A second run goes on after the goal, to check safety.
  const atGoal = judgeRun(preparedRun, { ...overrides, goesOn: false });
  if (atGoal.finding || !mayGoOn || atGoal.run.why !== "until") return atGoal;
  const afterGoal = judgeRun(prepareRun(preparedRun), { ...overrides, goesOn: true });
  return afterGoal.finding ? afterGoal : atGoal;
}

interface SimulationSettings extends RunOverrides {
  /** Whether the run goes on after its goal. */
  readonly goesOn: boolean;
  /** For a recording: its listener, its end, and whether it goes beyond that end until the goal is reached. */
  readonly watch?: (run: LiveRun, stateOf: (node: NodeId) => Data) => void;
  readonly untilMs?: Millis;
  readonly waitsForGoal?: boolean;
}

function judgeRun(preparedRun: PreparedRun, settings: SimulationSettings): JudgedRun {
  const [run, observations] = simulateScenario(preparedRun, settings);
  const { goalAtMs, script } = observations;
  const problem = findProblem(run, preparedRun, observations);
  // The retries of a long fault can leave a backlog, which a right answer works off in one burst.
  const isBacklog = problem?.kind === "flood" && preparedRun.longFault !== undefined;
  const finding: Finding | undefined = isBacklog ? { ...problem, kind: "undecided" } : problem;
  const scores = (finding || goalAtMs !== undefined ? undefined : preparedRun.scene.scores?.(run)) ?? [];
  const reachedSituation = script?.hasReached ?? true;
  return {
    ...preparedRun,
    run,
    finding: finding ?? checkScores(scores),
    scores,
    reachedSituation,
    goalAtMs,
    fewerFaults: settings.faults,
  };
}

function simulateScenario(preparedRun: PreparedRun, settings: SimulationSettings): readonly [Run, Observations] {
  const { scene: scenario, system, longFault } = preparedRun;
  // The faults end at `calmAtMs`.
  const { calmAtMs = 0, minMs = 1.5 * calmAtMs, afterGoalMs = Infinity, limits = {}, config } = scenario;
  const observations: Observations = {};
  const safety = always("the lab's rules", (world) => {
    observations.world = world;
    const problem = scenario.safety?.(world, system);
    if (problem === undefined) return true;
    if (problem.isUndecided === true) observations.undecided = problem;
    else observations.finding = { ...problem, kind: "violation", shownBy: "safety" };
    return problem.isUndecided === true || problem.sentence;
  });
  let liveRun: LiveRun | undefined;
  const faults = (run: LiveRun): void => {
    liveRun = run;
    scenario.faults?.(run);
    for (const fault of longFault ? faultsOf(longFault, run.nodes) : []) run.inject(fault);
    observations.script = scenario.script?.(run, system);
    watchForFloods(run, config.servers, limits.perSecond ?? 5000, (flood) => (observations.flood ??= flood));
    settings.watch?.(run, (node) => observations.world?.state(node) ?? null);
    observations.script?.advance();
  };
  const until = (world: World): boolean => {
    if (observations.flood) return true;
    observations.script?.advance();
    if (observations.script) return observations.script.isDone;
    if (liveRun === undefined) return false;
    if (liveRun.nowMs > (settings.untilMs ?? Infinity))
      return (
        settings.waitsForGoal !== true || observations.goalAtMs !== undefined || !scenario.liveness?.(world, system)
      );
    if (observations.goalAtMs !== undefined) return liveRun.nowMs > observations.goalAtMs + afterGoalMs;
    if (liveRun.nowMs <= minMs || scenario.liveness === undefined || scenario.liveness(world, system)) return false;
    if (settings.goesOn) observations.goalAtMs = liveRun.nowMs;
    return !settings.goesOn;
  };
  const run = simulate({
    ...simulationOf(preparedRun, system.protocol),
    // A script ends by itself, long before this time.
    untilMs: scenario.script
      ? (settings.untilMs ?? calmAtMs + 1_000_000)
      : Math.max(minMs, calmAtMs + deadlineOf(scenario)),
    maxEvents: Math.min(eventsMaxOf(scenario), settings.eventsMax ?? Infinity),
    trace: false,
    properties: [safety],
    faults: settings.faults ?? faults,
    until,
  });
  return [run, observations];
}

/** Observations collected during a run. */
interface Observations {
  /** The nodes' states and the clients' history, as of the latest event. */
  world?: World;
  /** The violation that `safety` has found, and the last case that it could not decide. */
  finding?: Finding;
  undecided?: LabProblem;
  flood?: Flood;
  /** When the goal was reached, if the run then went on. */
  goalAtMs?: Millis;
  /** The running test script that injects faults, if the scenario has one. Its `complaint` is a violation it found. */
  script?: LabScript | undefined;
}

export const eventsMaxOf = ({ limits, config }: LabScene): number => limits?.events ?? 20_000 * config.servers.length;

function findProblem(
  run: Run,
  { scene: scenario, system }: PreparedRun,
  { world, finding, undecided, flood, goalAtMs, script }: Observations,
): Finding | undefined {
  if (run.failure) return errorFinding(run.failure, scenario);
  if (finding || world === undefined) return finding;
  if (flood && goalAtMs === undefined) return { ...flood, kind: "flood" };
  // `costlySafety` is too slow to check after every event. `isUndecided` means that a check reached no verdict.
  const costlyProblem = scenario.costlySafety?.(world, system);
  if (costlyProblem && costlyProblem.isUndecided !== true)
    return { ...costlyProblem, kind: "violation", shownBy: "costlySafety" };
  const undecidedSafety = undecided ?? costlyProblem;
  if (goalAtMs !== undefined) return undecidedSafety && { ...undecidedSafety, kind: "undecided" };
  if (run.events >= eventsMaxOf(scenario)) {
    const sentence = `the run reaches its limit of events: ${run.counts.sent} messages and ${run.counts.timers} timers in ${Math.round(run.endedAtMs)} ms`;
    return { kind: "flood", rule: floodRule, sentence };
  }
  // Shrinking lowered the event limit and the run was cut short, so the end-of-run rules do not apply.
  if (run.events >= run.options.maxEvents!) return undefined;
  if (script?.complaint) return { ...script.complaint, kind: script.complaint.stall ? "stall" : "violation" };
  const wholeRunProblem = scenario.wholeRun?.(run);
  if (wholeRunProblem && wholeRunProblem.isUndecided !== true) return { ...wholeRunProblem, kind: "violation" };
  const unmetGoal = scenario.liveness?.(world, system);
  if (unmetGoal && unmetGoal.isUndecided !== true) return { ...unmetGoal, kind: "stall" };
  const undecidedProblem = undecidedSafety ?? wholeRunProblem ?? unmetGoal;
  return undecidedProblem && { ...undecidedProblem, kind: "undecided" };
}

/**
 * Matches the engines' messages for a programming error, such as "x is not a function". Any other error of a lab's node
 * on a server's message is taken for a refusal that the lab's author has written.
 */
const slipPattern =
  /^Cannot (?:read|set|destructure) |^can't (?:access|find) |is not (?:a function|iterable|defined)|is not an object \(/i;

/**
 * Converts a handler's error into a finding. If a service or client refuses a server's message, the message is
 * blamed.
 */
export function errorFinding({ node, input, message, reason, cause }: HandlerError, { config }: LabScene): Finding {
  const firstLine = message.split("\n")[0]!;
  if (config.servers.includes(node))
    return {
      kind: "error",
      rule: errorRule,
      sentence: firstLine,
      ...(cause instanceof StateTooLong && { isGrowth: true }),
    };
  if (input.kind !== "message" || !config.servers.includes(input.from))
    return { kind: "error", rule: labErrorRule, sentence: `the lab's own node ${node} failed: ${firstLine}` };
  const explanation = (cause instanceof Error ? cause.message : reason).split("\n")[0]!.slice(0, 300);
  if (slipPattern.test(explanation)) {
    const sentence = `the lab's own node ${node} failed on ${briefMessage(input.message, 100)} from ${input.from}: ${explanation}`;
    return { kind: "error", rule: labErrorRule, sentence };
  }
  const sentence = `${input.from} sends ${briefMessage(input.message, 100)} to ${node}, which refuses it: ${explanation}`;
  return { kind: "error", rule: "messages have the form that their receiver expects", sentence };
}

/** Formats a score with its `par`, the highest value that passes. */
export const scoreText = ({ name, value, unit, par }: LabScore): string =>
  `${name}: ${value}${unit === "ms" || unit === "%" ? ` ${unit}` : ""} (par ${par})`;

function checkScores(scores: readonly LabScore[]): Finding | undefined {
  const failingScores = scores.filter(({ value, par }) => !(value <= par));
  if (failingScores.length === 0) return undefined;
  return {
    kind: "over par",
    rule: "every score is at par or below",
    sentence: failingScores.map(scoreText).join("; "),
  };
}
