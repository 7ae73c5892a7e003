/** A fixed sample of hostile answers, wherever else answers are checked: heap, buffers, time and output. */
import { describe } from "vitest";
import { hostileAnswers } from "./answers";
import { testHostileAnswers } from "./test-answers";

const everywhere = ["lists without end", "an endless loop", "a flood of output"];
// Only a judge's process limits buffers. In a kernel or a tab, this answer would fill the machine's memory.
const inOwnProcess = [...everywhere, "buffers without end"];

describe.each([
  ["in the page", inOwnProcess],
  ["in the terminal", inOwnProcess],
  ["in a cell", everywhere],
  ["on a site", [...everywhere, "endless recursion"]],
])("%s", (place, names) => {
  testHostileAnswers(
    place,
    names.map((name) => hostileAnswers.find((answer) => answer.name === name)!),
  );
});
