/** The reader's answers to problems and to repeated predictions, and which questions are due. */
import { signal } from "@preact/signals";
import type { Problem } from "../../../lib/course/problems/problem";
import type { PracticeAttempt } from "../../course/api-types";
import { onCallId } from "../../course/notebook-ids";
import { dueQuestions, type DueQuestion } from "../../course/spaced-repetition";
import * as course from "../client/course";
import { RequestError } from "../client/request-error";
import { namespacedKey } from "../state/storage/namespaced-key";
import { StoredValue } from "../state/storage/stored-value";

/** The oldest first. */
export const attempts = signal<readonly PracticeAttempt[]>([]);

const isSame = (one: PracticeAttempt, other: PracticeAttempt): boolean => one.at === other.at && one.id === other.id;

/** Whether two attempts answer one problem of a round, as in two tabs. The store then lists only the first. */
const haveOneProblem = (one: PracticeAttempt, other: PracticeAttempt): boolean =>
  one.place !== undefined &&
  JSON.stringify([one.id, one.place, one.given]) === JSON.stringify([other.id, other.place, other.given]);

async function adoptStoredAttempts(): Promise<void> {
  const stored = await course.practiceAttempts().catch(() => []);
  // The reader may have answered meanwhile.
  const newer = attempts
    .peek()
    .filter((attempt) => !stored.some((other) => isSame(attempt, other) || haveOneProblem(attempt, other)));
  attempts.value = [...stored, ...newer];
}

/** If loading fails, a round begins at its first problem. */
export async function loadAttempts(): Promise<void> {
  await Promise.allSettled((unsent().value ?? []).map(send));
  await adoptStoredAttempts();
}

/** Whether the problem is an incident whose diagnosis is already saved. */
export const isDiagnosed = ({ kind, given }: Problem): boolean =>
  kind.startsWith(`${onCallId}/`) &&
  attempts.value.some((attempt) => attempt.id === kind && JSON.stringify(attempt.given) === JSON.stringify(given));

/**
 * Adds an attempt to `attempts` at once, and saves it. `at` comes from the page's clock, as in `loadDueQuestions`.
 * @returns the earlier answer to this problem of a round, if there is one, which counts in place of `answer`
 */
export async function recordAttempt(answer: Omit<PracticeAttempt, "at">): Promise<PracticeAttempt | undefined> {
  const attempt = { ...answer, at: new Date().toISOString() };
  attempts.value = [...attempts.peek(), attempt];
  await send(attempt);
  await adoptStoredAttempts();
  return attempts.peek().find((other) => haveOneProblem(attempt, other) && !isSame(attempt, other));
}

const resendIntervalMs = 3000;

/** The attempts that have not reached the server. They are kept in this browser, so that they outlast the tab. */
const unsent = (): StoredValue<readonly PracticeAttempt[]> => new StoredValue(namespacedKey("unsent-attempts"));

/** Saves an attempt. If the server does not answer, keeps it and tries again later; sending one twice does no harm. */
async function send(attempt: PracticeAttempt): Promise<void> {
  const others = (): readonly PracticeAttempt[] => (unsent().value ?? []).filter((other) => !isSame(attempt, other));
  try {
    await course.addPracticeAttempt(attempt);
    if (unsent().value?.length) unsent().write(others());
  } catch (error) {
    if (!(error instanceof RequestError && error.status === 0)) throw error;
    unsent().write([...others(), attempt]);
    setTimeout(() => void send(attempt).catch(() => undefined), resendIntervalMs);
  }
}

export async function loadDueQuestions(at = new Date()): Promise<readonly DueQuestion[]> {
  const [settled, predictions, stored] = await Promise.all([
    course.settledPredictions(),
    course.predictions(),
    course.practiceAttempts(),
  ]);
  return dueQuestions({ settled, predictions, attempts: stored }, at);
}
