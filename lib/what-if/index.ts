/** What would have happened: another future of a run, from any moment on. */
export { contractCard } from "./contract-card";
export type { ContractCardOptions } from "./contract-card";
export { whatIf } from "./simulation";
export type { OtherFuture } from "./simulation";
export { momentAt, timeAfter } from "./moment";
export type * from "./intervention";
export { differencesBetween } from "./difference";
export { answerRequest } from "./requests";
export type * from "./messages";
export { offeredChanges, withChanges } from "./changes";
