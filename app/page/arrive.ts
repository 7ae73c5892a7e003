/**
 * Runs before a prerendered chapter is first painted. Applies the reader's display settings, and scrolls to the URL's
 * target or the last reading position.
 */
import { pageChapterId, parseRoute } from "./state/navigation/address";
import { layOutTo } from "./state/hydration/deferred-layout";
import {
  findCellElement,
  loadReadingPosition,
  positionToResume,
  scrollBelowToolbar,
  findSectionHeading,
  unfoldAround,
} from "./state/navigation/reading-position";

const root = document.documentElement;

/** Replaces the `<details>` that hides cells until a prediction is made with the cells themselves. */
function unwrapHiddenCells(details: HTMLDetailsElement): void {
  details.replaceWith(...details.querySelector(".held-back-cells")!.childNodes);
}

function restoreView(chapter: string): void {
  history.scrollRestoration = "manual";
  if (localStorage.getItem("distlab:outcomes") === "shown") {
    for (const details of document.querySelectorAll<HTMLDetailsElement>("details.held-back"))
      unwrapHiddenCells(details);
  }
  if (localStorage.getItem("distlab:code") === "shown") {
    for (const cell of document.querySelectorAll(".is-folded")) cell.classList.remove("is-folded", "only-asks");
  }
  const route = parseRoute(location.hash);
  const { place, placeAt } = root.dataset;
  const position = positionToResume(route, loadReadingPosition(chapter, place, placeAt), true);
  const isSection = position === null && route.section !== null;
  const target = isSection ? findSectionHeading(route.section) : findCellElement(position?.cell ?? route.cell ?? "");
  const details = target?.closest<HTMLDetailsElement>("details.held-back");
  if (details) details.open = true;
  if (target !== null) {
    unfoldAround(target);
    layOutTo(target);
    scrollBelowToolbar(target, position?.below);
  }
  // Tells views/chapter/scroll-position.ts that the position has been restored.
  root.dataset["arrived"] = "";
}

// A link to a run does not show the prerendered chapter.
if (parseRoute(location.hash).view === "stage") document.querySelector("#app")?.replaceChildren();
if (pageChapterId !== null && document.querySelector(".cells") !== null) restoreView(pageChapterId);
