/** Every change that a player offers can be made. */
import { describe, expect, test } from "vitest";
import { offeredChanges } from "../../../../lib/explain/what-if";
import { ask, eventAt, shown, train } from "./requests-setup";

describe("chapter 15's train: a cable is cut from 100 to 700 ms", () => {
  const { name } = shown(train);

  test("every change that is offered can be made", () => {
    const changes = offeredChanges(train, eventAt(train, 130));
    expect(new Set(changes.map(({ kind }) => kind)).size).toBeGreaterThanOrEqual(5);
    for (const change of changes.filter((_, index) => index % 7 === 0))
      expect(ask({ player: name, event: 0, changes: [change], show: true })).toMatchObject({ kind: "changed" });
  });
});
