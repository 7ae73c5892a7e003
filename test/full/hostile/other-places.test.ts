/** A fixed sample of hostile answers, wherever else answers are checked: heap, buffers, time and output. */
import { describe } from "vitest";
import { hostileAnswers } from "../../hostile/answers";
import { places } from "../../hostile/places";
import { testHostileAnswers } from "../../hostile/test-answers";

const sample = ["lists without end", "buffers without end", "an endless loop", "a flood of output"].map((name) =>
  hostileAnswers.find((answer) => answer.name === name)!,
);

describe.each(Object.keys(places).filter((name) => name !== "under grade"))("%s", (name) => {
  testHostileAnswers(name, sample);
});
