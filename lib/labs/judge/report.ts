/** The verdict on a stage of a lab, and how a run becomes its evidence. */
import type { AnyProtocol, NodeId } from "../../protocol";
import type { KeptSchedule } from "../../seeds";
import { ownFields } from "../../model/own-fields";
import { briefData } from "../../trace/brief";
import { viewOf } from "../../trace/replay";
import type { Traced } from "../../trace/replay";
import type { LabEvidence } from "../evidence";
import type { LabScore, LabStall } from "../scene";
import { cutsOf } from "../story/cuts";
import { Frames } from "../story/frames";
import { readSteps } from "../story/steps";
import type { RunStep } from "../story/steps";
import { storyboardOf } from "../story/storyboard";
import { evidenceLines, framesLines } from "../story/text";
import { errorFinding } from "./play";
import type { Finding, Staged } from "./play";
import type { Replayed } from "./shrink";

/** A lab's run, prepared for display. */
export interface LabRun {
  /** The trace, for `spaceTime` and `player`. */
  readonly traced: Traced;
  readonly sentence: string;
  /** Its steps in words. */
  readonly lines: readonly string[];
  /** How many events it has. */
  readonly size: number;
  /** The event of the trace at which the storyboard ends. */
  readonly wrongAt?: number;
}

/** The plain data needed to replay a failure. */
export interface StoredFailure {
  readonly seed: number;
  /** The indices of the workload items that shrinking has removed. */
  readonly omitted?: readonly number[];
  readonly schedule?: KeptSchedule;
  readonly stall?: LabStall;
}

/** The verdict on one stage. */
export interface LabVerdict {
  /** Whether no mistake was found, which does not prove that there is none. */
  readonly passed: boolean;
  /** A summary of the runs that passed, or of the failure. */
  readonly sentence: string;
  readonly evidence?: LabEvidence;
  /** The kind of run that is reported, and its seed. */
  readonly situation?: string;
  readonly seed?: number;
  readonly run?: LabRun;
  readonly kept?: StoredFailure;
  readonly scores?: readonly LabScore[];
}

/** A stage's verdict as a notebook prints it. */
export function verdictLines(stage: number, title: string, verdict: LabVerdict): readonly string[] {
  const { sentence, evidence, seed } = verdict;
  if (evidence === undefined) return [`✓ Stage ${stage}. ${title}: ${sentence}`];
  return [`✗ Stage ${stage}. ${title}`, ...evidenceLines(evidence, sentence, seed)];
}

/** The protocol, drawn without the bookkeeping fields of `sequential`. */
export const withOwnFields = (protocol: AnyProtocol): AnyProtocol => ({
  view: (state) => viewOf(protocol, ownFields(state)),
  ...protocol,
});

/** A failure without its run. */
export function briefFailure(
  { trial: { title: situation }, seed }: Staged,
  { kind, rule, sentence }: Finding,
): LabVerdict {
  return { passed: false, sentence, situation, seed, evidence: { kind, rule, situation, isShrunk: false } };
}

/** A failure with its run and its storyboard. */
export function shownFailure(staged: Staged, replayed: Replayed, isShrunk: boolean): LabVerdict {
  const { scene } = staged;
  const { steps, traced, clients } = read(staged, replayed.traced);
  const error = steps.at(-1)?.error;
  const finding = error ? errorFinding(error, scene) : replayed.finding;
  const { kind, about, sentence } = finding;
  const own = kind === "error" || kind === "flood" ? undefined : scene.story?.(finding, steps);
  const story = own ?? {
    subject: about === undefined ? "" : `${typeof about === "number" ? "the value " : ""}${briefData(about, 60)}`,
  };
  const frames = new Frames(traced.trace, steps, story, hasTrueTimes(replayed));
  const cutsAt = cutsOf(traced.trace, clients, { afterStep: replayed.moves ?? 0, links: replayed.cut ?? [] });
  const storyboard = storyboardOf({ steps, story, frames, cutsAt, clients, kind, about, needed: replayed.moves });
  const size = replayed.size ?? storyboard.steps;
  const run = { traced, sentence, lines: runLines(steps, frames), size, wrongAt: storyboard.frames.at(-1)?.event ?? 0 };
  const brief = briefFailure(staged, finding);
  return { ...brief, run, evidence: { ...brief.evidence!, isShrunk, storyboard } };
}

/** A passing verdict with its run. */
export function shownPass(staged: Staged, whole: Traced): LabVerdict {
  const { steps, traced } = read(staged, whole);
  const { seed, trial } = staged;
  const sentence = `no mistake found in the run with seed ${seed}`;
  const lines = runLines(steps, new Frames(traced.trace, steps, { subject: "" }));
  return {
    passed: true,
    sentence,
    seed,
    situation: trial.title,
    run: { traced, sentence, lines, size: steps.at(-1)!.number },
  };
}

/** The steps of a run, and the run without the clients that take no part in it. */
function read(
  { scene, system }: Staged,
  whole: Traced,
): { readonly steps: readonly RunStep[]; readonly traced: Traced; readonly clients: ReadonlySet<NodeId> } {
  const steps = readSteps(whole, scene.config.servers, system);
  const clients = new Set(Object.keys(scene.clients ?? {}));
  const idle = new Set(clients);
  for (const { number, node, from = node, sent } of steps) {
    for (const busy of [...(number > 0 ? [node, from] : []), ...sent.map(({ to }) => to)]) idle.delete(busy);
  }
  for (const event of whole.trace.events) if ("links" in event) for (const end of event.links.flat()) idle.delete(end);
  if (idle.size === 0) return { steps, traced: whole, clients };
  const nodes = whole.trace.nodes.filter((node) => !idle.has(node));
  const events = whole.trace.events.filter((event) => !("node" in event && idle.has(event.node ?? "")));
  return { steps, traced: { protocols: whole.protocols, trace: { ...whole.trace, nodes, events } }, clients };
}

/** The most steps that are printed; the middle of a longer run is omitted. */
const stepsMax = 1000;

function runLines(all: readonly RunStep[], frames: Frames): readonly string[] {
  const steps = all.filter(({ number, error }) => number > 0 || error);
  const linesOf = (some: readonly RunStep[]): readonly string[] =>
    framesLines({ frames: some.map((step) => frames.of(step, [], "full")), columns: [] });
  if (steps.length <= stepsMax) return linesOf(steps);
  const gap = `      … ${steps.length - stepsMax} more steps …`;
  return [...linesOf(steps.slice(0, stepsMax - 100)), gap, ...linesOf(steps.slice(-100))];
}

/**
 * Except in a stall, shrinking gives the steps new times but keeps their clock readings. Side by side, the two would look
 * like a clock fault, so only the readings are shown.
 */
function hasTrueTimes({ traced: { trace }, moves, finding }: Replayed): boolean {
  const isRetimed = moves !== undefined && finding.kind !== "stall";
  return trace.time === "ms" && !(isRetimed && trace.events.some((event) => "clockMs" in event));
}
