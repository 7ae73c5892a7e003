/** Judges `04-back-pressure/backoff-with-jitter`: by many draws, with margins that a right answer stays within for any seed. */
import { grading } from "distlab";
import type { Data } from "distlab";

const options = { baseMs: 100, capMs: 10_000, attemptsMax: 1_000_000 };

type More = { baseMs?: number; capMs?: number; attemptsMax?: number; retryAfterMs?: number };

/** Many waits, and three calls with known random numbers that can be followed by hand. */
type Waits = { readonly found: readonly number[]; readonly calls: () => readonly string[] };

/** Many waits after so many failures, each client with a generator of its own. */
function waits(answer: grading.Answer, failures: number, seed: number, count: number, more: More = {}): Waits {
  grading.beginCase();
  const { retryAfterMs = 0, ...changed } = more;
  const given = { ...options, ...changed };
  const callWith = (draw: number): string => {
    const wait = answer.call(
      "nextWait",
      failures,
      given,
      retryAfterMs,
      grading.code((always: number) => () => always, draw),
    );
    return `nextWait(${failures}, ${JSON.stringify(given)}, ${retryAfterMs}, () => ${draw}) → ${JSON.stringify(wait)}`;
  };
  const found = Array.from({ length: count }, (_, client) => {
    const random = grading.randomFrom(seed + 1000 * client);
    const wait: Data = answer.call("nextWait", failures, given, retryAfterMs, random);
    const isWait = typeof wait === "number" && Number.isFinite(wait) && wait >= 0;
    // How the waits are spread is a matter of all calls, not of the last one.
    if (isWait) return wait;
    throw new grading.Wrong({
      message: `after ${grading.counted(failures, "failure")}: expected a wait from 0 ms, got ${JSON.stringify(wait)}`,
      calls: [callWith(0.5)],
    });
  });
  return { found, calls: () => [0.125, 0.5, 0.875].map((draw) => callWith(draw)) };
}

/** All from `least` to `most`, and spread over all of that: in each of five parts about a fifth. */
function expectSpread({ found, calls }: Waits, least: number, most: number, what: string): void {
  const outside = found.find((wait) => wait < least || wait > most);
  if (outside !== undefined) {
    throw new grading.Wrong({
      message: `${what}: a wait of ${outside} ms; expected from ${least} to ${most}`,
      calls: calls(),
    });
  }
  const parts = [0, 0, 0, 0, 0];
  for (const wait of found) parts[Math.min(4, Math.floor(((wait - least) / (most - least)) * 5))]! += 1;
  const expected = `about ${found.length / 5} of ${found.length} in each fifth from ${least} to ${most} ms`;
  const even = parts.every((part) => part > found.length * 0.05 && part < found.length * 0.37);
  if (even) return;
  throw new grading.Wrong({
    message: `${what}: the waits are not spread evenly`,
    calls: calls(),
    expected,
    happened: `${parts.join(", ")} in the five fifths; the shortest wait is ${Math.min(...found)} ms, the longest ${Math.max(...found)} ms`,
  });
}

const drawn = 200;

export default grading.exercise({
  kind: "write",
  stateless: true,
  exports: ["nextWait"],
  hints: [
    {
      text: "Compute the limit first, then draw: `random() * limit` makes all times from 0 to the limit equally likely.",
      checks: ["first failure", "a hundred clients"],
    },
    {
      text: "After n failures, the limit is baseMs · 2ⁿ⁻¹, but at most capMs. Use `2 ** (n - 1)`, because a bit shift (`<<`) gives the wrong result for shifts of 31 or more.",
      checks: ["limit doubles", "thousands"],
    },
    "`if (failures >= attemptsMax) return null; return retryAfterMs + random() * Math.min(capMs, baseMs * 2 ** (failures - 1));`",
    {
      text: "Apply the cap to the limit before you draw. If you cap the drawn wait instead, most clients wait for exactly `capMs`.",
      checks: ["exceeds the cap"],
    },
    {
      text: "Each failure has used one attempt, so none is left once `failures` reaches `attemptsMax`.",
      checks: ["gives up"],
    },
    {
      text: "The server's `retryAfterMs` is the shortest wait, and the cap does not apply to it. Add the random wait to it.",
      checks: ["server asks"],
    },
  ],
  difference:
    "The reference solution draws each wait independently. Decorrelated jitter draws from the base to three times the last wait, and needs a quarter more attempts in the chapter's model. What matters is that clients do not retry together.",
  checks: [
    grading.example({
      name: "after the first failure, all waits up to the base are equally likely",
      points: 2,
      hint: "What are the shortest and the longest wait that your code can return here?",
      run(answer, { seedOffset }) {
        expectSpread(waits(answer, 1, 1 + seedOffset, drawn), 0, 100, "after 1 failure, base 100");
        return `${drawn} draws`;
      },
    }),
    grading.example({
      name: "the limit doubles with each failure",
      points: 2,
      hint: "What are the shortest and the longest wait that your code can return here?",
      run(answer, { seedOffset }) {
        for (const [failures, most] of [
          [2, 200],
          [3, 400],
          [5, 1600],
          [7, 6400],
        ] as const)
          expectSpread(
            waits(answer, failures, 2 + seedOffset, drawn),
            0,
            most,
            `after ${grading.counted(failures, "failure")}, base 100`,
          );
        const other = waits(answer, 4, 9 + seedOffset, drawn, { baseMs: 30 });
        expectSpread(other, 0, 240, "after 4 failures, base 30");
        for (const [failures, capMs, most] of [
          [13, 60_000, 4096],
          [20, 60_000, 60_000],
          [25, 1e9, 2 ** 24],
          [40, 1e12, 2 ** 39],
        ] as const) {
          const slow = waits(answer, failures, 11 + seedOffset, drawn, { baseMs: 1, capMs });
          expectSpread(slow, 0, most, `after ${grading.counted(failures, "failure")}, base 1, cap ${capMs}`);
        }
        return `9 times ${drawn} draws`;
      },
    }),
    grading.example({
      name: "the limit never exceeds the cap, and waits are spread below it",
      points: 2,
      hint: "Try this case with `random()` at 0.1, 0.5 and 0.9. Which waits do you get?",
      run(answer, { seedOffset }) {
        expectSpread(waits(answer, 8, 3 + seedOffset, drawn), 0, 10_000, "after 8 failures, cap 10,000");
        expectSpread(waits(answer, 12, 4 + seedOffset, drawn), 0, 10_000, "after 12 failures, cap 10,000");
        expectSpread(waits(answer, 1, 5 + seedOffset, drawn, { capMs: 50 }), 0, 50, "base 100, cap 50");
      },
    }),
    grading.example({
      name: "it works after thousands of failures",
      points: 1,
      hint: "What does each step of your computation give for so many failures?",
      run(answer, { seedOffset }) {
        for (const failures of [32, 33, 1100])
          expectSpread(
            waits(answer, failures, 6 + seedOffset, drawn),
            0,
            10_000,
            `after ${grading.counted(failures, "failure")}`,
          );
      },
    }),
    grading.example({
      name: "it gives up after attemptsMax failures, and not before",
      points: 1,
      hint: "How many attempts has this client made, and how many may it make?",
      run(answer) {
        const ask = (failures: number, attemptsMax: number): Data =>
          answer.call("nextWait", failures, { ...options, attemptsMax }, 0, grading.randomFrom(1));
        for (const [failures, attemptsMax] of [
          [3, 3],
          [4, 3],
          [1, 1],
        ] as const)
          grading.expectEqual(ask(failures, attemptsMax), null, `failure ${failures}, attemptsMax ${attemptsMax}`);
        grading.expectTrue(typeof ask(2, 3) === "number", "failure 2, attemptsMax 3: expected a wait");
        const told = answer.call("nextWait", 3, { ...options, attemptsMax: 3 }, 500, grading.randomFrom(1));
        grading.expectEqual(told, null, "failure 3, attemptsMax 3, retryAfterMs 500");
      },
    }),
    grading.example({
      name: "clients wait as long as the server asks, and then not all equally long",
      points: 2,
      hint: "Try this case with `random()` at 0.1, 0.5 and 0.9. Which waits do you get?",
      run(answer, { seedOffset }) {
        const told = { retryAfterMs: 2000 };
        expectSpread(waits(answer, 3, 7 + seedOffset, drawn, told), 2000, 2400, "after 3 failures, retryAfterMs 2,000");
        const long = { retryAfterMs: 30_000 };
        expectSpread(
          waits(answer, 9, 8 + seedOffset, drawn, long),
          30_000,
          40_000,
          "after 9 failures, retryAfterMs 30,000",
        );
      },
    }),
    grading.example({
      name: "a hundred clients that fail together retry at different times",
      points: 1,
      hint: "What makes the waits of two clients differ?",
      run(answer, { seedOffset }) {
        const at = new Map<number, number>();
        for (let round = 1; round <= 4; round++)
          for (const wait of waits(answer, 5, round * 10_000 + seedOffset, 100).found)
            at.set(Math.floor(wait), (at.get(Math.floor(wait)) ?? 0) + 1);
        grading.expectBetween(
          Math.max(...at.values()),
          1,
          12,
          "of 400 waits up to 1,600 ms, the largest number that ends in the same millisecond",
        );
      },
    }),
  ],
});
