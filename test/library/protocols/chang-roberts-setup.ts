/** What chang-roberts.test.ts and chang-roberts.gate.test.ts both use. */
import { changRoberts, simulate } from "distlab";

/** A ring whose numbers stand in the given order. */
export function ring(numbers: readonly number[]): ReturnType<typeof changRoberts> {
  const members = numbers.map((_, place) => `N${place + 1}`);
  return changRoberts({ members, numbers: Object.fromEntries(members.map((node, place) => [node, numbers[place]!])) });
}

/** Messages before the winner's lap of n announcements. */
export function candidateMessages(numbers: readonly number[]): number {
  return simulate({ protocol: ring(numbers), trace: false }).counts.sent - numbers.length;
}
