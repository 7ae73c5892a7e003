/** Defines a stall: a liveness failure, in which no progress is made although the faults have ended. */
import { checkTime, OptionError, optionNames, refuseUnknown } from "../../options/errors";
import type { Millis, Operation, World } from "../../protocol";
import { briefData } from "../../trace/brief";
import type { ScheduleReplayer } from "../replayer";

/** The progress that is demanded of a run. */
export interface StallOptions {
  /** When the faults end. */
  readonly afterMs: Millis;
  /** How long progress may take from then on. */
  readonly withinMs: Millis;
  /**
   * The condition that a correct system reaches in that time from any state: true, or a few words for what is missing,
   * such as "no leader". Default: every client that waits gets its answer.
   */
  readonly until?: (world: World) => boolean | string;
}

const names = optionNames<StallOptions>({ afterMs: true, withinMs: true, until: true });

/** @throws OptionError */
export function checkStall(stall: StallOptions): void {
  refuseUnknown("stall", stall, names);
  checkTime("stall.afterMs", stall.afterMs);
  checkTime("stall.withinMs", stall.withinMs);
  if (stall.until !== undefined && typeof stall.until !== "function") {
    throw new OptionError("stall.until", stall.until, "a function of the world");
  }
}

/** Says what is still missing; undefined once the progress has been made. */
export type Goal = () => string | undefined;

/** The goal of a run from this moment on. */
export function goalOf({ until }: StallOptions, replay: ScheduleReplayer): Goal {
  if (until) {
    return () => {
      const verdict = until(replay.world);
      return verdict === true ? undefined : verdict === false ? "no progress" : verdict;
    };
  }
  const waiting = openOperations(replay).map(({ client, operation }) => ({
    client,
    index: replay.openOperationOf(client),
    text: `no answer to ${client}'s ${briefData(operation, 60)}`,
  }));
  return () => waiting.find(({ client, index }) => replay.openOperationOf(client) === index)?.text;
}

/** The operations that clients wait for, the oldest first. */
export function openOperations(replay: ScheduleReplayer): readonly Operation[] {
  return replay.history.filter(({ client }, index) => replay.openOperationOf(client) === index);
}
