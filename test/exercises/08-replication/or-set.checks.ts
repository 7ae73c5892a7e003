/** Judges `08-replication/or-set`: what each operation means, and then replicas that change and merge in any order. */
import { grading } from "distlab";
import type { Data } from "distlab";

const add = (answer: grading.Answer, set: Data, element: string, replica: string): Data =>
  answer.call("add", set, element, replica);
const remove = (answer: grading.Answer, set: Data, element: string): Data => answer.call("remove", set, element);
const merge = (answer: grading.Answer, left: Data, right: Data): Data => answer.call("merge", left, right);
const shown = (answer: grading.Answer, set: Data): Data => answer.call("elements", set);
const withLamp = (answer: grading.Answer): Data => add(answer, answer.call("empty"), "lamp", "A");

const oddNames = ["A", "A1", "B", "A10"];
/** A replica adds, or removes, or merges the set that another one had `age` changes ago. */
type Step =
  | { readonly replica: number; readonly adds: string }
  | { readonly replica: number; readonly removes: string }
  | { readonly replica: number; readonly from: number; readonly age: number };

interface SetOperations<Held, Shown> {
  readonly empty: () => Held;
  readonly add: (set: Held, element: string, replica: string) => Held;
  readonly remove: (set: Held, element: string) => Held;
  readonly merge: (left: Held, right: Held) => Held;
  readonly elements: (set: Held) => Shown;
}

/** Plays a history with any kind of set. @returns the elements at the replica of each step, after it */
function play<Held, Shown>(steps: readonly Step[], names: readonly string[], on: SetOperations<Held, Shown>): Shown[] {
  const held = names.map(() => [on.empty()]);
  return steps.map((step) => {
    const mine = held[step.replica]!;
    const now = mine.at(-1)!;
    if ("adds" in step) mine.push(on.add(now, step.adds, names[step.replica]!));
    else if ("removes" in step) mine.push(on.remove(now, step.removes));
    else {
      const theirs = held[step.from]!;
      mine.push(on.merge(now, theirs[Math.max(0, theirs.length - 1 - step.age)]!));
    }
    return on.elements(mine.at(-1)!);
  });
}

/** Which additions a replica knows, by number, and which of them are removed. */
type Known = { readonly added: ReadonlyMap<number, string>; readonly removed: ReadonlySet<number> };

function expected(steps: readonly Step[], names: readonly string[]): string[][] {
  let additions = 0;
  return play<Known, string[]>(steps, names, {
    empty: () => ({ added: new Map(), removed: new Set() }),
    add: ({ added, removed }, element) => ({ added: new Map([...added, [additions++, element]]), removed }),
    remove: ({ added, removed }, element) => {
      const seen = [...added].filter(([, one]) => one === element).map(([number]) => number);
      return { added, removed: new Set([...removed, ...seen]) };
    },
    merge: (left, right) => ({
      added: new Map([...left.added, ...right.added]),
      removed: new Set([...left.removed, ...right.removed]),
    }),
    elements: ({ added, removed }) => {
      const living = [...added].filter(([number]) => !removed.has(number)).map(([, element]) => element);
      return [...new Set(living)].toSorted();
    },
  });
}

const told = (step: Step, names: readonly string[]): string => {
  const replica = names[step.replica]!;
  if ("adds" in step) return `${replica} adds ${JSON.stringify(step.adds)}`;
  if ("removes" in step) return `${replica} removes ${JSON.stringify(step.removes)}`;
  const old = step.age === 0 ? "" : `, ${step.age} ${step.age === 1 ? "change" : "changes"} old`;
  return `${replica} merges the set of ${names[step.from]!}${old}`;
};

const operationsOf = (answer: grading.Answer): SetOperations<Data, Data> => ({
  empty: () => answer.call("empty"),
  add: (set, element, replica) => add(answer, set, element, replica),
  remove: (set, element) => remove(answer, set, element),
  merge: (left, right) => merge(answer, left, right),
  elements: (set) => shown(answer, set),
});

/** The items of the lists in a set, and its other values, each with its place. */
function partsOf(value: Data, place = "set"): readonly string[] {
  if (Array.isArray(value)) return value.map((item: Data) => `${grading.codeText(item)} in ${place}`);
  if (typeof value !== "object" || value === null) return [`${place} = ${grading.codeText(value)}`];
  return Object.entries(value).flatMap(([field, part]) => partsOf(part as Data, `${place}.${field}`));
}

/** A short set as it is; of a long one, what has changed. */
function setText(set: Data, before: Data | undefined): string {
  const whole = grading.codeText(set);
  if (whole.length <= 160 || before === undefined) return whole;
  const [old, now] = [partsOf(before), partsOf(set)];
  const listed = (verb: string, parts: readonly string[]): string[] =>
    parts.length === 0
      ? []
      : [`${verb} ${parts.slice(0, 4).join(", ")}${parts.length > 4 ? ` and ${parts.length - 4} more` : ""}`];
  const lost = listed(
    "loses",
    old.filter((part) => !now.includes(part)),
  );
  const gained = listed(
    "gains",
    now.filter((part) => !old.includes(part)),
  );
  return `its set ${[...lost, ...gained].join("; it ") || "has the same parts as before"}`;
}

export default grading.exercise({
  kind: "write",
  stateless: true,
  exports: ["empty", "add", "remove", "merge", "elements"],
  pure: ["add", "remove", "merge", "elements"],
  hints: [
    {
      text: "Give each addition a tag that is never used again, for example the replica's name and a number.",
      checks: ["did not know of", "added again", "four replicas"],
    },
    {
      text: "`remove` deletes the tags that the replica knows about, not the element itself. So an addition with an unknown tag survives.",
      checks: ["did not know of", "four replicas"],
    },
    {
      text: "Remember which tags were removed. Otherwise they come back when an old set is merged.",
      checks: ["does not come back", "four replicas"],
    },
    {
      text: "An element is in the set while at least one of its additions has not been removed. A merge keeps the additions and the removals of both sets.",
      checks: ["after it is added", "merging keeps"],
    },
  ],
  difference:
    "The reference solution keeps every tag forever. With one counter for each replica, removed tags can be forgotten, as in the library's own set.",
  checks: [
    grading.example({
      name: "an element is in the set after it is added, and not after it is removed",
      points: 1,
      hint: "Which additions were made, and which of them has the removal seen?",
      run(answer) {
        const twice = add(answer, add(answer, withLamp(answer), "chair", "A"), "lamp", "A");
        grading.expectEqual(
          [shown(answer, twice), shown(answer, remove(answer, twice, "lamp"))],
          [["chair", "lamp"], ["chair"]],
          "the elements after A adds lamp, chair and lamp again, and after it removes lamp",
        );
      },
    }),
    grading.example({
      name: "merging keeps the additions of both replicas",
      points: 1,
      hint: "Look at the two sets before the merge. What becomes of each addition?",
      run(answer) {
        const chair = add(answer, answer.call("empty"), "chair", "B");
        grading.expectEqual(
          shown(answer, merge(answer, withLamp(answer), chair)),
          ["chair", "lamp"],
          "the elements after A adds lamp, B adds chair, and the two sets are merged",
        );
      },
    }),
    grading.example({
      name: "an addition that the remover did not know of survives",
      points: 3,
      hint: "Which additions did the removal know of? What becomes of the other one in the merge?",
      run(answer) {
        const both = withLamp(answer);
        const [removed, again] = [remove(answer, both, "lamp"), add(answer, both, "lamp", "B")];
        grading.expectEqual(
          [shown(answer, merge(answer, removed, again)), shown(answer, merge(answer, again, removed))],
          [["lamp"], ["lamp"]],
          "A and B both have lamp; A removes it while B adds it again; the elements after merging, in either order",
        );
      },
    }),
    grading.example({
      name: "a removed element does not come back from an old set",
      points: 2,
      hint: "Look at the two sets before the merge. Can your code tell which of them is newer?",
      run(answer) {
        const before = add(answer, withLamp(answer), "chair", "A");
        const after = remove(answer, before, "lamp");
        grading.expectEqual(
          [shown(answer, merge(answer, after, before)), shown(answer, merge(answer, before, after))],
          [["chair"], ["chair"]],
          "the elements after lamp is removed, and the set is merged with the one from before the removal, in either order",
        );
      },
      largeCase(answer) {
        const old = answer.call("add", answer.call("empty"), "0", "A");
        let set = answer.call("remove", old, "0");
        for (let element = 1; element <= 150; element++)
          set = answer.call("remove", answer.call("add", set, `${element}`, "A"), `${element}`);
        grading.expectEqual(
          answer.call("elements", answer.call("merge", set, old)),
          [],
          'the elements after A has added and removed "0" to "150", and merged its old set with "0"',
        );
      },
    }),
    grading.example({
      name: "a removed element can be added again, as often as you like",
      points: 2,
      hint: "Compare the last addition with those that were removed. Can your code tell them apart?",
      run(answer) {
        let set = withLamp(answer);
        for (let round = 2; round <= 12; round++) {
          const removed = remove(answer, set, "lamp");
          set = add(answer, removed, "lamp", "A");
          grading.expectEqual(
            [shown(answer, set), shown(answer, merge(answer, removed, set))],
            [["lamp"], ["lamp"]],
            `A has removed lamp and added it again, ${round} additions in all; the elements, and the elements after merging with the set from just before the last addition`,
          );
        }
      },
    }),
    grading.generated({
      name: "four replicas add, remove and merge in any order",
      points: 4,
      hint: "Follow the element that is wrong through the steps. What stands for its addition in each set, and what becomes of that?",
      count: 600,
      input: (random): [steps: Step[], names: readonly string[]] => {
        const names = grading.plainNamesOr(random, oddNames);
        const replicas = 2 + random.index(names.length - 1);
        // In some histories one replica makes many additions, each of another element.
        const isBusy = random.chance(0.2);
        const added: string[] = [];
        const element = (): string => {
          const usual = ["lamp", "lamp", "chair", "", "Lamp", "constructor", "lamp 2", "10", "9", "A#1", "A1"];
          return isBusy ? `order ${added.length}` : random.pick(usual);
        };
        return [
          Array.from({ length: isBusy ? 40 : 1 + random.index(14) }, (_, at): Step => {
            const replica = isBusy && (at < 8 || random.chance(0.4)) ? 0 : random.index(replicas);
            const what = isBusy && replica === 0 ? 0 : random.index(3);
            if (what === 0) return { replica, adds: (added[added.length] = element()) };
            if (what === 1) return { replica, removes: random.pick(isBusy ? added.slice(-6) : [element(), ...added]) };
            const from = (replica + 1 + random.index(replicas - 1)) % replicas;
            return { replica, from, age: random.chance(0.7) ? 0 : random.index(4) };
          }),
          names,
        ];
      },
      expected,
      call: (answer, [steps, names]) => play(steps, names, operationsOf(answer)),
      describe: ([steps, names]) => `the elements at ${names[steps.at(-1)!.replica]} after the last step`,
      steps(answer, [steps, names]) {
        const sets = play(steps, names, { ...operationsOf(answer), elements: (set) => set });
        return steps.map((step, at) => {
          const before = sets.findLast((_, earlier) => earlier < at && steps[earlier]!.replica === step.replica);
          return `${told(step, names)} → ${setText(sets[at]!, before)}`;
        });
      },
    }),
  ],
});
