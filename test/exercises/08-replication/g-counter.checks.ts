/** Judges `08-replication/g-counter`: the laws of merging, one by one, and then replicas that merge in any order. */
import { grading } from "distlab";
import type { Data } from "distlab";

const count = (answer: grading.Answer, counter: Data): Data => answer.call("value", counter);
const merge = (answer: grading.Answer, left: Data, right: Data): Data => answer.call("merge", left, right);

function counted(answer: grading.Answer, ...increments: readonly (readonly [replica: string, by: number])[]): Data {
  return increments.reduce(
    (counter, [replica, by]) => answer.call("increment", counter, replica, by),
    answer.call("empty"),
  );
}

const oddNames = ["A", "A1", "B", "a", "A10"];
/** A replica counts visits, or merges the counter that another one had `age` changes ago. */
type Step =
  | { readonly replica: number; readonly by: number }
  | { readonly replica: number; readonly from: number; readonly age: number };

/** Plays a history with any kind of counter. @returns what is shown at the replica of each step, after it */
function play<Counter, Shown>(
  steps: readonly Step[],
  names: readonly string[],
  empty: () => Counter,
  increment: (counter: Counter, replica: string, by: number) => Counter,
  merged: (left: Counter, right: Counter) => Counter,
  value: (counter: Counter) => Shown,
): Shown[] {
  const held = names.map(() => [empty()]);
  return steps.map((step) => {
    const mine = held[step.replica]!;
    const now = mine.at(-1)!;
    if ("by" in step) mine.push(increment(now, names[step.replica]!, step.by));
    else {
      const theirs = held[step.from]!;
      mine.push(merged(now, theirs[Math.max(0, theirs.length - 1 - step.age)]!));
    }
    return value(mine.at(-1)!);
  });
}

const told = (step: Step, names: readonly string[]): string => {
  const replica = names[step.replica]!;
  if ("by" in step) return `${replica} counts ${step.by}`;
  const old = step.age === 0 ? "" : `, ${step.age} ${step.age === 1 ? "change" : "changes"} old`;
  return `${replica} merges the counter of ${names[step.from]!}${old}`;
};

const playAnswer = <Shown>(
  answer: grading.Answer,
  steps: readonly Step[],
  names: readonly string[],
  show: (counter: Data) => Shown,
) =>
  play<Data, Shown>(
    steps,
    names,
    () => answer.call("empty"),
    (counter, replica, by) => answer.call("increment", counter, replica, by),
    (left, right) => merge(answer, left, right),
    show,
  );

export default grading.exercise({
  kind: "write",
  stateless: true,
  exports: ["empty", "increment", "merge", "value"],
  pure: ["increment", "merge", "value"],
  hints: [
    {
      text: "Two counters both show 5. They may include the same five visits, or ten different ones. What must a counter contain to tell these cases apart?",
      checks: ["two replicas", "same counter twice"],
    },
    {
      text: "Keep one number for each replica. Only that replica ever increases its number. So if two copies of the number differ, which one is newer?",
      checks: ["two replicas", "same counter twice", "old counter", "five replicas"],
    },
    "`increment` returns a copy with `by` added to the replica's own number, `merge` takes the larger number for every replica of either counter, and `value` adds the numbers up.",
    {
      text: "`increment` adds `by`, which need not be 1, to what the replica has counted before. A replica that has not counted yet starts at 0.",
      checks: ["one replica counts"],
    },
  ],
  difference:
    "The reference solution keeps an object with one number for each replica. To merge, it takes the larger number of each.",
  checks: [
    grading.example({
      name: "one replica counts its visits",
      points: 1,
      hint: "How many visits have been counted in these calls?",
      run: (answer) =>
        grading.expectEqual(
          [count(answer, counted(answer)), count(answer, counted(answer, ["A", 2], ["A", 3]))],
          [0, 5],
          "the value of an empty counter, and after A counts 2 and 3",
        ),
    }),
    grading.example({
      name: "the visits of two replicas are added up",
      points: 2,
      hint: "How many different visits do the two counters stand for?",
      run(answer) {
        grading.expectEqual(
          count(answer, merge(answer, counted(answer, ["A", 2]), counted(answer, ["B", 2]))),
          4,
          "the value after A's 2 and B's 2 are merged",
        );
        const first = counted(answer, ["A1", 1]);
        const [own, other] = [answer.call("increment", first, "A1", 2), answer.call("increment", first, "A", 2)];
        grading.expectEqual(
          count(answer, merge(answer, own, other)),
          5,
          "the value after A1 counts 1, A gets a copy of that counter, each counts 2, and their counters are merged",
        );
      },
    }),
    grading.example({
      name: "merging the same counter twice changes nothing",
      points: 2,
      hint: "Which visits does the second merge bring that were not there before?",
      run(answer) {
        const [a, b] = [counted(answer, ["A", 2]), counted(answer, ["B", 3])];
        const merged = merge(answer, a, b);
        grading.expectEqual(
          [count(answer, merge(answer, merged, b)), count(answer, merge(answer, merged, merged))],
          [5, 5],
          "the value after A's 2 and B's 3 are merged and B's counter is merged again, and after the result is merged with itself",
        );
      },
    }),
    grading.example({
      name: "merging an old counter takes nothing back",
      points: 2,
      hint: "How many different visits do the two counters stand for?",
      run(answer) {
        const yesterday = counted(answer, ["A", 2]);
        const today = answer.call("increment", yesterday, "A", 10);
        grading.expectEqual(
          [count(answer, merge(answer, today, yesterday)), count(answer, merge(answer, yesterday, today))],
          [12, 12],
          "the value after A's old counter (2) and its new one (12) are merged, in either order",
        );
      },
    }),
    grading.generated({
      name: "five replicas count and merge in any order, and each visit is counted once",
      points: 3,
      hint: "At the marked step: which replica's visits are missing, or counted twice?",
      count: 450,
      input: (random): [steps: Step[], names: readonly string[]] => {
        const names = grading.plainNamesOr(random, oddNames);
        const replicas = 2 + random.index(names.length - 1);
        // In some histories one replica makes many steps.
        const isBusy = random.chance(0.1);
        return [
          Array.from({ length: 1 + random.index(isBusy ? 60 : 16) }, (): Step => {
            const replica = isBusy && random.chance(0.5) ? 0 : random.index(replicas);
            if (random.chance(0.5)) return { replica, by: random.pick([1, 2, 3, 0, 10, 99]) };
            const from = (replica + 1 + random.index(replicas - 1)) % replicas;
            return { replica, from, age: random.chance(0.7) ? 0 : random.index(4) };
          }),
          names,
        ];
      },
      expected: (steps, names) =>
        play<readonly number[], number>(
          steps,
          names,
          () => names.map(() => 0),
          (counts, replica, by) => counts.with(names.indexOf(replica), counts[names.indexOf(replica)]! + by),
          (left, right) => left.map((mine, index) => Math.max(mine, right[index]!)),
          (counts) => counts.reduce((sum, one) => sum + one, 0),
        ),
      call: (answer, [steps, names]) => playAnswer(answer, steps, names, (counter) => count(answer, counter)),
      describe: ([steps, names]) => `the value at ${names[steps.at(-1)!.replica]} after the last step`,
      steps: (answer, [steps, names]) =>
        playAnswer(answer, steps, names, grading.codeText).map(
          (counter, at) => `${told(steps[at]!, names)} → ${counter}`,
        ),
    }),
  ],
});
