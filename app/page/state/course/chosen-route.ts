/**
 * The route that the reader has chosen. The choice is stored with the rest of their progress, and first in localStorage,
 * because the click that makes it may also leave the page. The newer of the two counts.
 */
import { computed, effect, signal, type ReadonlySignal } from "@preact/signals";
import type { RouteChoice } from "../../../course/records/progress";
import { isTourChapter } from "../../../course/tour-passages";
import { followedRouteOf, type RouteId } from "../../../course/route";
import { mergeProgress, type CourseMap } from "../../client/course";
import { namespacedKey } from "../storage/namespaced-key";
import { StoredValue } from "../storage/stored-value";
import { currentCourse } from "./course";
import {
  adoptEveningProgress,
  eveningProgress,
  goToStep,
  ownTourProgress,
  unsavedEveningProgress,
} from "./evening-tour-progress";

const stored = new StoredValue<RouteChoice>(namespacedKey("route"));

/** What localStorage has. Null until `storeRouteWithWork` runs, so that hydration finds the links that were prerendered. */
const own = signal<{ readonly choice: RouteChoice | null } | null>(null);

/** The course map, with this browser's route and steps on the tour, which the map may lack. */
export const routedCourse: ReadonlySignal<CourseMap | null> = computed(() => {
  const map = currentCourse.value;
  if (map === null || own.value === null) return map;
  const tour = ownTourProgress();
  // Until a choice is known, a current step says that the reader is on the tour.
  const choice = own.value.choice ?? (tour.current === null ? undefined : { id: "tour", at: "" });
  return { ...map, tour, route: !map.route || (choice && choice.at > map.route.at) ? choice : map.route };
});

export const isOnTour: ReadonlySignal<boolean> = computed(
  () => routedCourse.value !== null && followedRouteOf(routedCourse.value).id === "tour",
);

/** Whether the reader is at a step of the tour, and the tour leads through this chapter. */
export const isOnTourIn = (chapter: string): boolean =>
  isOnTour.value && eveningProgress.value.current !== null && isTourChapter(chapter);

function keep(choice: RouteChoice): void {
  stored.write(choice);
  own.value = { choice };
}

/** @param id null for the default route */
export function chooseRoute(id: RouteId | null): void {
  if (id !== "tour" && eveningProgress.peek().current !== null) goToStep(null);
  // A choice must replace the one on the screen, even if that one was made by a clock that is ahead.
  const earlierMs = Date.parse(routedCourse.peek()?.route?.at ?? "") || 0;
  keep({ id, at: new Date(Math.max(Date.now(), earlierMs + 1)).toISOString() });
}

/** Keeps this browser's route and steps on the tour equal to the stored ones. The next page repeats a request that fails. */
export function storeRouteWithWork(): void {
  const read = (): void => void (own.value = { choice: stored.value });
  read();
  stored.onOtherTabWrite(read);
  const canStore = computed(() => currentCourse.value !== null);
  const savedTour = computed(() => currentCourse.value?.tour ?? null);
  const savedRoute = computed(() => currentCourse.value?.route ?? null);
  effect(() => void (savedTour.value && adoptEveningProgress(savedTour.value)));
  effect(() => {
    if (savedRoute.value && savedRoute.value.at > (stored.value?.at ?? "")) keep(savedRoute.value);
  });
  effect(() => {
    if (!canStore.value) return;
    const tour = unsavedEveningProgress(savedTour.value);
    const { choice } = own.value!;
    const route = choice && choice.at > (savedRoute.value?.at ?? "") ? choice : null;
    if (tour || route) mergeProgress({ ...(tour && { tour }), ...(route && { route }) }).catch(() => undefined);
  });
}
