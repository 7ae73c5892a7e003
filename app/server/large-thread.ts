// The worker thread of large.ts. It handles one request.
import { readFileSync } from "node:fs";
import { parentPort, workerData } from "node:worker_threads";
import { parseNotebook } from "../notebook/nbformat";
import { encodeContent } from "./contents-model";
import { HttpError } from "./errors";
import type { Answer, Question } from "./large";

function answerTo(question: Question): Answer {
  if (question.kind === "read") {
    return { kind: "done", fields: {}, bytes: Buffer.from(JSON.stringify(parseNotebook(readText(question.path)))) };
  }
  let body: unknown;
  try {
    body = JSON.parse(Buffer.from(question.body).toString());
  } catch {
    throw new HttpError(400, "bad-request", "The body is not JSON.");
  }
  if (typeof body !== "object" || body === null || !("content" in body)) return { kind: "done", fields: body };
  // A chunk of an upload cannot be validated on its own.
  if ("chunk" in body && typeof body.chunk === "number") return { kind: "done", fields: body };
  const { content, ...fields } = body as { readonly content: unknown; readonly [field: string]: unknown };
  return { kind: "done", fields, bytes: encodeContent({ ...fields, content, path: question.path }) };
}

/** Reads a UTF-8 file and drops its byte order mark. */
const readText = (path: string): string => new TextDecoder("utf-8", { fatal: true }).decode(readFileSync(path));

function answer(question: Question): Answer {
  try {
    return answerTo(question);
  } catch (error) {
    const refused = error instanceof HttpError || question.kind === "read";
    return { kind: refused ? "refused" : "failed", message: error instanceof Error ? error.message : String(error) };
  }
}

parentPort?.postMessage(answer(workerData as Question), []);
