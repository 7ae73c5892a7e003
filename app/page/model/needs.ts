/** Chapters' prerequisites: the transitive closure, and the transitive reduction for display. */

interface Needing {
  readonly id: string;
  readonly prerequisites: readonly string[];
}

/** All direct and indirect prerequisites of `id`, excluding itself. An unknown chapter has none. */
export function allNeeds(id: string, chapters: readonly Needing[]): ReadonlySet<string> {
  const found = new Set<string>();
  const visit = (one: string): void => {
    for (const need of chapters.find((chapter) => chapter.id === one)?.prerequisites ?? []) {
      if (found.has(need)) continue;
      found.add(need);
      visit(need);
    }
  };
  visit(id);
  found.delete(id);
  return found;
}

/** The prerequisites of `chapter` that none of its other prerequisites needs, in their order. */
export function nearestNeeds(chapter: Needing, chapters: readonly Needing[]): readonly string[] {
  const implied = new Set(chapter.prerequisites.flatMap((need) => [...allNeeds(need, chapters)]));
  return chapter.prerequisites.filter((need) => !implied.has(need));
}
