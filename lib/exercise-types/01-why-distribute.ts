/** Types of the answers to the exercises of chapter 01. */

/** An answer to `01-why-distribute/availability`. Availabilities are from 0 to 1, and parts fail independently. */
export interface AvailabilityAnswer {
  /** All parts are needed. */
  series(parts: readonly number[]): number;
  /** Any one part is enough. */
  parallel(parts: readonly number[]): number;
  /** At least `needed` parts must work. */
  kOfN(needed: number, parts: readonly number[]): number;
}

/** An answer to `01-why-distribute/scalability-knee`: what the shop's measured throughput says. */
export interface ScalabilityKnee {
  /** The share of the work that waits for a shared resource: the law's first parameter. */
  readonly contention: number;
  /** The cost of keeping each pair of machines in step: the law's second parameter. */
  readonly coherence: number;
  /** The number of machines with which the shop serves the most requests. */
  readonly peak: number;
  /** The last machine that still adds at least half of what the first one did. */
  readonly knee: number;
}
