/** Judges `05-two-generals/find-disagreement`: plans of several kinds, all of which are played here once more. */
import { grading } from "distlab";
import type { Data, FindDisagreement, Plan } from "distlab";

/** A plan in numbers. `ladder`: each acknowledges the one before; `silence`: some are sent because another did not arrive. */
type PlanOptions = {
  kind: "ladder" | "parallel" | "silence" | "chance";
  messengers: number;
  seed: number;
  playsMax: number;
  /** This call of `play` throws its night: only an error can bring it back from where the answer runs. */
  tellsAt?: number;
};

/** The plan itself. It crosses to the answer as text, so it needs nothing from around it. */
function planOf({ kind, messengers, seed, playsMax, tellsAt }: PlanOptions): Plan {
  let plays = 0;
  /** A coin that always falls alike for the same view. */
  const coin = (text: string): boolean => {
    let mixed = seed;
    for (const letter of text) mixed = Math.imul(mixed ^ letter.charCodeAt(0), 0x5bd1e995) ^ (mixed >>> 13);
    return (mixed & 64) !== 0;
  };
  const viewOf = (delivered: readonly number[], general: "A" | "B"): string =>
    delivered.filter((number) => number % 2 === (general === "A" ? 0 : 1)).join(" ");
  const rides = (number: number, delivered: readonly number[]): boolean => {
    const heard = delivered.includes(number - 1);
    if (kind === "parallel" || number <= 2) return kind !== "ladder" || number === 1 || heard;
    if (kind === "ladder") return heard;
    if (kind === "silence") return number % 3 === 0 ? !heard : heard || number % 3 === 2;
    return coin(`${number}: ${viewOf(delivered, number % 2 === 1 ? "A" : "B")}`);
  };
  const night = (lost: ReadonlySet<number>): number[] => {
    const delivered: number[] = [];
    for (let number = 1; number <= messengers; number++) {
      if (rides(number, delivered) && !lost.has(number)) delivered.push(number);
    }
    return delivered;
  };
  const best = night(new Set());
  const decide = (delivered: readonly number[], general: "A" | "B"): "attack" | "hold" => {
    const view = viewOf(delivered, general);
    if (view === viewOf(best, general)) return "attack";
    if (view === "" || kind === "ladder") return "hold";
    return coin(`${general}${view}`) ? "attack" : "hold";
  };
  return {
    messengers,
    play(lost) {
      plays += 1;
      if (plays === tellsAt) throw new Error(`played ${JSON.stringify([...lost])}`);
      if (plays > playsMax) throw new Error(`plan.play was called more than ${playsMax} times`);
      const delivered = night(new Set(lost));
      return { delivered, A: decide(delivered, "A"), B: decide(delivered, "B") };
    },
  };
}

const kindsInWords = {
  ladder: "each sent only if the one before has arrived",
  parallel: "who are all sent whatever happens",
  silence: "of whom every third is sent only if the one before has not arrived",
  chance: "in which the generals send and decide by rules of their own",
};

const nightsShown = 16;

function nightText(options: PlanOptions, lost: readonly number[]): string {
  const { delivered, A, B } = planOf({ ...options, playsMax: Infinity }).play([...lost]);
  const list = (numbers: readonly number[]): string =>
    numbers.length > 16 ? `[${numbers.slice(0, 4).join(", ")}, …, ${numbers.at(-1)}]` : grading.codeText([...numbers]);
  return `play(${list(lost)}) → { delivered: ${list(delivered)}, A: "${A}", B: "${B}" }`;
}

/** The first nights that the answer plays, one in a line. */
function nightsPlayed(answer: grading.Answer, options: PlanOptions): readonly string[] {
  const nights: number[][] = [];
  for (let tellsAt = 1; tellsAt === nights.length + 1 && tellsAt <= nightsShown + 1; tellsAt++) {
    try {
      answer.call("findDisagreement", grading.code(planOf, { ...options, tellsAt }));
    } catch (error) {
      const [, told] = /played (\[.*\])$/.exec(String(error)) ?? [];
      if (told !== undefined) nights.push(JSON.parse(told) as number[]);
    }
  }
  const lines = nights.slice(0, nightsShown).map((lost) => nightText(options, lost));
  if (nights.length === 0) return ["your code plays no night"];
  return nights.length > nightsShown ? [...lines, "… and more nights"] : lines;
}

/** Of a short plan, the night with the fewest caught that would do. */
function missedNight(options: PlanOptions): Pick<grading.Outcome, "note"> {
  if (options.messengers > 14) return {};
  const plan = planOf({ ...options, playsMax: Infinity });
  const [lost] = Array.from({ length: 1 << options.messengers }, (_, bits) =>
    upTo(options.messengers, 1).filter((number) => (bits >> (number - 1)) & 1),
  )
    .toSorted((one, other) => one.length - other.length)
    .filter((caught) => plan.play(caught).A !== plan.play(caught).B);
  return {
    note: `With this plan, the generals can disagree, for example on this night: ${nightText(options, lost!)}.`,
  };
}

function judge(answer: grading.Answer, options: PlanOptions): void {
  const named = `a plan of ${options.messengers} messengers, ${kindsInWords[options.kind]}`;
  let lost: Data;
  try {
    lost = answer.call("findDisagreement", grading.code(planOf, options));
  } catch (error) {
    if (!(error instanceof grading.AnswerError) || error.fault !== "threw") throw error;
    const calls = grading.numberedSteps(nightsPlayed(answer, options));
    throw new grading.Wrong({ message: `${named}: ${error.message}`, calls });
  }
  const numbers = Array.isArray(lost) && lost.every((number) => Number.isInteger(number));
  grading.expectTrue(numbers, `${named}: expected a list of messengers' numbers, got ${JSON.stringify(lost)}`);
  const night = planOf({ ...options, playsMax: 10 }).play(lost as Parameters<Plan["play"]>[0]);
  if (night.A !== night.B) return;
  grading.expectTrue(false, `${named}: when messengers ${JSON.stringify(lost)} are caught, both generals ${night.A}`, {
    expected: "one general attacks and the other holds",
    ...missedNight(options),
    calls: grading.numberedSteps([
      ...nightsPlayed(answer, options),
      `your code returns ${grading.codeText(lost)}, and on that night both generals ${night.A}   ✗ wrong`,
    ]),
  });
}

const playsMax = 200;
const upTo = (count: number, from = 2): readonly number[] =>
  Array.from({ length: count - from + 1 }, (_, index) => index + from);

export default grading.exercise({
  kind: "write",
  stateless: true,
  exports: ["findDisagreement" satisfies keyof FindDisagreement],
  hints: [
    {
      text: "Make a series of nights that begins with the one on which all messengers arrive and ends with the one on which none does. Let each differ from the next by as little as possible.",
      checks: ["an order and", "chains of", "within 200"],
    },
    {
      text: "The sender of the last messenger never notices its loss. So catch the last one first, then the last two, and so on.",
      checks: ["always sent", "missing message", "any plan"],
    },
    "Let `first` count down from the number of the last messenger to 1. Each time, catch messenger `first` and all later ones. Return the list for the first night on which the generals disagree.",
  ],
  difference:
    "The reference solution adds one messenger at a time, from the last to the first. The opposite order works as well, and so does binary search.",
  checks: [
    grading.example({
      name: "an order and its acknowledgement",
      points: 1,
      run: (answer) => judge(answer, { kind: "ladder", messengers: 2, seed: 1, playsMax }),
    }),
    grading.example({
      name: "chains of acknowledgements of every length",
      points: 1,
      hint: "Compare the nights that your code plays with the one that it returns. Which nights does it never get to?",
      run(answer) {
        for (const messengers of upTo(12)) judge(answer, { kind: "ladder", messengers, seed: 1, playsMax });
        return "11 plans";
      },
    }),
    grading.example({
      name: "messengers who are always sent",
      points: 2,
      hint: "Compare the nights that your code plays with the one that it returns. What does it assume about the plan?",
      run(answer) {
        for (const messengers of upTo(10)) judge(answer, { kind: "parallel", messengers, seed: messengers, playsMax });
        return "9 plans";
      },
    }),
    grading.example({
      name: "plans in which a missing message has a meaning",
      points: 2,
      hint: "Compare the messengers that you catch with those who are delivered. Who is sent on that night?",
      run(answer) {
        for (const messengers of upTo(14))
          for (const seed of upTo(6)) judge(answer, { kind: "silence", messengers, seed, playsMax });
        return "65 plans";
      },
    }),
    grading.example({
      name: "any plan that keeps its two promises",
      points: 3,
      hint: "What does your code assume about a plan, beyond the two promises in the task?",
      run(answer, { seedOffset }) {
        for (const seed of upTo(300))
          judge(answer, { kind: "chance", messengers: 3 + (seed % 12), seed: seed + seedOffset, playsMax });
        return "299 plans";
      },
    }),
    grading.example({
      name: "a long plan, within 200 calls",
      points: 2,
      hint: "Sixty messengers allow 2⁶⁰ nights. The proof looks at only 61 of them: which?",
      run(answer) {
        for (const kind of ["ladder", "parallel", "silence", "chance"] as const)
          judge(answer, { kind, messengers: 60, seed: 3, playsMax });
      },
    }),
  ],
});
