/** What gossip.test.ts and gossip.gate.test.ts both use. */

export const lamp = (version: number, value: string) => ({ lamp: { version, value } });
export const names = (count: number): string[] => Array.from({ length: count }, (_, index) => `N${index + 1}`);

export const seeds = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1);
