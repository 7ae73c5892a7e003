import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "it-waits", cell: "spoilt", replace: [["slider(12,", "slider(13,"]], shows: /seed 13/ },
  { invited: "two-quantities", cell: "pictures", replace: [["250_000", "125_000"]], run: "behind", shows: /10 +410/ },
  { invited: "two-quantities", cell: "behind", replace: [["latencyMs: 10", "latencyMs: 5"]], shows: /10 +805/ },
  // The summary's checks catch a broken mechanism.
  {
    invited: "summary-text",
    cell: "summary-code",
    replace: [["!(id in state.replies)", "true"]],
    run: "summary-check",
    shows: /^one bicycle is taken for each id +✗/m,
  },
];
