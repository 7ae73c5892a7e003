/** The options of a simulated link, used by the `network` option of `simulate` and by `linkFault`. */
import type { Millis } from "../protocol";
import type { Latency } from "./latency";

/** How one direction of a link behaves. */
export interface LinkOptions {
  /** How long a message takes: a time, a range, or a distribution (`latency.exponential(10)`). Default [5, 15] ms. */
  readonly latencyMs?: Latency;
  /** The chance that a message is lost, 0 to 1. Default 0. */
  readonly loss?: number;
  /** The chance that a message arrives twice, each copy with its own latency. Default 0. */
  readonly duplication?: number;
  /** The chance that a number or string in a message is changed on the way. Default 0. */
  readonly corruption?: number;
  /** The chance that a message is held back for up to `reorderingMs` more. Default 0. */
  readonly reordering?: number;
  /** The maximum extra delay of a reordered message. Default 50 ms. */
  readonly reorderingMs?: Millis;
  /** Whether messages arrive in the order in which they were sent. Default false: random latencies may swap them. */
  readonly ordered?: boolean;
  /** Bytes of JSON per millisecond; a message waits until earlier ones are transmitted. Default: no limit. */
  readonly bandwidthBytesPerMs?: number;
}
