/** Chapters' prerequisites: the transitive closure, and the transitive reduction for display. */

interface ChapterNode {
  readonly id: string;
  readonly prerequisites: readonly string[];
}

/** All direct and indirect prerequisites of `id`, excluding itself. An unknown chapter has none. */
export function allPrerequisites(id: string, chapters: readonly ChapterNode[]): ReadonlySet<string> {
  const visited = new Set<string>();
  const visit = (chapterId: string): void => {
    for (const prerequisite of chapters.find((chapter) => chapter.id === chapterId)?.prerequisites ?? []) {
      if (visited.has(prerequisite)) continue;
      visited.add(prerequisite);
      visit(prerequisite);
    }
  };
  visit(id);
  visited.delete(id);
  return visited;
}

/** The prerequisites of `chapter` that none of its other prerequisites needs, in their order. */
export function nearestPrerequisites(chapter: ChapterNode, chapters: readonly ChapterNode[]): readonly string[] {
  const implied = new Set(
    chapter.prerequisites.flatMap((prerequisite) => [...allPrerequisites(prerequisite, chapters)]),
  );
  return chapter.prerequisites.filter((prerequisite) => !implied.has(prerequisite));
}
