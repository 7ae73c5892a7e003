/** Oral messages among seven generals. */
import { describe, expect, test } from "vitest";
import { oralMessages, simulate } from "distlab";
import { loyalAgree, loyalObey } from "../../../lib/protocols/byzantine/oral-messages";

const safety = [loyalAgree, loyalObey];

describe("OM(m) (Lamport, Shostak and Pease 1982, section 3)", () => {
  test("a broken twin, seven generals who prepare for one traitor only, falls to two", () => {
    const violations = Array.from({ length: 300 }, (_, index) =>
      simulate({
        protocol: oralMessages({ members: 7, traitorsTolerated: 1, traitors: ["A", "B"] }),
        seed: index + 1,
        properties: safety,
        trace: false,
      }),
    ).filter((run) => run.violation);
    expect(violations.length).toBeGreaterThan(0);
  });
});
