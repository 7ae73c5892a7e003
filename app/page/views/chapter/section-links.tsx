/**
 * Links to the open chapter's sections. A wide window shows them in the outline beside the text, and a narrow one in
 * the side bar.
 */
import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { mainPathOf } from "../../../notebook/going-deeper-sections";
import { outline, type Heading } from "../../../notebook/outline";
import { galleryId } from "../../../course/notebook-ids";
import { type Notebook } from "../../../notebook/notebook";
import { addressOf, route, pushAnchor } from "../../state/navigation/route";
import { goToSection } from "./scroll-position";
import { isObject } from "../../../notebook/json";

/** The slug of the section in view. */
export const sectionInView = signal<string | null>(null);

export interface SectionHeading extends Heading {
  readonly isDeeper: boolean;
}

const sections = signal<readonly SectionHeading[]>([]);

/** The headings to list: level 2, or level 3 in the gallery of famous failures, which has one for each failure. */
export function sectionsOf(notebook: Notebook): readonly SectionHeading[] {
  const { distlab } = notebook.metadata;
  const level = isObject(distlab) && distlab["id"] === galleryId ? 3 : 2;
  const mainIds = new Set(mainPathOf(notebook.cells).map(({ id }) => id));
  return outline(notebook).flatMap((heading) =>
    heading.level === level ? [{ ...heading, isDeeper: !mainIds.has(heading.cellId) }] : [],
  );
}

export function setSidebarSections(headings: readonly SectionHeading[]): void {
  sections.value = headings;
}

interface Properties {
  /** The chapter's id. */
  readonly chapter: string;
  readonly heading: SectionHeading;
  /** Whether this is the section in view. */
  readonly isCurrent: boolean;
}

export function SectionLink({ chapter, heading: { slug, text, isDeeper }, isCurrent }: Properties): JSX.Element {
  return (
    <a
      href={addressOf(chapter, { section: slug })}
      class={isDeeper ? "is-deeper" : undefined}
      title={isDeeper ? "Going deeper" : undefined}
      aria-current={isCurrent ? "location" : undefined}
      onClick={(event) => {
        event.preventDefault();
        pushAnchor(chapter, { section: slug });
        goToSection(slug);
      }}
    >
      {text}
    </a>
  );
}

/** The open chapter's sections, in the side bar. */
export function SectionList(): JSX.Element | null {
  const { chapter } = route.value;
  if (chapter === null || sections.value.length < 2) return null;
  return (
    <nav class="sections" aria-label="On this page">
      <ol>
        {sections.value.map((heading) => (
          <li key={`${heading.cellId}/${heading.slug}`}>
            <SectionLink chapter={chapter} heading={heading} isCurrent={heading.slug === sectionInView.value} />
          </li>
        ))}
      </ol>
    </nav>
  );
}
