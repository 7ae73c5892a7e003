/** A store that catches up slowly, and a quick check of a store. */
import { grading } from "distlab";
import type { LabResult } from "../../../lib/course/grading/result";
import { id, programOf, root } from "./stores";

export const slowLeader = programOf(14)
  .replace("Math.min(answer.index, before - 1)", "before - 2")
  .replace("(!answer.ok || isFarBehind)", "answer.ok && isFarBehind")
  .replace("command });\n  sendHeartbeats", "command });\n  if (command === null) sendHeartbeats");

export const check = (source: string, stage: number) =>
  grading.checkFile({ root, id, source, stage, types: false, isQuick: true }) as Promise<LabResult>;
