/**
 * `ReadersWork` over the server's HTTP API. A Jupyter server only serves notebooks: the course map is then built from
 * its folder, and progress stays in this browser.
 */
import type {
  Chapter,
  CheckProgress,
  CheckRequest,
  CourseMap,
  ExerciseFile,
  ExerciseResult,
} from "../../course/api-types";
import { hasPage } from "../../course/notebook-ids";
import { inReadingOrder } from "../../course/reading-order";
import type { NotebookModel, ReadersWork } from "../../work/work-api";
import { RequestError } from "./request-error";
import { request } from "./server-request";
import { titleFromId } from "./notebook-title";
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

const pollIntervalMs = 400;

/** Checks an exercise. Polls the server for progress during a thorough or cancellable check. */
async function checkExercise(
  id: string,
  { isThorough, onProgress, signal }: CheckRequest = {},
): Promise<ExerciseResult | null> {
  if (isThorough !== true && signal === undefined) return requestGrader(id, "check");
  const poll = async (): Promise<void> => {
    // Repeat the stop request, since an earlier one may have arrived before the check began.
    if (signal?.aborted === true) return void (await requestGrader(id, "stop"));
    const reply = await requestGrader<{ readonly progress: CheckProgress | null }>(id, "check", "GET");
    if (reply?.progress) onProgress?.(reply.progress);
  };
  const timer = setInterval(() => void poll().catch(() => undefined), pollIntervalMs);
  try {
    return await requestGrader(id, "check", "POST", { thorough: isThorough === true });
  } finally {
    clearInterval(timer);
  }
}

/** Builds the course map (the list of chapters) from a Jupyter server's listing of notebooks/. */
async function mapFromContents(): Promise<CourseMap> {
  const model = await requestJson("api/contents/notebooks?type=directory&content=1");
  const entries = isObject(model) && Array.isArray(model["content"]) ? model["content"] : [];
  const names = entries.flatMap((entry: unknown) =>
    isObject(entry) && entry["type"] === "notebook" ? [String(entry["name"])] : [],
  );
  const chapters = inReadingOrder(names).map((name): Chapter => {
    const id = name.replace(/\.ipynb$/, "");
    const path = `notebooks/${name}`;
    const emptyDetails = {
      question: null,
      minutes: null,
      prerequisites: [],
      exercises: [],
      predictions: [],
      cells: [],
    };
    // `own` marks a notebook that the reader created.
    return { id, path, title: titleFromId(id), ...emptyDetails, own: !hasPage(id), progress: null };
  });
  return { title: "Distributed systems", chapters, leftOff: null };
}

export const serverWork: ReadersWork = {
  async loadMap() {
    const map = await nullOnStatus(404, requestJson<CourseMap>("course"));
    return { map: map ?? (await mapFromContents()), hasCourseApi: map !== null };
  },
  summaries: () => requestJson("course/summaries"),
  searchEntries: () => requestJson("course/search"),
  changeProgress: (chapter, body) =>
    requestJson(`course/progress/${encodeURIComponent(chapter)}`, "PATCH", { body, keepalive: true }),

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
  checkExercise,
  openHint: (id) => requestGrader(id, "hint"),
  showSolution: (id, step) => requestGrader(id, "solution", "POST", { show: true, step }),
  typeErrors: (id, content) => requestGrader(id, "types", "POST", { content }),

  originalChapter: (id) => requestJson(`course/chapters/${encodeURIComponent(id)}/original`, "POST"),
  courseText: (id) => requestJson(`course/chapters/${encodeURIComponent(id)}/text`),
  loadNotebook: (path, withContent) =>
    requestJson(`api/contents/${escapePath(path)}?type=notebook&content=${withContent ? 1 : 0}&hash=1`),
  deleteNotebook: (path) => requestJson(`api/contents/${escapePath(path)}`, "DELETE"),
  saveNotebook: (path, content, base, options = {}) => {
    const body = { type: "notebook", format: "json", content, ...(base === undefined ? {} : { distlab_base: base }) };
    return nullOnStatus(
      409,
      requestJson<NotebookModel>(`api/contents/${escapePath(path)}`, "PUT", { body, ...options }),
    );
  },
};
