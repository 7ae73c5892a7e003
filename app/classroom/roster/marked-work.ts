/**
 * Ties each entry in by-hand.csv to the work that it was given for: the assignment and the answers in the reports that
 * the teacher had at that time. The teacher's file is never rewritten, so a record beside it remembers that work.
 */
import { readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { isStaged } from "../../../lib/course/grading/forms";
import type { SubmissionResult } from "../../../lib/course/grading/result";
import { digest, writeAtomically } from "../../work/disk/files";
import { parseJsonFields } from "../../work/json-fields";
import type { AnswerFile } from "../judge";
import { changedScores } from "../reports/changed-scores";
import { otherWeeksOf } from "./earlier-corrections";
import { isFilledIn, markFilesIn, readMarks, type Mark } from "./manual-marks";

const recordFile = ".marked-work.json";

export interface AnswerHashes {
  /** Tells an answer from a classmate's and from a resubmission. A second download, `ada (2)`, has the same hash. */
  readonly answer: string;
  /** Stays the same if the submission is renamed. */
  readonly text: string;
}

export function hashesOf(learner: string, { id, source, alternatives = [] }: AnswerFile): AnswerHashes {
  const texts = [source, ...alternatives.map((other) => other.source)].map((text) => digest(text));
  const hashOf = (parts: readonly string[]): string => digest(parts.join("\n")).slice(0, 16);
  return { answer: hashOf([learner.replace(/ \(\d+\)$/, ""), id, ...texts]), text: hashOf(texts) };
}

/** The number of stages that count, by exercise: 0 for an exercise without stages. */
type Assignment = Readonly<Record<string, number>>;

interface Work {
  /** Undefined if the teacher has not named the exercises. */
  readonly assignment?: Assignment | undefined;
  /** A hash of each answer. */
  readonly answers: readonly string[];
}

/** The work in the last reports, and the work that each entry was given for, by `keyOf`. */
interface WorkRecord extends Work {
  readonly marks: Readonly<Record<string, Work>>;
}

/** An edited entry has another key, so it belongs to the work in the last reports again. */
const keyOf = ({ learner, points, comment }: Mark): string => JSON.stringify([learner, points, comment]);

function assignmentIn(results: readonly SubmissionResult[]): Assignment | undefined {
  const assignment: Record<string, number> = {};
  for (const exercise of results.flatMap(({ exercises }) => exercises))
    assignment[exercise.id] = Math.max(assignment[exercise.id] ?? 0, isStaged(exercise) ? exercise.stages.length : 0);
  return Object.keys(assignment).length === 0 ? undefined : assignment;
}

const differ = (a: Assignment | undefined, b: Assignment | undefined): boolean =>
  a !== undefined && b !== undefined && Object.keys({ ...a, ...b }).some((id) => a[id] !== b[id]);

async function readRecord(folder: string): Promise<WorkRecord | undefined> {
  const fields = parseJsonFields(await readFile(join(folder, recordFile), "utf8").catch(() => ""));
  return Array.isArray(fields?.["answers"]) ? (fields as unknown as WorkRecord) : undefined;
}

/**
 * The entries of `marks` that seem to be copied from another week's file, with the work that they were given for there.
 * A teacher may well type "Ada, -1, Late" again, so in a folder that was graded before, it takes half of that file.
 */
async function copiedMarks(folder: string, marks: readonly Mark[], wasGraded: boolean): Promise<WorkRecord["marks"]> {
  const ownKeys = new Set(marks.map(keyOf));
  const copied: Record<string, Work> = {};
  for (const name of await otherWeeksOf(folder)) {
    const other = join(dirname(folder), name);
    const record = await readRecord(other);
    if (record === undefined) continue;
    for (const file of await markFilesIn(other)) {
      const keys = (await readMarks(join(other, file)).catch(() => [])).filter(isFilledIn).map(keyOf);
      const shared = keys.filter((key) => ownKeys.has(key));
      if (wasGraded && shared.length < keys.length / 2) continue;
      for (const key of shared)
        copied[key] = record.marks[key] ?? { assignment: record.assignment, answers: record.answers };
    }
  }
  return copied;
}

export class MarkedWork {
  readonly #givenFor = new Map<string, Work>();

  /**
   * @param record undefined if the folder has none
   * @param knownMarks the work that entries were given for, by `keyOf`
   */
  private constructor(
    private readonly folder: string,
    private readonly record: WorkRecord | undefined,
    private readonly knownMarks: WorkRecord["marks"],
    private readonly lastResults: readonly SubmissionResult[],
  ) {}

  /** @param isConfirmed whether the teacher says that all entries hold for the work in the last reports */
  static async read(
    folder: string,
    lastResults: readonly SubmissionResult[],
    marks: readonly Mark[],
    isConfirmed: boolean,
  ): Promise<MarkedWork> {
    const record = await readRecord(folder);
    if (isConfirmed) return new MarkedWork(folder, record && { ...record, marks: {} }, {}, lastResults);
    const copied = await copiedMarks(folder, marks, record !== undefined);
    return new MarkedWork(folder, record, { ...copied, ...record?.marks }, lastResults);
  }

  /** The exercises that were last graded into this folder. */
  get lastExercises(): readonly string[] {
    return Object.keys(this.record?.assignment ?? assignmentIn(this.lastResults) ?? {});
  }

  /** The hashes of the answers in the last reports. */
  get lastAnswers(): readonly string[] {
    return this.record?.answers ?? [];
  }

  /**
   * Returns the test whether an entry was given for the answers that a learner's result has now.
   * @param results the class's results, if the teacher has named the exercises
   */
  testFor(
    results: readonly SubmissionResult[],
  ): (mark: Mark, result: SubmissionResult, answers: readonly string[]) => boolean {
    const assignment = assignmentIn(results);
    const { record } = this;
    const lastAssignment = record ? record.assignment : assignmentIn(this.lastResults);
    const lastAnswers = new Set(record?.answers);
    return (mark, result, answers) => {
      // Without a record, only a changed score shows that an answer has changed.
      const before = this.lastResults.find(({ learner }) => learner === result.learner || learner === mark.learner);
      const wasInLastReports = (answer: string): boolean =>
        record ? lastAnswers.has(answer) : before === undefined || changedScores(before, result).length === 0;
      const key = keyOf(mark);
      const given = this.knownMarks[key] ?? {
        assignment: lastAssignment,
        // A group's entry is tested for each member.
        answers: [...(this.#givenFor.get(key)?.answers ?? []), ...answers.filter(wasInLastReports)],
      };
      this.#givenFor.set(key, { ...given, assignment: given.assignment ?? assignment });
      return !differ(given.assignment, assignment) && answers.every((answer) => given.answers.includes(answer));
    };
  }

  /** Records the work in the new reports. @param results as for `testFor` */
  async save(results: readonly SubmissionResult[], answers: readonly string[]): Promise<void> {
    const record: WorkRecord = {
      assignment: assignmentIn(results) ?? this.record?.assignment,
      answers,
      marks: { ...this.record?.marks, ...Object.fromEntries(this.#givenFor) },
    };
    await writeAtomically(join(this.folder, recordFile), JSON.stringify(record));
  }
}
