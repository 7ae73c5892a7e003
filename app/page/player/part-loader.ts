/**
 * A run that is too long to draw at once is shown in parts. This loads them from the kernel for the player, one at a
 * time. A new request replaces any pending one.
 */
import type { OtherPart } from "../../../lib/what-if/messages";
import type { Side } from "../state/what-if";
import type { LongRuns } from "./runs";

/** A request to show an event's step (`offset` 0), or the step before (-1) or after (1) it. */
export interface Wanted {
  readonly side: Side;
  readonly event: number;
  readonly by: -1 | 0 | 1;
  readonly plays: boolean;
}

/** How many events to skip when a part has no step of the visible nodes. */
const eventsToSkip = 100;

interface PartViewer {
  long(): LongRuns | undefined;
  showPart(part: OtherPart, request: Wanted): void;
  showPlaying(isPlaying: boolean): void;
  play(): void;
}

export class PartLoader {
  /** The request that has not been fulfilled yet. */
  wanted: Wanted | undefined;
  private isLoading = false;

  constructor(private readonly player: PartViewer) {}

  request(side: Side, event: number, offset: Wanted["by"] = 0, autoplay = false): void {
    this.wanted = { side, event, by: offset, plays: autoplay };
    if (autoplay) this.player.showPlaying(true);
    if (!this.isLoading) void this.load();
  }

  cancel(): void {
    this.wanted = undefined;
  }

  /** Cancels autoplay for the pending request. The part is still shown when it arrives. */
  pause(): void {
    this.wanted &&= { ...this.wanted, plays: false };
  }

  private async load(): Promise<void> {
    this.isLoading = true;
    while (this.wanted) {
      const { wanted: request } = this;
      // oxlint-disable-next-line no-await-in-loop -- the newest request is known only when the last is fulfilled
      const part = await this.partFor(request);
      const latestRequest = this.wanted as Wanted | undefined;
      // Drop the part if the request was cancelled or is now for the other run. Otherwise show it even if a newer
      // request is waiting, so that the diagram follows a dragged slider.
      if (latestRequest === undefined || latestRequest.side !== request.side) continue;
      const isLatest = latestRequest.event === request.event && latestRequest.by === request.by;
      if (isLatest) this.wanted = undefined;
      this.player.showPlaying(false);
      if (part === null) continue;
      this.player.showPart(part, request);
      if (isLatest && latestRequest.plays) this.player.play();
    }
    this.isLoading = false;
  }

  /** Loads a part that contains the target step. */
  private async partFor({ side, event, by: offset }: Wanted): Promise<OtherPart | null> {
    const source = this.player.long();
    if (source === undefined) return null;
    for (
      let candidateEvent = event;
      candidateEvent >= 0 && candidateEvent < source.events[side]!;
      candidateEvent += (offset || -1) * eventsToSkip
    ) {
      // oxlint-disable-next-line no-await-in-loop -- nearly always the first will do
      const part = await source.part(side, candidateEvent);
      if (part === null || source !== this.player.long()) return null;
      if (part.model.steps.some((step) => offset === 0 || Math.sign(step.event - event) === offset)) return part;
    }
    return null;
  }
}
