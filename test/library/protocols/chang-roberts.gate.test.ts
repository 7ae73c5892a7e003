/** Chang and Roberts's mean number of messages, over many rings. */
import { describe, expect, test } from "vitest";
import { createRandom } from "distlab";
import { candidateMessages } from "./chang-roberts-setup";

describe("Chang and Roberts 1979", () => {
  test("n = 64, mean over 1000 random orders: n·H(n) = 303.6 messages, within 2%", () => {
    const random = createRandom(1);
    let total = 0;
    for (let round = 0; round < 1000; round++) {
      const numbers = Array.from({ length: 64 }, (_, place) => ({ place: place + 1, key: random.next() }))
        .toSorted((left, right) => left.key - right.key)
        .map(({ place }) => place);
      total += candidateMessages(numbers);
    }
    expect(Math.abs(total / 1000 / 303.6 - 1)).toBeLessThan(0.02);
  });
});
