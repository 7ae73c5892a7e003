/** Groups the questions that the course answers by subject, from the search entries. */
import type { Findable } from "../../course/contract";
import { isNumbered } from "../../course/numbered";
import { subjects } from "../../course/reading-order";
import { slug } from "../../notebook/outline";

/** A notebook's main question, and the others that it answers. */
export interface Answered {
  readonly main: Findable;
  readonly others: readonly Findable[];
}

export interface Subject {
  readonly title: string;
  readonly notebooks: readonly Answered[];
}

/** The short answers under their subjects; then each chapter, whose subject is its title. */
export function questionsBySubject(entries: readonly Findable[]): { shortAnswers: Subject[]; chapters: Subject[] } {
  const asked = entries.filter(({ question }) => question !== undefined);
  const answered = (main: Findable): Answered => ({
    main,
    others: asked.filter((other) => other.chapter === main.chapter && other !== main),
  });
  const titles = asked.filter((entry, at) => entry.kind === "question" && asked[at - 1]?.chapter !== entry.chapter);
  const shortAnswers = subjects.map((title) => ({
    title,
    notebooks: titles.filter(({ subject }) => subject === title).map(answered),
  }));
  const chapters = entries.filter(({ kind, chapter }) => kind === "chapter" && isNumbered(chapter));
  return {
    shortAnswers: shortAnswers.filter(({ notebooks }) => notebooks.length > 0),
    chapters: chapters.map((entry) => ({
      title: entry.name,
      notebooks: [answered({ ...entry, question: entry.detail || entry.name })],
    })),
  };
}

export const countOf = (all: readonly Subject[]): number =>
  all.flatMap(({ notebooks }) => notebooks).reduce((sum, { others }) => sum + 1 + others.length, 0);

/**
 * Filters the questions: each typed word must be a prefix of a word in the question or its subject. The notebook's main
 * question stays as a heading.
 */
export function matching(all: readonly Subject[], query: string): readonly Subject[] {
  // So that "retry" finds "retries".
  const wanted = slug(query)
    .split("-")
    .map((word) => word.replace(/(?<=...)(?:ies|y|s)$/, ""));
  return all.flatMap(({ title, notebooks }) => {
    const matches = ({ question }: Findable): boolean =>
      wanted.every((word) => `-${slug(`${title} ${question}`)}`.includes(`-${word}`));
    const found = notebooks
      .map(({ main, others }) => ({ main, others: others.filter(matches) }))
      .filter(({ main, others }) => others.length > 0 || matches(main));
    return found.length === 0 ? [] : [{ title, notebooks: found }];
  });
}
