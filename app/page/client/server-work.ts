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
} from "../../course/contract";
import { hasPage } from "../../course/numbered";
import { inReadingOrder } from "../../course/reading-order";
import type { NotebookModel, ReadersWork } from "../../work/readers-work";
import { RequestError } from "./request-error";
import { request } from "./server-request";
import { titleFromId } from "./title";
import { escapePath, type RequestOptions } from "./address";
import { isObject } from "../../notebook/json";

/** @throws RequestError for anything but 2xx */
const ask = async <Answer>(path: string, method = "GET", options: RequestOptions = {}): Promise<Answer> =>
  (await request(path, { method, ...options })) as Answer;

const exercise = (id: string): string => `course/exercises/${escapePath(id)}`;

/** Returns null if the request fails with this HTTP status. */
async function unless<Answer>(status: number, answer: Promise<Answer>): Promise<Answer | null> {
  return answer.catch((error: unknown) => {
    if (error instanceof RequestError && error.status === status) return null;
    throw error;
  });
}

/** Calls a grader endpoint. Returns null if the server has no grader. */
const graded = <Answer>(id: string, action: string, method = "POST", body?: unknown): Promise<Answer | null> =>
  unless(501, ask<Answer>(`${exercise(id)}/${action}`, method, body === undefined ? {} : { body }));

const askAgainMs = 400;

/** Checks an exercise. Polls the server for progress during a thorough or cancellable check. */
async function checkExercise(
  id: string,
  { isThorough, onProgress, signal }: CheckRequest = {},
): Promise<ExerciseResult | null> {
  if (isThorough !== true && signal === undefined) return graded(id, "check");
  const look = async (): Promise<void> => {
    // Repeat the stop request, since an earlier one may have arrived before the check began.
    if (signal?.aborted === true) return void (await graded(id, "stop"));
    const said = await graded<{ readonly progress: CheckProgress | null }>(id, "check", "GET");
    if (said?.progress) onProgress?.(said.progress);
  };
  const timer = setInterval(() => void look().catch(() => undefined), askAgainMs);
  try {
    return await graded(id, "check", "POST", { thorough: isThorough === true });
  } finally {
    clearInterval(timer);
  }
}

async function mapFromContents(): Promise<CourseMap> {
  const model = await ask("api/contents/notebooks?type=directory&content=1");
  const entries = isObject(model) && Array.isArray(model["content"]) ? model["content"] : [];
  const names = entries.flatMap((entry: unknown) =>
    isObject(entry) && entry["type"] === "notebook" ? [String(entry["name"])] : [],
  );
  const chapters = inReadingOrder(names).map((name): Chapter => {
    const id = name.replace(/\.ipynb$/, "");
    const path = `notebooks/${name}`;
    const unknown = { question: null, minutes: null, prerequisites: [], exercises: [], predictions: [], cells: [] };
    return { id, path, title: titleFromId(id), ...unknown, own: !hasPage(id), progress: null };
  });
  return { title: "Distributed systems", chapters, leftOff: null };
}

export const serverWork: ReadersWork = {
  async loadMap() {
    const map = await unless(404, ask<CourseMap>("course"));
    return { map: map ?? (await mapFromContents()), isCourse: map !== null };
  },
  summaries: () => ask("course/summaries"),
  findables: () => ask("course/search"),
  changeProgress: (chapter, body) =>
    ask(`course/progress/${encodeURIComponent(chapter)}`, "PATCH", { body, keepalive: true }),

  predictions: () => ask("course/predictions"),
  settledPredictions: () => ask("course/predictions/settled"),
  predict: (id, body) => ask(`course/predictions/${encodeURIComponent(id)}`, "PUT", { body }),

  loadExercise: (id) => ask(exercise(id)),
  async saveExercise(id, content, base) {
    try {
      return { kind: "saved", file: await ask(exercise(id), "PUT", { body: { content, base } }) };
    } catch (error) {
      if (!(error instanceof RequestError && error.status === 409 && isObject(error.body))) throw error;
      return { kind: "newer", file: error.body["current"] as unknown as ExerciseFile };
    }
  },
  resetExercise: (id) => ask(`${exercise(id)}/reset`, "POST"),
  keptTexts: (id) => ask(`${exercise(id)}/kept`),
  keepText: (id, content) => ask(`${exercise(id)}/kept`, "POST", { body: { content } }),

  exerciseState: (id) => graded(id, "state", "GET"),
  checkExercise,
  openHint: (id) => graded(id, "hint"),
  showSolution: (id) => graded(id, "solution", "POST", { show: true }),
  typeFaults: (id, content) => graded(id, "types", "POST", { content }),

  originalChapter: (id) => ask(`course/chapters/${encodeURIComponent(id)}/original`, "POST"),
  courseText: (id) => ask(`course/chapters/${encodeURIComponent(id)}/text`),
  loadNotebook: (path, withContent) =>
    ask(`api/contents/${escapePath(path)}?type=notebook&content=${withContent ? 1 : 0}&hash=1`),
  deleteNotebook: (path) => ask(`api/contents/${escapePath(path)}`, "DELETE"),
  saveNotebook: (path, content, base, options = {}) => {
    const body = { type: "notebook", format: "json", content, ...(base === undefined ? {} : { distlab_base: base }) };
    return unless(409, ask<NotebookModel>(`api/contents/${escapePath(path)}`, "PUT", { body, ...options }));
  },
};
