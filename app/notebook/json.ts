/** JSON types for notebooks. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [field: string]: Json };
export type JsonObject = { readonly [field: string]: Json };

export function isObject(value: unknown): value is JsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** The course's part of a cell's or a notebook's metadata; empty if there is none. */
export const courseMetadataOf = ({ metadata }: { readonly metadata?: Json }): JsonObject =>
  isObject(metadata) && isObject(metadata["distlab"]) ? metadata["distlab"] : {};
