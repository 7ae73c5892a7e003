/** Judges `07-clocks/ntp-offset`: exchanges whose truth is known, and every offset tried against the definition. */
import { createRandom, grading } from "distlab";
import type { NtpSample, Random } from "distlab";

/** What is noted of an exchange that begins at `at` of my clock, if the server's is `ahead` of it. */
const exchange = (ahead: number, thereMs: number, backMs: number, { at = 0, servedMs = 0 } = {}): NtpSample => ({
  t1: at,
  t2: at + thereMs + ahead,
  t3: at + thereMs + servedMs + ahead,
  t4: at + thereMs + servedMs + backMs,
});

const text = (samples: readonly NtpSample[]): string => samples.map((sample) => JSON.stringify(sample)).join(", ");

function expectPossible(answer: grading.Answer, samples: NtpSample[], expected: [number, number] | null): void {
  const range = expected === null ? null : { leastMs: expected[0], mostMs: expected[1] };
  grading.expectEqual(answer.call("possible", samples), range, `the possible offsets after ${text(samples)}`);
}

/** Whether both ways would have taken some time, or none, if this were the offset. */
const fits = (offset: number, { t1, t2, t3, t4 }: NtpSample): boolean => t2 - offset >= t1 && t4 >= t3 - offset;

/** By the definition: every offset is tried in steps of half a millisecond. */
function tryAll(samples: readonly NtpSample[]): [number, number] | null {
  const all = Array.from({ length: 801 }, (_, index) => index / 2 - 200);
  const fitting = all.filter((offset) => samples.every((sample) => fits(offset, sample)));
  return fitting.length === 0 ? null : [fitting[0]!, fitting.at(-1)!];
}

function exchangesOf(random: Random): NtpSample[] {
  const within = (least: number, most: number): number => least + random.index(most - least + 1);
  const ahead = random.pick([0, within(0, 60), within(-60, 60)]);
  const at = random.pick([0, 0, 1_760_000_000_000]);
  return Array.from({ length: within(1, 5) }, (_, index) => {
    const jump = random.chance(0.9) ? 0 : within(-40, 40);
    const servedMs = within(0, 9);
    const half = random.chance(0.8) ? 0 : 0.5;
    const sample = exchange(ahead + jump, within(0, 50), within(0, 50) + half, { at: at + index * 1000, servedMs });
    // My clock may be set back during an exchange, too.
    return random.chance(0.95) ? sample : { ...sample, t4: sample.t1 + random.index(sample.t4 - sample.t1 + 1) };
  });
}

export default grading.exercise({
  kind: "write",
  stateless: true,
  exports: ["estimate", "possible"],
  hints: [
    {
      text: "Let the offset be x. The request took t2 − x − t1. How long did the answer take?",
      checks: ["is exact", "the delay"],
    },
    {
      text: "For the estimate, set the two times equal and solve for x. For the range, use the fact that both travel times are at least 0 ms.",
      checks: ["is exact", "single exchange"],
    },
    {
      text: "With several exchanges, an offset must be within the range of each: take the highest lower bound and the lowest upper bound.",
      checks: ["several exchanges", "any exchanges"],
    },
    {
      text: "If the highest lower bound lies above the lowest upper bound, no offset fits. If the two are equal, exactly one does.",
      checks: ["no offset"],
    },
  ],
  difference:
    "The reference solution does not look for the best exchange. The one with the shortest delay has the narrowest range, but two exchanges with uneven ways can narrow it further.",
  checks: [
    grading.example({
      name: "the offset is exact if both ways take equally long",
      points: 2,
      hint: "With your offset, how long did the request take, and how long the answer?",
      run(answer) {
        const tried = (sample: NtpSample, offsetMs: number): void => {
          const found = answer.call("estimate", sample) as { offsetMs?: number };
          grading.expectEqual(found.offsetMs ?? null, offsetMs, `the offset of ${text([sample])}`);
        };
        tried(exchange(100, 10, 10, { servedMs: 5 }), 100);
        tried(exchange(-40, 7, 7, { at: 1000, servedMs: 300 }), -40);
        tried(exchange(100, 12, 8, { at: 50, servedMs: 300 }), 102); // And where they do not, off by half the difference.
        tried(exchange(-100, 12, 7, { at: 1_760_000_000_000, servedMs: 1 }), -97.5);
      },
    }),
    grading.example({
      name: "the delay does not include the server's own time",
      points: 1,
      hint: "How long did the whole exchange take, and for how much of that time was a message on its way?",
      run(answer) {
        const random = createRandom(1, "delays");
        for (let round = 0; round < 50; round++) {
          const [there, back] = round === 0 ? [12, 8] : [random.index(40) / 2, random.index(40) / 2];
          const sample = exchange(100 - 10 * round, there, back, { at: 50 * round, servedMs: 300 - round });
          const found = answer.call("estimate", sample) as { delayMs?: number };
          grading.expectEqual(found.delayMs ?? null, there + back, `the delay of ${text([sample])}`);
        }
      },
    }),
    grading.example({
      name: "for a single exchange, the range contains all possible offsets and no others",
      points: 2,
      hint: "Try each end of your range as the offset. How long did the request and the answer take then?",
      run: (answer) => expectPossible(answer, [exchange(5, 35, 5, { servedMs: 20 })], [0, 40]),
    }),
    grading.example({
      name: "several exchanges narrow the range",
      points: 2,
      hint: "Try each end of your range as the offset. Does it fit every exchange?",
      run(answer) {
        expectPossible(answer, [exchange(5, 35, 1), exchange(5, 2, 40, { at: 100 })], [4, 7]);
        expectPossible(answer, [exchange(5, 10, 10), exchange(5, 30, 30, { at: 100 })], [-5, 15]);
      },
    }),
    grading.example({
      name: "no offset is possible after a clock was changed",
      points: 2,
      hint: "Write down the range of each exchange. Which offsets fit all of them?",
      run(answer) {
        expectPossible(answer, [exchange(5, 10, 10), exchange(60, 10, 10, { at: 100 })], null);
        expectPossible(answer, [exchange(5, 10, 10), exchange(25, 10, 10, { at: 100 })], [15, 15]);
        expectPossible(answer, [exchange(5, 10, 10), exchange(25.5, 10, 10, { at: 100 })], null);
        expectPossible(answer, [{ t1: 0, t2: 5, t3: 20, t4: 10 }], null);
      },
    }),
    grading.generated({
      name: "the range is right for any exchanges",
      points: 2,
      hint: "Write down the range of each exchange. Which offsets fit all of them?",
      count: 300,
      input: (random) => [exchangesOf(random)] as const,
      call(answer, [samples]) {
        const range = answer.call("possible", samples) as { leastMs?: number; mostMs?: number } | null;
        return range === null ? null : [range.leastMs ?? null, range.mostMs ?? null];
      },
      expected: (samples) => tryAll(samples),
      describe: ([samples]) => `the least and the most possible offset after ${text(samples)}`,
    }),
  ],
});
