/** Simulates one run of a lab, and checks its rules. */
import { checkList } from "../../options/errors";
import { readOptions, unchecked } from "../../options/table";
import type { TableFor } from "../../options/table";
import { always } from "../../protocol";
import type { AnyProtocol, NodeId, World } from "../../protocol";
import { createRandom, simulate } from "../../sim";
import type { Fault, LiveRun, Run, SimulateOptions } from "../../sim";
import type { HandlerError } from "../../step";
import { briefMessage } from "../../trace/brief";
import type { LabEvidence } from "../evidence";
import type { LabProblem, LabScene, LabScore, LabScript, LabStall, LabSystem, LabSystems, LabTrial } from "../scene";
import { floodRule, watchForFloods } from "./floods";

/** The inputs that determine a run. */
export interface Setup {
  /** Creates the learner's servers for a configuration. */
  readonly systems: LabSystems;
  /** The test scenario. */
  readonly trial: LabTrial;
  readonly seed: number;
  /** The indices of the workload items that shrinking has removed. */
  readonly omitted: readonly number[];
}

/** A run that is ready to simulate: its inputs, its scene (nodes, faults and rules), and the learner's servers. */
export interface PreparedRun extends Setup {
  readonly scene: LabScene;
  readonly system: LabSystem;
  /** How many items the whole workload has. */
  readonly items: number;
}

/** A broken rule, with the kind of failure. */
export interface Finding extends LabProblem {
  readonly kind: LabEvidence["kind"];
  /** The scene's invariant that detected the problem. It detects the problem in any replay, whatever the times. */
  readonly shownBy?: "safety" | "costlySafety";
  /** For a liveness failure of a scripted run: the goal that was not reached in time. */
  readonly stall?: LabStall;
}

/** A finished run, with its setup, its scores and the problem found, if any. */
export interface JudgedRun extends PreparedRun {
  readonly run: Run;
  readonly finding: Finding | undefined;
  readonly scores: readonly LabScore[];
  /** False if the scene's script never got the servers into the situation that it aims for. */
  readonly hasReached: boolean;
}

/** The name of the rule that a handler breaks by throwing. */
export const errorRule = "no handler fails";
/** The milliseconds after the last fault within which the servers must make progress. */
export const deadlineOf = ({ deadlineMs = 5000 }: LabScene): number => deadlineMs;

const sceneFields = {
  config: unchecked,
  services: unchecked,
  clients: unchecked,
  network: unchecked,
  faults: unchecked,
  calmAtMs: unchecked,
  deadlineMs: unchecked,
  minMs: unchecked,
  safety: unchecked,
  costlySafety: unchecked,
  liveness: unchecked,
  wholeRun: unchecked,
  scores: unchecked,
  limits: unchecked,
  needsAllFaults: unchecked,
  isAsynchronous: unchecked,
  story: unchecked,
  script: unchecked,
  goalOf: unchecked,
} satisfies TableFor<LabScene>;

/**
 * Builds the scene and the learner's servers for a seed.
 * @throws OptionError if the scene has an unknown field, which may be a rule that would go unchecked
 */
export function prepareRun({ systems, trial, seed, omitted }: Setup): PreparedRun {
  let itemCount = 0;
  const omittedIndices = new Set(omitted);
  const shrinkable = <Item>(workload: readonly Item[]): readonly Item[] =>
    workload.filter(() => !omittedIndices.has(itemCount++));
  const scene = trial.scene({ seed, random: createRandom(seed, "cast"), shrinkable });
  readOptions(sceneFields, scene, "scene");
  checkList("scene.config.servers", scene.config?.servers);
  return { systems, trial, seed, omitted, scene, items: itemCount, system: systems(scene.config) };
}

/** The options for simulating the scene, without its faults. */
export function simulationOf({ scene, seed }: PreparedRun, server: AnyProtocol): SimulateOptions {
  const { config, services, clients, network = { latencyMs: [1, 15] } } = scene;
  const nodes = { ...Object.fromEntries(config.servers.map((name) => [name, server])), ...services, ...clients };
  return { protocol: nodes as { [node: NodeId]: AnyProtocol }, seed, network, onFailure: "report" };
}

/** Overrides with which shrinking reruns a setup. */
interface RunOverrides {
  /** Replaces the scene's faults. The run then lasts until the deadline. */
  readonly faults?: readonly Fault[];
  readonly eventsMax?: number;
}

/** Simulates the run that `setup` determines, and checks the scene's rules and scores. */
export function play(setup: Setup, overrides: RunOverrides = {}): JudgedRun {
  const preparedRun = prepareRun(setup);
  const { scene, system } = preparedRun;
  // The faults end at `calmAtMs`.
  const { calmAtMs = 0, minMs = 1.5 * calmAtMs, limits = {}, config } = scene;
  const observations: Observations = {};
  const safety = always("the lab's rules", (world) => {
    observations.world = world;
    const problem = scene.safety?.(world, system);
    if (problem) observations.finding = { ...problem, kind: "violation", shownBy: "safety" };
    return problem?.sentence ?? true;
  });
  let liveRun: LiveRun | undefined;
  const faults = (run: LiveRun): void => {
    liveRun = run;
    scene.faults?.(run);
    observations.script = scene.script?.(run, system);
    watchForFloods(
      run,
      config.servers,
      limits.perSecond ?? 5000,
      (flood) => (observations.finding ??= { ...flood, kind: "flood" }),
    );
    observations.script?.advance();
  };
  const until = (world: World): boolean => {
    if (observations.finding) return true;
    observations.script?.advance();
    if (observations.script) return observations.script.isDone;
    return (
      liveRun !== undefined && liveRun.nowMs > minMs && scene.liveness !== undefined && !scene.liveness(world, system)
    );
  };
  const run = simulate({
    ...simulationOf(preparedRun, system.protocol),
    // A script ends by itself, long before this time.
    untilMs: scene.script ? 1_000_000 : Math.max(minMs, calmAtMs + deadlineOf(scene)),
    maxEvents: Math.min(eventsMaxOf(scene), overrides.eventsMax ?? Infinity),
    trace: false,
    properties: [safety],
    faults: overrides.faults ?? faults,
    until,
  });
  const finding = findProblem(run, preparedRun, observations);
  const scores = (finding ? undefined : scene.scores?.(run)) ?? [];
  return {
    ...preparedRun,
    run,
    finding: finding ?? checkScores(scores),
    scores,
    hasReached: observations.script?.hasReached ?? true,
  };
}

/** Observations collected during a run. */
interface Observations {
  /** The nodes' states and the clients' history, as of the latest event. */
  world?: World;
  finding?: Finding;
  /** The running test script that injects faults, if the scene has one. Its `complaint` is a violation it found. */
  script?: LabScript | undefined;
}

export const eventsMaxOf = ({ limits, config }: LabScene): number => limits?.events ?? 20_000 * config.servers.length;

function findProblem(
  run: Run,
  { scene, system }: PreparedRun,
  { world, finding, script }: Observations,
): Finding | undefined {
  if (run.failure) return errorFinding(run.failure, scene);
  if (finding || world === undefined) return finding;
  // `costlySafety` is too slow to check after every event. `isUndecided` means that a check reached no verdict.
  const costlyProblem = scene.costlySafety?.(world, system);
  if (costlyProblem && costlyProblem.isUndecided !== true)
    return { ...costlyProblem, kind: "violation", shownBy: "costlySafety" };
  if (run.events >= eventsMaxOf(scene)) {
    const sentence = `the run reaches its limit of events: ${run.counts.sent} messages and ${run.counts.timers} timers in ${Math.round(run.endedAtMs)} ms`;
    return { kind: "flood", rule: floodRule, sentence };
  }
  // Shrinking lowered the event limit and the run was cut short, so the end-of-run rules do not apply.
  if (run.events >= run.options.maxEvents!) return undefined;
  if (script?.complaint) return { ...script.complaint, kind: script.complaint.stall ? "stall" : "violation" };
  const wholeRunProblem = scene.wholeRun?.(run);
  if (wholeRunProblem && wholeRunProblem.isUndecided !== true) return { ...wholeRunProblem, kind: "violation" };
  const unmetGoal = scene.liveness?.(world, system);
  if (unmetGoal) return { ...unmetGoal, kind: "stall" };
  const undecidedProblem = costlyProblem ?? wholeRunProblem;
  return undecidedProblem && { ...undecidedProblem, kind: "undecided" };
}

/**
 * Converts a handler's error into a finding. If a service or client throws on a server's message, the message is
 * blamed.
 */
export function errorFinding({ node, input, message, reason, cause }: HandlerError, { config }: LabScene): Finding {
  if (config.servers.includes(node) || input.kind !== "message" || !config.servers.includes(input.from)) {
    return { kind: "error", rule: errorRule, sentence: message.split("\n")[0]! };
  }
  const explanation = (cause instanceof Error ? cause.message : reason).split("\n")[0]!.slice(0, 300);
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
