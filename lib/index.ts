/** The library that notebooks import as `distlab`. */
export type * from "./structures/newer-arrays";
export * from "./model/data";
export * from "./protocol";
export type { Nodes, ProtocolOrProtocols, StateOf, StatesOf, WorldOf } from "./model/node-states";
export * from "./step";
export * from "./trace/trace";
export * from "./trace/replay";
export * from "./trace/text";
export * from "./trace/around";
export * from "./trace/history";
export * from "./structures";
export * from "./sim";
export * from "./adversary";
export * from "./protocols";
export * from "./sequential";
export * from "./experiments";
export { broadcast, everybodyHears, nothingInvented, topologyOf } from "./protocols/messaging/broadcast";
export type {
  Broadcast,
  BroadcastOptions,
  BroadcastProtocol,
  BroadcastState,
  Topology,
  TopologyName,
} from "./protocols/messaging/broadcast";
export * from "./grade/predict";
export type * from "./exercise-types";
export { capstone } from "./grade/capstone";
export type { Capstone, CapstonePart } from "./grade/capstone";
export { check, hint } from "./grade/check";
export { beginExercise } from "./grade/play-exercise";
export { replay } from "./grade/replay";
export type { ReplayOptions } from "./grade/replay";
export * as grading from "./grade/grading";
export * from "./verify/history";
export { chart } from "./draw/chart";
export type { AxisOptions, ChartOptions, ChartRow, CountOptions, PublishedRow } from "./draw/chart";
export type { Drawing, MimeBundle, Picture } from "./draw/drawing";
export { choice, slider } from "./draw/control";
export type { ChoiceOptions, ControlValue, SliderOptions } from "./draw/control";
export { player, playerModel } from "./draw/player";
export type { PlayerOptions } from "./draw/player";
export { show } from "./draw/show";
export { spaceTime } from "./draw/space-time";
export type { SpaceTimeOptions } from "./draw/space-time";
export { table } from "./draw/table";
export { timeline } from "./draw/timeline";
export type { TimelineOptions } from "./draw/timeline";
export type { TableCell, TableColumn, TableOptions, TableRow } from "./draw/table";
export * from "./verify/explore";
export * from "./seeds";
export { despiteCrashes, judgeRescue } from "./what-if/rescue";
export type { Witnesses } from "./what-if/rescue";
export { contractCard, whatIf, withChanges } from "./what-if";
export type { ContractCardOptions, Intervention, OtherFuture, RunChange, WhatIfAnswer, WhatIfRequest } from "./what-if";
export * from "./real";
export { openPostgres } from "./real/postgres/embedded";
export type { PostgresDatabase } from "./real/postgres/embedded";
export { weather } from "./aliases/names";
export type { WeatherOptions, Wish } from "./aliases/names";
