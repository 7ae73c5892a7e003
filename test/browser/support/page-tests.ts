/** One file of the page's tests for each place without the course's server. */
import { describe, vi } from "vitest";
// oxlint-disable-next-line import/no-unassigned-import -- its hooks must belong to the file, not to the first group
import "./page-errors";
import type { Place } from "./place";

const walks = {
  site: () => import("../solving/solving.gate.test"),
  offline: () => import("../reading/real-chapters.audit.test"),
  isolated: () => import("../reading/progress.gate.test"),
};

/** Registers them. A test file can do this once. */
export function testPageAt(place: Exclude<Place, "server">): void {
  vi.stubEnv("DISTLAB_PLACE", place);
  describe("a reader's walk", async () => {
    await walks[place]();
  });
  // A site has none of the server's protective headers.
  if (place !== "site") return;
  describe("without the server's headers", async () => {
    await import("../editing/hostile.gate.test");
  });
}
