/** The format in which the browser stores an answer's unsaved text. */
import { isObject } from "../../notebook/json";

/** Unsaved text, and the file version that it is based on. */
export interface Draft {
  readonly text: string;
  readonly base: string;
}

export function readDraft(text: string | null): Draft | null {
  try {
    const value: unknown = JSON.parse(text ?? "null");
    if (!isObject(value)) return null;
    const { text: draftText, base } = value;
    return typeof draftText === "string" && typeof base === "string" ? { text: draftText, base } : null;
  } catch {
    return null;
  }
}
