/** A number with its noun. */

/** The form of a noun that follows this number: `node` or `nodes`. */
export function plural(count: number, one: string, many = `${one}s`): string {
  return count === 1 ? one : many;
}

/** `1 node`, `3 nodes`. */
export function counted(count: number, one: string, many?: string): string {
  return `${count} ${plural(count, one, many)}`;
}
