/** The solutions that a teacher has released, in a handout or a site that withholds the others. */

/** By exercise: the last stage whose solution is released, or Infinity for the whole solution. */
export type Releases = ReadonlyMap<string, number>;

/** Whether a stage's solution is released. Without `stage`, whether the exercise's whole solution is. */
export const isReleased = (releases: Releases | undefined, id: string, stage = Infinity): boolean =>
  stage <= (releases?.get(id) ?? 0);

/**
 * The source of a lab's steps has the code of all of them, so it is released only with the whole lab.
 * @param path relative to the course, such as `solutions/24-build-a-store/store.stage-3.ts`
 */
export function isReleasedFile(releases: Releases | undefined, path: string): boolean {
  const [, id, stage] = /^solutions\/(.+?)(?:(?:\.stage-(\d+))?\.ts|\.steps\.txt)$/.exec(path) ?? [];
  return id !== undefined && isReleased(releases, id, Number(stage ?? Infinity));
}
