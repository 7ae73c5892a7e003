/** A fixed sample of the page's tests, on storage, loading and the kernel's start, for places without the course's server. */
import { describe, vi } from "vitest";
import type { Place } from "./place";

const files = {
  exercise: () => import("../solving/exercise.test"),
  hostile: () => import("../editing/hostile.test"),
  progress: () => import("../reading/progress.test"),
  "real chapters": () => import("../reading/real-chapters.test"),
  solving: () => import("../solving/solving.test"),
};

/** Registers them. A test file can do this once. */
export function testPageAt(place: Exclude<Place, "server">): void {
  vi.stubEnv("DISTLAB_PLACE", place);
  for (const [name, load] of Object.entries(files)) {
    // Without a connection, scripts in outputs do not run at all.
    if (place === "offline" && name === "hostile") continue;
    describe(name, async () => {
      await load();
    });
  }
}
