/** A value in localStorage keeps its maps and sets. */
// @vitest-environment-options { "ownProcess": "stored-value" }
import { expect, test, vi } from "vitest";
import { StoredValue } from "../../../../app/page/state/storage/stored-value";

test("a set opens as a set after a reload, also once a chart has loaded Vega-Lite", async () => {
  await import("vega-lite");
  const stored = new Map<string, string>();
  vi.stubGlobal("localStorage", { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) });
  const value = new Map([["reconfigure", { givenTo: new Set(["client"]) }]]);
  new StoredValue("values").write(value);
  expect(new StoredValue("values").value).toEqual(value);
});
