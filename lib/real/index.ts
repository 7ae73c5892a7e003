/** Runs protocols as real processes, over TCP and with save files. */
export { machineClock } from "./clock";
export { decrypt, encrypt } from "./network/encryption";
export { RealHost, traceFileName } from "./host";
export type { HostStatus, RealHostOptions } from "./host";
export type { Address } from "./network/link";
export { judgeTrace } from "./judge";
export type { TraceJudgement } from "./judge";
export { mergeTraces } from "./merge";
export type { MergeOptions } from "./merge";
export type { OutboxLimits } from "./network/outbox";
export { CorruptSaveError } from "./storage/save-format";
export { measureEtcd } from "./programs";
export type { EtcdFigures, MeasureEtcdOptions, ProgramAnswer, ProgramRequest } from "./programs";
export { parseTraceFile, traceFileText, TraceFileError } from "./trace-file";
export type { ProcessTrace, TraceHead } from "./trace-file";
export type { Directory } from "./network/transport";
export type { Disk, OpenFile } from "./storage/disk";
export * from "./compare";
