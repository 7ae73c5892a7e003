/**
 * Loads the parts of a long run from the kernel, one at a time. The reader's newest request replaces those before it.
 */
import type { OtherPart } from "../../../lib/what-if/messages";
import type { Side } from "../state/what-if";
import type { LongRuns } from "./runs";

/** A target in a long run: an event's step, or the step before or after it. */
export interface Wanted {
  readonly side: Side;
  readonly event: number;
  readonly by: -1 | 0 | 1;
  readonly plays: boolean;
}

/** How many events to skip when a part has no step of the visible nodes. */
const eventsOnward = 100;

interface PartViewer {
  long(): LongRuns | undefined;
  showPart(part: OtherPart, wanted: Wanted): void;
  showPlaying(isPlaying: boolean): void;
  play(): void;
}

export class PartLoader {
  /** The request that has not been fulfilled yet. */
  wanted: Wanted | undefined;
  private isLoading = false;

  constructor(private readonly player: PartViewer) {}

  request(side: Side, event: number, by: Wanted["by"] = 0, plays = false): void {
    this.wanted = { side, event, by, plays };
    if (plays) this.player.showPlaying(true);
    if (!this.isLoading) void this.load();
  }

  cancel(): void {
    this.wanted = undefined;
  }

  /** The part is still shown when it arrives, but does not play. */
  pause(): void {
    this.wanted &&= { ...this.wanted, plays: false };
  }

  private async load(): Promise<void> {
    this.isLoading = true;
    while (this.wanted) {
      const { wanted } = this;
      // oxlint-disable-next-line no-await-in-loop -- the newest request is known only when the last is fulfilled
      const part = await this.partFor(wanted);
      const newest = this.wanted as Wanted | undefined;
      // While the slider is dragged, show intermediate parts too, unless cancelled or for the other run.
      if (newest === undefined || newest.side !== wanted.side) continue;
      const isLast = newest.event === wanted.event && newest.by === wanted.by;
      if (isLast) this.wanted = undefined;
      this.player.showPlaying(false);
      if (part === null) continue;
      this.player.showPart(part, wanted);
      if (isLast && newest.plays) this.player.play();
    }
    this.isLoading = false;
  }

  /** Loads a part that contains the target step. */
  private async partFor({ side, event, by }: Wanted): Promise<OtherPart | null> {
    const long = this.player.long();
    if (long === undefined) return null;
    for (let at = event; at >= 0 && at < long.events[side]!; at += (by || -1) * eventsOnward) {
      // oxlint-disable-next-line no-await-in-loop -- nearly always the first will do
      const part = await long.part(side, at);
      if (part === null || long !== this.player.long()) return null;
      if (part.model.steps.some((step) => by === 0 || Math.sign(step.event - event) === by)) return part;
    }
    return null;
  }
}
