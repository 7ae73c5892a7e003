/**
 * `distlab/core`: everything needed to describe a protocol of your own, to test it and to read what went wrong. It runs
 * in Node and in browsers. Everything here is also in `distlab`, as the same object.
 */

// Protocols and properties
export { always, canAlwaysReach, everyStep, sometimes } from "./protocol";
export type {
  AnyProtocol,
  Contract,
  Data,
  Millis,
  NodeId,
  NodeStates,
  NodeView,
  Operation,
  Out,
  Property,
  Protocol,
  World,
} from "./protocol";
export type { Script, ScriptContext } from "./model/clients";
export type { ReadableStates } from "./model/state-types";

// Sequential code
export { sequential } from "./sequential/sequential";
export { notYet, service } from "./sequential/service";
export type { Sequential, SequentialNode, Service, Steps } from "./sequential";

// Simulation
export { crash, cutLinks, drop, latency, partition, pause, simulate, SimulationFailure } from "./sim";
export type { Fault, Run, SimulateOptions } from "./sim";

// Many runs, and shrinking
export { adversary } from "./adversary";
export type { AdversaryOptions } from "./adversary";
export { checkSeeds, playSchedule, safetyOf, shrinkRun, toSimulation } from "./seeds";
export type { CheckSeedsOptions, Move, ScheduledRun, SeedsReport } from "./seeds";

// Model checking
export { explore, withoutGuards } from "./verify/explore";
export type { Counterexample, Exploration, ExploreOptions } from "./verify/explore";

// Histories
export { checkLinearizable, linearizable, models } from "./verify/history";
export type { HistoryModel, LinearizabilityVerdict } from "./verify/history";

// Drawings
export { show } from "./draw/show";
export { spaceTime } from "./draw/space-time";
export { timeline } from "./draw/timeline";
export { traceText } from "./trace/text";
export type { Drawing, Picture } from "./draw/drawing";

// Further types in the results above, so that a project can name them
export type { InferredFields } from "./sequential/steps";
export type { CrashInStepFault, CutFault, MessageFault, PartitionFault, PauseFault } from "./sim/faults";
export type { Adversary } from "./sim/live-run";
export type { ShrunkFailure } from "./seeds/shrunk-failure";
export type { ProtocolOrProtocols } from "./model/node-states";
