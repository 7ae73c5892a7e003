/** Saves pending changes before a link navigates to another page of the course. */
import { isThisPage, internalLinkTargetOf, markLinkFollowed } from "./internal-links";
import { savePositionInHistory } from "./reading-position";

const tasksBeforeLeaving = new Set<() => Promise<void>>();
/** The longest that saving may delay navigation. Unsaved text remains as a draft in the browser. */
const saveTimeoutMs = 1500;

/** Registers a task to finish before the page is left. Returns a function that unregisters the task. */
export function beforeLeaving(task: () => Promise<void>): () => void {
  tasksBeforeLeaving.add(task);
  return () => void tasksBeforeLeaving.delete(task);
}

export async function saveAndNavigate(address: string): Promise<void> {
  markLinkFollowed();
  const timeout = new Promise((resolve) => setTimeout(resolve, saveTimeoutMs));
  await Promise.race([Promise.allSettled([...tasksBeforeLeaving].map((task) => task())), timeout]);
  location.assign(address);
}

/** Records the scroll position before an in-page link is followed, so that Back returns to it. */
function recordInPageJump({ target, defaultPrevented }: MouseEvent): void {
  const link = target instanceof Element ? target.closest<HTMLAnchorElement>("a[href*='#']") : null;
  if (!defaultPrevented && link !== null && link.target === "" && isThisPage(link.href)) savePositionInHistory();
}

/** Intercepts clicks on links within the course, to save before leaving. */
export function interceptLinks(): void {
  addEventListener("click", (event) => {
    const address = event.defaultPrevented ? null : internalLinkTargetOf(event);
    if (address === null) return recordInPageJump(event);
    event.preventDefault();
    void saveAndNavigate(address);
  });
}
