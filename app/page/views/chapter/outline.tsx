/** "On this page": the table of contents beside a chapter, which highlights the section in view. */
import { computed } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import type { OpenChapter } from "../../state/chapter/chapter";
import { closedSectionAround } from "../../state/navigation/reading-position";
import {
  setSidebarSections,
  sectionInView,
  SectionLink,
  sectionsOf,
  type SectionHeading as Heading,
} from "./section-links";

const headingKey = (heading: Heading): string => `${heading.cellId}/${heading.slug}`;

function elementOf(heading: Heading): HTMLElement | null {
  const cell = document.querySelector(`[data-cell="${CSS.escape(heading.cellId)}"]`);
  return (
    closedSectionAround(cell) ?? cell?.querySelector<HTMLElement>(`[id="section-${CSS.escape(heading.slug)}"]`) ?? null
  );
}

/** The last heading that has scrolled into, or past, the upper third of the window. */
function headingInView(headings: readonly Heading[]): Heading | null {
  let lastHeading: Heading | null = null;
  for (const heading of headings) {
    const top = elementOf(heading)?.getBoundingClientRect().top;
    if (top === undefined) continue;
    if (top > innerHeight / 3) break;
    lastHeading = heading;
  }
  return lastHeading;
}

export function Outline({ chapter }: { chapter: OpenChapter }): JSX.Element | null {
  const headings = useMemo(() => computed(() => sectionsOf(chapter.document.notebook.value)), [chapter]).value;
  const headingKeys = headings.map((heading) => headingKey(heading)).join("\n");
  useEffect(() => setSidebarSections(headings), [headingKeys]);
  useEffect(() => {
    let isFramePending = false;
    const updateSectionInView = (): void => {
      isFramePending = false;
      sectionInView.value = headingInView(headings)?.slug ?? null;
    };
    const onScroll = (): void => {
      if (isFramePending) return;
      isFramePending = true;
      requestAnimationFrame(updateSectionInView);
    };
    updateSectionInView();
    addEventListener("scroll", onScroll, { passive: true });
    return () => removeEventListener("scroll", onScroll);
  }, [headingKeys]);
  if (headings.length < 2) return <aside class="outline" />;
  return (
    <aside class="outline">
      <nav aria-label="On this page">
        <h2>On this page</h2>
        <ol>
          {headings.map((heading) => (
            <li key={headingKey(heading)}>
              <SectionLink chapter={chapter.id} heading={heading} isCurrent={heading.slug === sectionInView.value} />
            </li>
          ))}
        </ol>
      </nav>
    </aside>
  );
}
