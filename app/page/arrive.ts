/**
 * Runs before a prerendered chapter is first painted. Applies the reader's display settings, and scrolls to the URL's
 * target or the last reading position.
 */
import { pageOf, readRoute } from "./state/address";
import { layOutTo } from "./state/far";
import { elementOf, placeIn, putInView, sectionOf } from "./state/place";

const root = document.documentElement;

/** Replaces a fold of held-back cells with the cells themselves. */
function unfold(fold: HTMLDetailsElement): void {
  fold.replaceWith(...fold.querySelector(".held-back-cells")!.childNodes);
}

function arrive(chapter: string): void {
  history.scrollRestoration = "manual";
  if (localStorage.getItem("distlab:outcomes") === "shown") {
    for (const fold of document.querySelectorAll<HTMLDetailsElement>("details.held-back")) unfold(fold);
  }
  if (localStorage.getItem("distlab:code") === "shown") {
    for (const cell of document.querySelectorAll(".is-folded")) cell.classList.remove("is-folded", "only-asks");
  }
  const { section, cell } = readRoute(location.hash);
  const place = section === null && cell === null ? placeIn(chapter, root.dataset["place"] ?? null) : null;
  const target = section === null ? elementOf(cell ?? place?.cell ?? "") : sectionOf(section);
  const fold = target?.closest<HTMLDetailsElement>("details.held-back");
  if (fold) fold.open = true;
  if (target !== null) {
    layOutTo(target);
    putInView(target, place?.below);
  }
  root.dataset["arrived"] = "";
}

// A link to a run does not show the prerendered chapter.
if (readRoute(location.hash).view === "stage") document.querySelector("#app")?.replaceChildren();
if (pageOf !== null && document.querySelector(".cells") !== null) arrive(pageOf);
