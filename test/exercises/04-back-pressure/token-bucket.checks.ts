/** Judges `04-back-pressure/token-bucket`. Rates and times are powers of two where rounding could decide. */
import { grading } from "distlab";
import type { TokenBucketAnswer, TokenVerdict } from "distlab";

type Options = Parameters<TokenBucketAnswer["createBucket"]>[0];

const bucketOf = (answer: grading.Answer, options: Options): ((atMs: number) => TokenVerdict) => {
  const made = answer.create("createBucket", options);
  return (atMs) => made.call("take", atMs) as TokenVerdict;
};

/** @param expected which of these requests get a token, as "yes yes no" */
function expectVerdicts(answer: grading.Answer, options: Options, times: readonly number[], expected: string): void {
  const take = bucketOf(answer, options);
  for (const [index, word] of expected.split(" ").entries()) {
    const what = `capacity ${options.capacity}, ${options.perSecond} per second: whether request ${index + 1}, at ${times[index]} ms, gets a token`;
    grading.expectEqual(take(times[index]!)?.taken === true, word === "yes", what);
  }
}

/** What the rules say: [taken, retryAfterMs] for each request. */
function answersOf({ capacity, perSecond }: Options, requests: readonly number[]): [boolean, number][] {
  let tokens = capacity;
  let last = 0;
  return requests.map((atMs) => {
    tokens = Math.min(capacity, tokens + ((atMs - last) * perSecond) / 1000);
    last = atMs;
    if (tokens < 1) return [false, ((1 - tokens) * 1000) / perSecond];
    tokens -= 1;
    return [true, 0];
  });
}

export default grading.exercise({
  kind: "write",
  stateless: true,
  exports: ["createBucket"],
  hints: [
    {
      text: "No timer is needed. When a request comes, compute how many tokens have arrived since the last one.",
      checks: ["given rate", "two bursts"],
    },
    {
      text: "Remember two numbers: how many tokens there were, and at what time. The number of tokens need not be whole.",
      checks: ["parts of a token", "any sequence"],
    },
    "At each request: tokens = min(capacity, tokens + (atMs − last) · perSecond / 1000), and last = atMs. If there is at least 1 token, take it. If not, the wait is (1 − tokens) / perSecond · 1000.",
    { text: "The bucket starts full, and a request needs one whole token.", checks: ["a full bucket"] },
    {
      text: "Limit the tokens to `capacity` after you add the new ones, and before you take one.",
      checks: ["long pause"],
    },
    {
      text: "The wait is only for the missing part of a token. The rate is per second, but the wait is in milliseconds.",
      checks: ["is told when"],
    },
    { text: "Declare the bucket's variables inside the function that creates it.", checks: ["two buckets"] },
  ],
  difference:
    "The reference solution keeps two numbers for each bucket. One number is enough: the time at which the bucket will be full again. Servers that limit millions of addresses do this (GCRA).",
  checks: [
    grading.example({
      name: "a full bucket allows a burst of its capacity, and no more",
      points: 1,
      hint: "How many tokens are in the bucket before each request?",
      run(answer) {
        expectVerdicts(answer, { capacity: 5, perSecond: 2 }, [0, 0, 0, 0, 0, 0, 0], "yes yes yes yes yes no no");
      },
    }),
    grading.example({
      name: "tokens are added at the given rate",
      points: 2,
      hint: "How many tokens are in the bucket before each request?",
      run(answer) {
        expectVerdicts(
          answer,
          { capacity: 2, perSecond: 2 },
          [0, 0, 250, 500, 750, 1000, 1500, 1600],
          "yes yes no yes no yes yes no",
        );
        expectVerdicts(answer, { capacity: 1, perSecond: 2 }, [100, 100], "yes no");
        expectVerdicts(answer, { capacity: 1, perSecond: 0.125 }, [0, 4000, 7999, 8000], "yes no no yes");
      },
      largeCase(answer) {
        const bucket = answer.create("createBucket", { capacity: 1, perSecond: 0.00001 });
        bucket.call("take", 0);
        grading.expectEqual(
          (bucket.call("take", 172_800_000) as { taken: boolean }).taken,
          true,
          "whether there is a token after two days, if one arrives every 100,000 seconds",
        );
      },
    }),
    grading.example({
      name: "after a long pause, the bucket holds no more than its capacity",
      points: 1,
      hint: "How many tokens are in the bucket before each request?",
      run: (answer) =>
        expectVerdicts(
          answer,
          { capacity: 3, perSecond: 4 },
          [60_000, 60_000, 60_000, 60_000, 60_000],
          "yes yes yes no no",
        ),
    }),
    grading.example({
      name: "parts of a token add up, and refused requests take nothing",
      points: 2,
      hint: "How many tokens, whole or not, are in the bucket before and after each request?",
      run(answer) {
        const often = Array.from({ length: 16 }, (_, index) => (index + 1) * 125);
        const expected = often.map((atMs) => (atMs % 1000 === 0 ? "yes" : "no")).join(" ");
        expectVerdicts(answer, { capacity: 1, perSecond: 1 }, [0, ...often], `yes ${expected}`);
      },
    }),
    grading.example({
      name: "two bursts cannot follow each other within a moment",
      points: 1,
      hint: "How many tokens can have arrived between the two bursts?",
      run(answer) {
        const times = [...Array<number>(4).fill(937.5), ...Array<number>(4).fill(1000)];
        expectVerdicts(answer, { capacity: 4, perSecond: 4 }, times, "yes yes yes yes no no no no");
      },
    }),
    grading.example({
      name: "a refused request is told when there will be a token",
      points: 2,
      hint: "How many tokens are in the bucket at the marked call, and when will there be a whole one?",
      run(answer) {
        const take = bucketOf(answer, { capacity: 2, perSecond: 4 });
        for (const [atMs, taken, retryAfterMs] of [
          [0, true, 0],
          [0, true, 0],
          [0, false, 250],
          [125, false, 125],
          [250, true, 0],
        ] as const) {
          const verdict = take(atMs);
          const what = `capacity 2, 4 per second, requests at 0, 0, 0, 125 and 250 ms: the one at ${atMs} ms`;
          grading.expectEqual(verdict?.taken ?? null, taken, `${what}, taken`);
          const isRight = Math.abs(verdict.retryAfterMs - retryAfterMs) < 1e-6;
          grading.expectTrue(isRight, `${what}: expected retryAfterMs ${retryAfterMs}, got ${verdict.retryAfterMs}`);
        }
      },
    }),
    grading.example({
      name: "two buckets do not share tokens",
      points: 1,
      hint: "How many tokens should each bucket hold, going only by its own requests?",
      run(answer) {
        const one = bucketOf(answer, { capacity: 1, perSecond: 1 });
        const other = bucketOf(answer, { capacity: 1, perSecond: 1 });
        grading.expectEqual(one(0).taken, true, "a request to the first bucket");
        grading.expectEqual(other(0).taken, true, "a request to the second bucket");
        grading.expectEqual(one(0).taken, false, "another request to the first");
      },
    }),
    grading.generated({
      name: "any sequence of requests gets the right answers",
      points: 2,
      hint: "How many tokens should the bucket hold after each request?",
      count: 500,
      tolerance: 1e-3,
      input: (random) => {
        const options = { capacity: random.pick([1, 2, 3, 5, 100]), perSecond: random.pick([1, 2, 4, 0.5, 64, 1000]) };
        const isFast = options.perSecond === 1000;
        let atMs = isFast ? 0 : random.pick([0, 0, 0, 1_760_000_000_000]);
        // With large times and with fractions, a token arrives at no moment of a request, where rounding would decide.
        const slow = atMs === 0 ? [0, 0, 125, 250, 625, 1000] : [0, 0, 137, 271, 1103];
        const steps = isFast ? [0, 0.578125, 1.578125, 2.578125] : slow;
        const requests = Array.from({ length: 1 + random.index(30) }, () => (atMs += random.pick(steps)));
        return [options, requests] as const;
      },
      call(answer, [options, requests]) {
        const take = bucketOf(answer, options);
        return requests.map((atMs) => {
          const verdict = take(atMs);
          return [verdict?.taken ?? null, verdict?.retryAfterMs ?? null];
        });
      },
      expected: (options, requests) => answersOf(options, requests),
      describe: ([{ capacity, perSecond }, requests]) =>
        `capacity ${capacity}, ${perSecond} per second, requests at ${requests.join(", ")} ms ([taken, retryAfterMs] for each)`,
    }),
  ],
});
