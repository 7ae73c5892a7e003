/** How a message states an outcome's two values. A check may write its own message, so views look for this text. */
import type { Outcome } from "../exercise";

export const comparisonText = ({ expected, happened }: Pick<Outcome, "expected" | "happened">): string =>
  `expected ${expected}, got ${happened}`;
