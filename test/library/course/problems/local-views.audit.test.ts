/** The model checker settles the claims of the larger scenes of "You are this node", also within wider bounds. */
import { expect, test } from "vitest";
import { expectExactClaims, possible, sample, scenes } from "./local-views-oracle";

const widened = new Set([
  "late-reply-saved-key",
  "retry-answered-key-in-memory",
  "voted",
  "voted-in-term-2",
  "heartbeat",
  "in-doubt",
  "one-vote",
]);

test.each(scenes.filter(({ name }) => !sample.has(name)))(
  "$name: explore finds exactly the possible claims, and refutes none that is called certain",
  expectExactClaims,
);

test.each(scenes.filter(({ name }) => widened.has(name)))(
  "$name: wider bounds make no further claim possible",
  ({ scene, claims, right }) => {
    expect(possible(scene, claims, 1)).toEqual(right);
  },
);
