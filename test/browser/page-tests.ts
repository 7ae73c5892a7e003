/** The tests of the page that do not mind who serves it, for places without the course's own server. */
import { describe, vi } from "vitest";
import type { Place } from "./place";

const files = {
  access: () => import("./access.test"),
  chapter: () => import("./chapter.test"),
  "contract card": () => import("./contract-card.test"),
  controls: () => import("./controls.test"),
  exercise: () => import("./exercise.test"),
  "famous failures": () => import("./famous-failures.test"),
  "first chapter": () => import("./first-chapter.test"),
  "first evening": () => import("./first-evening.test"),
  hostile: () => import("./hostile.test"),
  machines: () => import("./machines.test"),
  needs: () => import("./needs.test"),
  opening: () => import("./opening.test"),
  phone: () => import("./phone.test"),
  presenting: () => import("./presenting.test"),
  progress: () => import("./progress.test"),
  readers: () => import("./readers.test"),
  "real chapters": () => import("./real-chapters.test"),
  "search and restore": () => import("./search-and-restore.test"),
  solving: () => import("./solving.test"),
  "what if": () => import("./what-if.test"),
};

/** Registers them. A test file can do this once. */
export function testPageAt(place: Exclude<Place, "server">): void {
  vi.stubEnv("DISTLAB_PLACE", place);
  for (const [name, load] of Object.entries(files)) {
    // Without a connection, scripts in outputs do not run at all.
    if (place === "offline" && name === "hostile") continue;
    // A talk needs the browser's storage.
    if (place === "isolated" && name === "presenting") continue;
    describe(name, async () => {
      await load();
    });
  }
}
