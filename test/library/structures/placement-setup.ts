/** What placement.test.ts and placement.gate.test.ts both use. */

export const keys = Array.from({ length: 20_000 }, (_, index) => `key ${index}`);
export const names = (count: number): readonly string[] => Array.from({ length: count }, (_, index) => `node ${index}`);

/** The share of keys whose owner differs. */
export function moved(before: (key: string) => string, after: (key: string) => string): number {
  return keys.filter((key) => before(key) !== after(key)).length / keys.length;
}
