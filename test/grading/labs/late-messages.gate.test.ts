/** The store's lab catches a message that arrives when its receiver has the same role again. */
import { expect, test } from "vitest";
import { solutionText } from "./stores";
import { changed, judged, mutant } from "./one-scenario";

const ignoreOld = "if (message.term < state.term) return;";

test.each([
  [
    "obeys an old append of its current leader",
    changed(solutionText(), [ignoreOld, "if (message.term < state.term && from !== state.leader) return;"]),
    3,
    /elected again after/,
  ],
  ["drops later entries for a snapshot", mutant("install-drops-later-entries"), 5, /snapshot arrives after later/],
  ["counts the read round of an earlier term", mutant("read-round-of-earlier-term"), 6, /old reads arrive/],
])("a store that %s fails where the solution passes", (_mistake, source, stage, scenario) => {
  expect(judged(source, stage, scenario).passed).toBe(false);
  expect(judged(solutionText(), stage, scenario).passed).toBe(true);
});
