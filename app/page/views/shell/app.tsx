/** The root component: the side bar, and the view for the current route. */
import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { takeLinkFollowedFlag } from "../../state/navigation/internal-links";
import { route } from "../../state/navigation/route";
import { courseLoadError, currentCourse } from "../../state/course/course";
import { ChapterView } from "../chapter/chapter";
import { lazyComponent } from "../common/lazy-component";
import { SearchDialogHost } from "./search-button";
import { Sidebar } from "./sidebar";

/** The presenter's notes window. */
const Notes = lazyComponent(async () => (await import("../presentation/notes")).Notes);
const Predictions = lazyComponent(async () => (await import("../pages/predictions")).Predictions);
const Practice = lazyComponent(async () => (await import("../../practice/page")).PracticePage);
const Questions = lazyComponent(async () => (await import("../pages/question-index")).Questions);
/** "One evening", a short guided route through the course. */
const Evening = lazyComponent(async () => (await import("../pages/evening-tour")).Evening);
const Summaries = lazyComponent(async () => (await import("../pages/summaries")).Summaries);
/** A standalone page that shows one run, such as that of a shared link. */
const StagePage = lazyComponent(async () => (await import("../pages/run-page")).StagePage);

/** The home page, which a chapter does not need. Null until it is loaded. */
const homePage = signal<typeof import("../home/home").Home | null>(null);
const loadHomePage = (): void => void import("../home/home").then(({ Home }) => (homePage.value = Home));

const pageByView = {
  predictions: Predictions,
  practice: Practice,
  questions: Questions,
  evening: Evening,
  summaries: Summaries,
};

export function App(): JSX.Element {
  const [menuOpen, setMenuOpen] = useState(false);
  const { view, chapter } = route.value;
  const hasCourseSettled = currentCourse.value !== null || courseLoadError.value !== null;
  // Until the course has loaded, a chapter's `#main` is a placeholder.
  const isMainRendered = view === "home" ? homePage.value !== null : hasCourseSettled || chapter === null;
  useLayoutEffect(() => (view === "home" ? loadHomePage() : undefined), [view]);
  const isFirstRender = useRef(true);
  useEffect(() => {
    if (!isMainRendered) return;
    // After navigation, move the focus to the main content rather than the side bar.
    const hasNavigated = isFirstRender.current
      ? takeLinkFollowedFlag() && document.activeElement === document.body
      : true;
    if (hasNavigated) document.querySelector<HTMLElement>("#main")?.focus({ preventScroll: true });
    isFirstRender.current = false;
  }, [view, chapter, isMainRendered]);
  if (view === "notes") return <Notes />;
  if (view === "stage") return <StagePage />;
  const Page = view === "chapter" || view === "home" ? homePage.value : pageByView[view];
  const openMenu = (): void => setMenuOpen(true);
  return (
    <div class={view === "home" ? "app app-home" : "app"}>
      <a
        class="skip"
        href="#main"
        onClick={(event) => {
          event.preventDefault();
          document.querySelector<HTMLElement>("#main")?.focus();
        }}
      >
        Skip to the text
      </a>
      <SearchDialogHost />
      <Sidebar open={menuOpen} onClose={() => setMenuOpen(false)} />
      {chapter === null ? (
        Page && <Page onMenu={openMenu} />
      ) : hasCourseSettled ? (
        <ChapterView key={chapter} id={chapter} onMenu={openMenu} />
      ) : (
        <div class="page">
          <main class="chapter" id="main" tabIndex={-1} aria-busy="true" />
        </div>
      )}
    </div>
  );
}
