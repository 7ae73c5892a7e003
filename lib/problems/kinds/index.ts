/** Every kind of problem, in the order of the chapters. */
import type { ProblemKind } from "../kind";
import { happenedBefore } from "./happened-before";
import { nextLeader } from "./next-leader";

export const kinds: readonly ProblemKind[] = [happenedBefore, nextLeader];
