/** Combines the course map with a reader's progress. */
import { answeredOf, type ChapterQuestion } from "../course/questions";
import type { Chapter, CourseMap, Exercise } from "../course/contract";
import type { Answers } from "./answers";
import type { Records } from "./records";

/** A chapter as the course has it; sites also know which exercises have files. */
export interface MappedChapter extends Omit<Chapter, "exercises" | "predictions" | "progress"> {
  readonly exercises: readonly (Pick<Exercise, "id" | "title" | "points"> & { readonly hasFile?: boolean })[];
  /** The chapter's questions. Their correct answers are not copied into the map. */
  readonly questions: readonly ChapterQuestion[];
}

interface Work {
  readonly answers: Answers;
  readonly records: Records;
  /** The best score so far, by exercise. */
  readonly earned: { readonly [id: string]: { readonly best: number } | undefined };
}

export async function readersMap(
  about: Pick<CourseMap, "title" | "homepage">,
  infos: readonly MappedChapter[],
  { answers, records, earned }: Work,
): Promise<CourseMap> {
  const [progress, made] = await Promise.all([records.progress(), records.predictions()]);
  const exercise = async ({ hasFile, ...info }: MappedChapter["exercises"][number]): Promise<Exercise> => {
    const started = await answers.started(info.id, hasFile);
    return { ...info, started: started ?? false, hasFile: started !== null, best: earned[info.id]?.best ?? 0 };
  };
  const chapters = infos.map(async ({ questions, ...info }) => ({
    ...info,
    exercises: await Promise.all(info.exercises.map(exercise)),
    predictions: answeredOf(questions, made),
    progress: progress.chapters[info.id] ?? null,
  }));
  return { ...about, chapters: await Promise.all(chapters), leftOff: progress.leftOff };
}
