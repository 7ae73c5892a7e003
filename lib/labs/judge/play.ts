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
  readonly systems: LabSystems;
  readonly trial: LabTrial;
  readonly seed: number;
  /** The indices of the workload items that shrinking has removed. */
  readonly omitted: readonly number[];
}

/** A setup with its scene. */
export interface Staged extends Setup {
  readonly scene: LabScene;
  readonly system: LabSystem;
  /** How many items the whole workload has. */
  readonly items: number;
}

/** A problem, and how it was noticed. */
export interface Finding extends LabProblem {
  readonly kind: LabEvidence["kind"];
  /** The rule of the scene that shows it in any replay, whatever the times are. */
  readonly shownBy?: "safety" | "costlySafety";
  readonly stall?: LabStall;
}

export interface Played extends Staged {
  readonly run: Run;
  readonly finding: Finding | undefined;
  readonly scores: readonly LabScore[];
  readonly hasReached: boolean;
}

export const errorRule = "no handler fails";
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

/** @throws OptionError where the scene has an unknown field, which may be a rule that would go unchecked */
export function stage({ systems, trial, seed, omitted }: Setup): Staged {
  let items = 0;
  const gone = new Set(omitted);
  const shrinkable = <Item>(all: readonly Item[]): readonly Item[] => all.filter(() => !gone.has(items++));
  const scene = trial.scene({ seed, random: createRandom(seed, "cast"), shrinkable });
  readOptions(sceneFields, scene, "scene");
  checkList("scene.config.servers", scene.config?.servers);
  return { systems, trial, seed, omitted, scene, items, system: systems(scene.config) };
}

/** The simulation without its faults. */
export function simulationOf({ scene, seed }: Staged, server: AnyProtocol): SimulateOptions {
  const { config, services, clients, network = { latencyMs: [1, 15] } } = scene;
  const nodes = { ...Object.fromEntries(config.servers.map((name) => [name, server])), ...services, ...clients };
  return { protocol: nodes as { [node: NodeId]: AnyProtocol }, seed, network, onFailure: "report" };
}

/** Overrides with which shrinking reruns a setup. */
interface Changes {
  /** Replaces the scene's faults. The run then lasts until the deadline. */
  readonly faults?: readonly Fault[];
  readonly eventsMax?: number;
}

export function play(setup: Setup, changes: Changes = {}): Played {
  const staged = stage(setup);
  const { scene, system } = staged;
  const { calmAtMs = 0, minMs = 1.5 * calmAtMs, limits = {}, config } = scene;
  const seen: Seen = {};
  const safety = always("the lab's rules", (world) => {
    seen.world = world;
    const problem = scene.safety?.(world, system);
    if (problem) seen.finding = { ...problem, kind: "violation", shownBy: "safety" };
    return problem?.sentence ?? true;
  });
  let live: LiveRun | undefined;
  const faults = (run: LiveRun): void => {
    live = run;
    scene.faults?.(run);
    seen.script = scene.script?.(run, system);
    watchForFloods(
      run,
      config.servers,
      limits.perSecond ?? 5000,
      (flood) => (seen.finding ??= { ...flood, kind: "flood" }),
    );
    seen.script?.advance();
  };
  const until = (world: World): boolean => {
    if (seen.finding) return true;
    seen.script?.advance();
    if (seen.script) return seen.script.isDone;
    return live !== undefined && live.nowMs > minMs && scene.liveness !== undefined && !scene.liveness(world, system);
  };
  const run = simulate({
    ...simulationOf(staged, system.protocol),
    // A script ends by itself, long before this time.
    untilMs: scene.script ? 1_000_000 : Math.max(minMs, calmAtMs + deadlineOf(scene)),
    maxEvents: Math.min(eventsMaxOf(scene), changes.eventsMax ?? Infinity),
    trace: false,
    properties: [safety],
    faults: changes.faults ?? faults,
    until,
  });
  const finding = findingIn(run, staged, seen);
  const scores = (finding ? undefined : scene.scores?.(run)) ?? [];
  return { ...staged, run, finding: finding ?? overPar(scores), scores, hasReached: seen.script?.hasReached ?? true };
}

/** Observations collected during a run. */
interface Seen {
  world?: World;
  finding?: Finding;
  script?: LabScript | undefined;
}

export const eventsMaxOf = ({ limits, config }: LabScene): number => limits?.events ?? 20_000 * config.servers.length;

function findingIn(run: Run, { scene, system }: Staged, { world, finding, script }: Seen): Finding | undefined {
  if (run.failure) return errorFinding(run.failure, scene);
  if (finding || world === undefined) return finding;
  const costly = scene.costlySafety?.(world, system);
  if (costly && costly.isUndecided !== true) return { ...costly, kind: "violation", shownBy: "costlySafety" };
  if (run.events >= eventsMaxOf(scene)) {
    const sentence = `the run reaches its limit of events: ${run.counts.sent} messages and ${run.counts.timers} timers in ${Math.round(run.endedAtMs)} ms`;
    return { kind: "flood", rule: floodRule, sentence };
  }
  // Shrinking has cut the run short, so its end says nothing.
  if (run.events >= run.options.maxEvents!) return undefined;
  if (script?.complaint) return { ...script.complaint, kind: script.complaint.stall ? "stall" : "violation" };
  const whole = scene.wholeRun?.(run);
  if (whole && whole.isUndecided !== true) return { ...whole, kind: "violation" };
  const missing = scene.liveness?.(world, system);
  if (missing) return { ...missing, kind: "stall" };
  const undecided = costly ?? whole;
  return undecided && { ...undecided, kind: "undecided" };
}

/**
 * Converts a handler's error into a finding. If a service or client throws on a server's message, the message is
 * blamed.
 */
export function errorFinding({ node, input, message, reason, cause }: HandlerError, { config }: LabScene): Finding {
  if (config.servers.includes(node) || input.kind !== "message" || !config.servers.includes(input.from)) {
    return { kind: "error", rule: errorRule, sentence: message.split("\n")[0]! };
  }
  const why = (cause instanceof Error ? cause.message : reason).split("\n")[0]!.slice(0, 300);
  const sentence = `${input.from} sends ${briefMessage(input.message, 100)} to ${node}, which refuses it: ${why}`;
  return { kind: "error", rule: "messages have the form that their receiver expects", sentence };
}

export const scoreText = ({ name, value, unit, par }: LabScore): string =>
  `${name}: ${value}${unit === "ms" || unit === "%" ? ` ${unit}` : ""} (par ${par})`;

function overPar(scores: readonly LabScore[]): Finding | undefined {
  const over = scores.filter(({ value, par }) => !(value <= par));
  if (over.length === 0) return undefined;
  return { kind: "over par", rule: "every score is at par or below", sentence: over.map(scoreText).join("; ") };
}
