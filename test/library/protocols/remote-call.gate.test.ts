/** A remote call in every interleaving with a loss, a copy and two crashes. */
import { describe, expect, test } from "vitest";
import { everything } from "./remote-call-setup";

describe("a remote call (Birrell and Nelson 1984)", () => {
  test("in every interleaving of two calls with a loss, a copy and two crashes: at most once, and no lie", () => {
    const found = everything("on disk");
    expect([found.complete, found.counterexample, found.distinct]).toMatchInlineSnapshot(`
      [
        true,
        undefined,
        131934,
      ]
    `);
  });
});
