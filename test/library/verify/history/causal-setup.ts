/** What causal.test.ts and causal.gate.test.ts both use. */
import type { Operation } from "../../../../lib/base/protocol";
import { checkCausal } from "../../../../lib/verify/history/causal";
import type { CausalVariant } from "../../../../lib/verify/history/causal-order";
import { historyOf, read, write } from "./histories";

export const variants: readonly CausalVariant[] = ["weak", "memory", "convergent"];
export const held = (history: readonly Operation[]): readonly CausalVariant[] =>
  variants.filter((variant) => checkCausal(history, { variant }).verdict === "causally consistent");

export const backAndForth = historyOf(
  ["A", write(1), null, 0, 1],
  ["B", write(2), null, 0, 1],
  ["C", read(), 1, 2, 3],
  ["C", read(), 2, 4, 5],
  ["C", read(), 1, 6, 7],
);
