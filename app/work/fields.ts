/** A parsed JSON object whose fields are not validated yet, as read from the reader's stored files. */
export type Fields = Readonly<Record<string, unknown>>;

export const isFields = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value);
