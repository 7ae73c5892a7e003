/** A parsed JSON object whose fields are not validated yet, as read from the reader's stored files. */
export type JsonFields = Readonly<Record<string, unknown>>;

export const isJsonFields = (value: unknown): value is JsonFields =>
  typeof value === "object" && value !== null && !Array.isArray(value);
