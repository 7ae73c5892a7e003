/** `ReadersWork` over the server's HTTP API. */
import type { CheckRequest, ExerciseFile, RecordedResult, RunningCheck } from "../../course/api-types";
import type { NotebookModel, ReadersWork } from "../../work/work-api";
import { RequestError } from "./request-error";
import { request } from "./server-request";
import { escapePath, type RequestOptions } from "./server-url";
import { isObject } from "../../notebook/json";

/** @throws RequestError for anything but 2xx */
const requestJson = async <Reply>(path: string, method = "GET", options: RequestOptions = {}): Promise<Reply> =>
  (await request(path, { method, ...options })) as Reply;

const exerciseUrl = (id: string): string => `course/exercises/${escapePath(id)}`;

/** Returns null if the request fails with this HTTP status. */
async function nullOnStatus<Reply>(status: number, reply: Promise<Reply>): Promise<Reply | null> {
  return reply.catch((error: unknown) => {
    if (error instanceof RequestError && error.status === status) return null;
    throw error;
  });
}

/** Calls a grader endpoint. Returns null if the server has no grader. */
const requestGrader = <Reply>(id: string, action: string, method = "POST", body?: unknown): Promise<Reply | null> =>
  nullOnStatus(501, requestJson<Reply>(`${exerciseUrl(id)}/${action}`, method, body === undefined ? {} : { body }));

/** The reader waits for the early result, but not for the progress after it. */
const pollIntervalsMs = { first: 80, later: 400 };

/** Awaits the `result` of a check. Meanwhile the server is polled for what it has found. */
async function watchCheck(
  id: string,
  result: Promise<RecordedResult | null>,
  { onProgress, onFirstResult, signal }: CheckRequest = {},
): Promise<RecordedResult | null> {
  let isRunning = true;
  let awaitsFirst = true;
  const stop = (): void => void requestGrader(id, "stop").catch(() => undefined);
  const poll = async (): Promise<void> => {
    // Repeat the stop request, since an earlier one may have arrived before the check began.
    if (signal?.aborted) return stop();
    const reply = await requestGrader<RunningCheck>(id, awaitsFirst ? "check?first" : "check", "GET");
    if (!isRunning) return;
    if (reply?.first) {
      awaitsFirst = false;
      onFirstResult?.(reply.first);
    }
    if (reply?.progress) onProgress?.(reply.progress);
  };
  let timer: ReturnType<typeof setTimeout> | undefined;
  const pollLater = (): void => {
    const delayMs = pollIntervalsMs[awaitsFirst ? "first" : "later"];
    if (isRunning) timer = setTimeout(() => void poll().then(pollLater, pollLater), delayMs);
  };
  pollLater();
  signal?.addEventListener("abort", stop);
  try {
    return await result;
  } finally {
    isRunning = false;
    clearTimeout(timer);
    signal?.removeEventListener("abort", stop);
  }
}

export const serverWork: ReadersWork = {
  loadMap: () => requestJson("course"),
  summaries: () => requestJson("course/summaries"),
  searchEntries: () => requestJson("course/search"),
  changeProgress: (chapter, body) =>
    requestJson(`course/progress/${encodeURIComponent(chapter)}`, "PATCH", { body, keepalive: true }),
  mergeProgress: (body) => requestJson("course/progress", "PATCH", { body, keepalive: true }),

  predictions: () => requestJson("course/predictions"),
  // The reader's predictions, with the correct answers.
  settledPredictions: () => requestJson("course/predictions/settled"),
  predict: (id, body) => requestJson(`course/predictions/${encodeURIComponent(id)}`, "PUT", { body }),
  practiceAttempts: () => requestJson("course/practice"),
  addPracticeAttempt: (body) => requestJson("course/practice", "POST", { body, keepalive: true }),

  loadExercise: (id) => requestJson(exerciseUrl(id)),
  async saveExercise(id, content, base) {
    try {
      return { kind: "saved", file: await requestJson(exerciseUrl(id), "PUT", { body: { content, base } }) };
    } catch (error) {
      if (!(error instanceof RequestError && error.status === 409 && isObject(error.body))) throw error;
      return { kind: "newer", file: error.body["current"] as unknown as ExerciseFile };
    }
  },
  resetExercise: (id) => requestJson(`${exerciseUrl(id)}/reset`, "POST"),
  answerBackups: (id) => requestJson(`${exerciseUrl(id)}/kept`),
  backUpAnswer: (id, content) => requestJson(`${exerciseUrl(id)}/kept`, "POST", { body: { content } }),

  exerciseState: (id) => requestGrader(id, "state", "GET"),
  checkExercise: (id, watcher) => watchCheck(id, requestGrader(id, "check"), watcher),
  followCheck: (id, watcher) => watchCheck(id, requestGrader(id, "result", "GET"), watcher),
  openHint: (id) => requestGrader(id, "hint"),
  showSolution: (id, step) => requestGrader(id, "solution", "POST", { show: true, step }),
  typeErrors: (id, content) => requestGrader(id, "types", "POST", { content }),

  courseText: (id) => requestJson(`course/chapters/${encodeURIComponent(id)}/text`),
  releaseRecords: (id) => requestJson(`course/chapters/${encodeURIComponent(id)}/records`),
  loadNotebook: (path, withContent) => requestJson(`api/contents/${escapePath(path)}?content=${withContent ? 1 : 0}`),
  deleteNotebook: (path) => requestJson(`api/contents/${escapePath(path)}`, "DELETE"),
  saveNotebook: (path, content, base) => {
    const body = { content, distlab_base: base };
    return nullOnStatus(409, requestJson<NotebookModel>(`api/contents/${escapePath(path)}`, "PUT", { body }));
  },
};
