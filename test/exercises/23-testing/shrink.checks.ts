/** Judges `23-testing/shrink`: runs whose failure needs certain steps, some of them only in pairs. */
import { createRandom, grading } from "distlab";

/** When a run fails. It crosses to the answer as text, so it needs nothing from around it. */
type Fault = {
  /** All of these steps must be there, in this order. */
  needed: string[];
  /** A step that needs another one: without it, the run cannot be played, and does not fail. */
  requires: [step: string, other: string][];
  callsMax: number;
};

function failsWith({ needed, requires, callsMax }: Fault): (steps: string[]) => boolean {
  let calls = 0;
  const sizes: number[] = [];
  return (steps) => {
    calls += 1;
    if (calls <= 12) sizes.push(steps.length);
    if (calls > callsMax)
      throw new Error(
        `fails() was called more than ${callsMax} times (steps in the first calls: ${sizes.join(", ")}; in the last call: ${steps.length})`,
      );
    if (requires.some(([step, other]) => steps.includes(step) && !steps.includes(other))) return false;
    let found = 0;
    for (const step of steps) if (step === needed[found]) found += 1;
    return found === needed.length;
  };
}

const isPart = (part: readonly string[], whole: readonly string[]): boolean => {
  let found = 0;
  for (const step of whole) if (step === part[found]) found += 1;
  return found === part.length;
};

function judge(answer: grading.Answer, steps: string[], fault: Omit<Fault, "callsMax">, callsMax = 20_000): void {
  const run = steps.length > 12 ? `${steps.length} steps` : JSON.stringify(steps);
  const needed = fault.needed.length > 12 ? `${fault.needed.length} certain ones` : fault.needed.join(", then ");
  const needs = fault.needed.length === 0 ? "whichever steps are left out" : `if it has ${needed}`;
  const unless = fault.requires.map(([step, other]) => `, unless it has ${step} without ${other}`).join("");
  const fails = failsWith({ ...fault, callsMax: Infinity });
  withRuns(answer, steps, fails, () => {
    const kept = answer.call("shrink", steps, grading.code(failsWith, { ...fault, callsMax })) as string[];
    expectSmall(kept, steps, fails, `the run ${run} fails ${needs}${unless}`);
  });
}

/** Exactly these runs fail. It crosses to the answer as text, too. */
function failsIfListed(failing: string[][]): (steps: string[]) => boolean {
  return (steps) => failing.some((run) => run.length === steps.length && run.every((step, at) => step === steps[at]));
}

/** @param failing the whole run, and those of its parts that fail too */
function judgeListed(answer: grading.Answer, failing: string[][]): void {
  const rule = `only the runs ${failing.map((run) => JSON.stringify(run)).join(" and ")} fail`;
  withRuns(answer, failing[0]!, failsIfListed(failing), () => {
    const kept = answer.call("shrink", failing[0]!, grading.code(failsIfListed, failing)) as string[];
    expectSmall(kept, failing[0]!, failsIfListed(failing), rule);
  });
}

/** Gives the known results, and throws the run after them: only an error can bring it back from where the answer runs. */
function telling(results: readonly boolean[]): (steps: string[]) => boolean {
  let calls = 0;
  return (steps) => {
    if (calls === results.length) throw new Error(`played ${JSON.stringify(steps)}`);
    return results[calls++]!;
  };
}

const runsShown = 24;

/** The first runs that the answer plays, one in a line. */
function runsPlayed(answer: grading.Answer, steps: string[], fails: (steps: string[]) => boolean): string[] {
  const results: boolean[] = [];
  const lines: string[] = [];
  while (lines.length < runsShown) {
    let told: string | undefined;
    try {
      answer.call("shrink", steps, grading.code(telling, [...results]));
    } catch (error) {
      told = /played (\[.*\])$/.exec(String(error))?.[1];
    }
    if (told === undefined) return lines;
    const run = JSON.parse(told) as string[];
    results.push(fails(run));
    lines.push(`fails(${grading.codeText(run)}) → ${results.at(-1)}`);
  }
  return [...lines, "… and more runs"];
}

/** A failure of a short run is shown with the runs that the answer has played. */
function withRuns(
  answer: grading.Answer,
  steps: string[],
  fails: (steps: string[]) => boolean,
  expect: () => void,
): void {
  try {
    expect();
  } catch (error) {
    const isThrown = error instanceof grading.AnswerError && error.fault === "threw";
    if (!isThrown && !(error instanceof grading.Wrong)) throw error;
    const found = error instanceof grading.Wrong ? error.found : { message: error.message };
    if (steps.length > 12) {
      const ends = [steps[0], steps.at(-1)].map((step) => JSON.stringify(step)).join(", …, ");
      throw new grading.Wrong({ ...found, calls: [`     shrink([${ends}], fails)`] });
    }
    const calls = [
      `     shrink(${grading.codeText(steps)}, fails) plays:`,
      ...grading.numberedSteps(runsPlayed(answer, steps, fails)),
    ];
    throw new grading.Wrong({ ...found, calls });
  }
}

/** Failures that follow no pattern, short runs first. The last list has a step that is named like two others together. */
function anyFaults(): string[][][] {
  const random = createRandom(1, "failing runs");
  const lists = [
    ["write", "read"],
    ["write", "crash", "read"],
    ["write", "crash", "cut", "read"],
    ["log", "in", "login", "read"],
  ];
  return lists.flatMap((steps) => {
    const parts = Array.from({ length: (1 << steps.length) - 2 }, (_, index) =>
      steps.filter((_step, place) => ((index + 1) >> place) & 1),
    );
    return Array.from({ length: 40 }, () => [steps, ...parts.filter(() => random.chance(0.4))]);
  });
}

function expectSmall(kept: string[], steps: string[], fails: (steps: string[]) => boolean, rule: string): void {
  const said = Array.isArray(kept) ? JSON.stringify(kept.slice(0, 20)) : JSON.stringify(kept);
  grading.expectTrue(
    Array.isArray(kept) && isPart(kept, steps),
    `${rule}: expected some of these steps, in their order, got ${said}`,
  );
  grading.expectTrue(fails(kept), `${rule}: the steps that you kept pass`, {
    expected: "a run that fails",
    happened: `${said} passes`,
  });
  const spare = kept.findIndex((_, index) => fails(kept.filter((_step, place) => place !== index)));
  grading.expectTrue(spare < 0, `${rule}: "${kept[spare]}" can be left out, and the run still fails`, {
    expected: "steps of which none can be left out",
    happened: `${said}`,
  });
}

const named = (count: number): string[] => Array.from({ length: count }, (_, index) => `step ${index + 1}`);

export default grading.exercise({
  kind: "write",
  stateless: true,
  exports: ["shrink"],
  pure: ["shrink"],
  hints: [
    {
      text: "Leave out one step. If the run still fails, go on with the shorter run. If it passes, put the step back.",
      checks: ["one step that", "no step is left"],
    },
    {
      text: "One step at a time needs 1,000 calls for 1,000 steps. Leave out half of the steps first, then a quarter, and so on.",
      checks: ["few runs"],
    },
    {
      text: "Leaving out a step can make another one superfluous. When you are down to removing single steps, keep going through the list until a whole pass changes nothing.",
      checks: ["needed only by", "no step is left"],
    },
    {
      text: "Remove steps by their position, because two steps can have the same text. Keep only a list that you have seen fail, which may be the empty list.",
      checks: ["occur twice"],
    },
  ],
  difference:
    "The solution halves the size of the pieces until they are single steps, and then repeats. This is close to delta debugging, which also tries each piece alone.",
  checks: [
    grading.example({
      name: "the one step that matters is found",
      points: 1,
      hint: "Which runs does your code play, and which one does it return?",
      run(answer) {
        judge(answer, ["write", "crash", "read"], { needed: ["crash"], requires: [] });
        judge(answer, ["crash"], { needed: ["crash"], requires: [] });
      },
    }),
    grading.example({
      name: "no step is left that could be left out",
      points: 3,
      hint: "Which runs does your code play? Is the run without the needless step among them?",
      run(answer) {
        for (let count = 2; count <= 12; count++) {
          const steps = named(count);
          for (let first = 0; first < count; first++) {
            const last = (first + 1 + ((first * 7 + count) % (count - 1))) % count;
            const needed = [steps[Math.min(first, last)]!, steps[Math.max(first, last)]!];
            judge(answer, steps, { needed, requires: [] });
          }
        }
        const many = named(300);
        judge(answer, many, { needed: many.filter((_, index) => index % 4 !== 3), requires: [] }, 1_000_000);
        return "78 runs";
      },
    }),
    grading.example({
      name: "a step that was needed only by another one is left out, too",
      points: 2,
      hint: "Which runs does your code play, and in which order? When did it try to leave out the needless step?",
      run(answer) {
        const steps = ["connect", "read", "write", "crash"];
        judge(answer, steps, { needed: ["read", "crash"], requires: [["write", "connect"]] });
        const more = ["start", "connect", "write", "crash", "read"];
        const requires: Fault["requires"] = [
          ["connect", "start"],
          ["write", "connect"],
        ];
        judge(answer, more, { needed: ["crash"], requires });
        judge(answer, ["write", "read", "write"], { needed: ["write", "write"], requires: [] });
        // Every other step matters. Those in between form a chain, which can be removed only from one end.
        const twelve = named(12);
        const needed = twelve.filter((_, index) => index % 2 === 1);
        const spare = twelve.filter((step) => !needed.includes(step));
        for (const chain of [spare, spare.toReversed()])
          judge(answer, twelve, { needed, requires: chain.slice(1).map((step, index) => [step, chain[index]!]) });
      },
    }),
    grading.example({
      name: "steps that occur twice, steps that repair, and a run that always fails",
      points: 2,
      hint: "Which runs does your code play, and is the one that it returns among them?",
      run(answer) {
        judge(answer, ["write", "read", "write"], { needed: ["read", "write"], requires: [] });
        judge(answer, ["write", "crash", "write", "read"], { needed: ["crash", "write"], requires: [] });
        judge(answer, ["write", "read", "write", "crash"], { needed: ["write", "read", "crash"], requires: [] });
        judge(answer, ["crash", "restart", "crash"], { needed: ["crash", "crash"], requires: [["crash", "restart"]] });
        const steps = ["restart", "crash", "write", "cut"];
        judge(answer, steps, { needed: ["crash"], requires: [["restart", "cut"]] });
        judge(answer, ["write", "read"], { needed: [], requires: [] });
        for (const failing of anyFaults()) judgeListed(answer, failing);
      },
    }),
    grading.example({
      name: "few runs are played",
      points: 2,
      hint: "How many runs does your code play for 1,000 steps, of which three matter?",
      run(answer) {
        judge(answer, named(1000), { needed: ["step 17", "step 503", "step 998"], requires: [] }, 400);
        judge(answer, named(1000), { needed: ["step 1", "step 2", "step 1000"], requires: [] }, 400);
      },
    }),
  ],
});
