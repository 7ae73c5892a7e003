/** Each known mistake of a store, in a Raft with a no-op and in one without. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { mistakes } from "./store-mistakes";
import { id, root, solutionText } from "./stores";

const withoutNoOp = readFileSync(join(root, "test/variants", id, "raft-without-no-op.ts"), "utf8");
export const cases = mistakes.flatMap(({ course, learner, ...mistake }) => [
  ...(course ? [{ ...mistake, style: "with", source: solutionText(Math.max(4, mistake.stage)), changes: course }] : []),
  { ...mistake, style: "without", source: withoutNoOp, changes: learner },
]);
