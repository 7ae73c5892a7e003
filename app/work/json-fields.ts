/** A parsed JSON object whose fields are not validated yet, as read from the reader's stored files. */
export type JsonFields = Readonly<Record<string, unknown>>;

export const isJsonFields = (value: unknown): value is JsonFields =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** Parses a JSON object. Returns null for anything else, such as a damaged file. */
export function parseJsonFields(text: string | undefined): JsonFields | null {
  try {
    const value: unknown = JSON.parse((text ?? "").replace(/^\ufeff/, ""));
    return isJsonFields(value) ? value : null;
  } catch {
    return null;
  }
}
