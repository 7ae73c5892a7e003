/** A challenge's rules as the simulator and the shrinker ask for them: after every event, and so only for what is new. */
import { always } from "../../protocol";
import type { Property, World } from "../../protocol";
import type { CallRequest } from "../../sequential";
import type { Asked, Auditor, Cast, Challenge } from "./challenge";

export interface Audit {
  /** No answer is wrong. */
  readonly property: Property;
  /** True, or what is missing. The faults count as ended from the first time that a run's world is asked. */
  readonly isSettled: (world: World) => true | string;
}

/** One run's history, as far as it has been read. */
class Reading {
  fault: string | undefined;
  private read = 0;
  /** Each client's latest operation, while it is open. */
  private readonly open = new Map<string, number>();
  private calmFrom: number | undefined;
  private verdict: true | string | undefined;

  constructor(private readonly auditor: Auditor<CallRequest>) {}

  catchUp(history: readonly Asked<CallRequest>[]): void {
    for (; this.read < history.length; this.read++) {
      this.auditor.invoked(history[this.read]!);
      this.open.set(history[this.read]!.client, this.read);
    }
    for (const [client, place] of this.open) {
      if (history[place]!.returned === undefined) continue;
      this.open.delete(client);
      this.fault ??= this.auditor.answered(history[place]!);
      this.verdict = undefined;
    }
  }

  isSettled(history: readonly Asked<CallRequest>[]): true | string {
    this.calmFrom ??= history.length;
    return (this.verdict ??= this.auditor.missing(history.slice(this.calmFrom)) ?? true);
  }
}

export function auditOf(challenge: Challenge, cast: Cast): Audit {
  const readings = new WeakMap<World, Reading>();
  const historyOf = (world: World): readonly Asked<CallRequest>[] => world.history as readonly Asked<CallRequest>[];
  const readingOf = (world: World): Reading => {
    let reading = readings.get(world);
    if (reading === undefined) readings.set(world, (reading = new Reading(challenge.auditor(cast))));
    reading.catchUp(historyOf(world));
    return reading;
  };
  return {
    property: always(challenge.rule, (world) => readingOf(world).fault ?? true),
    isSettled: (world) => readingOf(world).isSettled(historyOf(world)),
  };
}
