/**
 * Which values can a read of a linearizable register return? No value is written twice, so a history is linearizable
 * unless a read ends before its write begins, or two values must each come before the other. (Gibbons and Korach,
 * "Testing shared memories", 1997.)
 */
import { figure } from "../../draw/figure";
import type { Figure } from "../../draw/figure/types";
import { list } from "../../draw/words";
import * as is from "../checks";
import type { ProblemKind } from "../kind";

/** The read in question has no `value`, and a write without a reply has no `to`. */
type Call = {
  readonly client: string;
  readonly isWrite: boolean;
  readonly value: number | null;
  readonly from: number;
  readonly to: number | null;
};
type Given = { readonly calls: readonly Call[] };

const clients: readonly string[] = ["A", "B", "C", "D"];
const lastMoment = 14;
const initialWrite: Call = { client: "", isWrite: true, value: 0, from: -2, to: -1 };

const precedes = (call: Call, other: Call): boolean => call.to !== null && call.to < other.from;
const filled = (calls: readonly Call[], choice: string): readonly Call[] =>
  calls.map((call) => (call.value === null ? { ...call, value: Number(choice) } : call));
const nameOf = ({ client, isWrite, value }: Call): string => `${client}’s ${isWrite ? "write" : "read"} of ${value}`;

/** One or two pairs of calls, each in the order of real time, that no linearization can keep. */
function conflictIn(calls: readonly Call[]): readonly (readonly [Call, Call])[] | undefined {
  const all = [initialWrite, ...calls];
  const pairs = all.flatMap((call) =>
    all.filter((other) => precedes(call, other)).map((other) => [call, other] as const),
  );
  const early = pairs.find(([read, write]) => write.isWrite && read.value === write.value);
  if (early) return [early];
  for (const pair of pairs) {
    const [call, other] = pair;
    const reverse = pairs.find(([first, second]) => first.value === other.value && second.value === call.value);
    if (reverse && call.value !== other.value) return [pair, reverse];
  }
  return undefined;
}

/** The calls of a history without a conflict, in an order that explains it: each write, and then its reads. */
function linearization(calls: readonly Call[]): readonly Call[] {
  if (calls.length === 0) return [];
  const isFree = ({ value }: Call): boolean =>
    !calls.some(
      (call) => call.value === value && calls.some((other) => other.value !== value && precedes(other, call)),
    );
  const next = (calls.find((call) => call.value === 0) ?? calls.find(isFree)!).value;
  const group = calls.filter(({ value }) => value === next);
  return [
    ...group.toSorted((left, right) => Number(right.isWrite) - Number(left.isWrite) || left.from - right.from),
    ...linearization(calls.filter(({ value }) => value !== next)),
  ];
}

/** The rule of a reader who sees the calls as `distort` changes them. */
const rule =
  (distort: (calls: readonly Call[]) => readonly Call[]) =>
  ({ calls }: Given, choice: string): boolean => {
    const seen = filled(distort(calls), choice);
    const isWritten = ({ value }: Call): boolean =>
      value === 0 || seen.some((call) => call.isWrite && call.value === value);
    return seen.every(isWritten) && conflictIn(seen) === undefined;
  };
const withoutOtherReads = (calls: readonly Call[]): readonly Call[] =>
  calls.filter(({ isWrite, value }) => isWrite || value === null);

type Look = { readonly tone: "plain" | "focus" | "faded" | "bad"; readonly step?: number };

function draw(
  calls: readonly Call[],
  lookOf: (call: Call) => Look,
  arrows: readonly (readonly [Call, Call])[] = [],
): Figure {
  const barOf = (call: Call) => {
    const { tone, step } = lookOf(call);
    const text = `${call.isWrite ? "write" : "read"} ${call.value ?? "?"}${call.to === null ? ", no reply" : ""}`;
    return {
      from: call.from,
      to: call.to ?? lastMoment + 2,
      dashed: call.to === null,
      tone,
      text: step ? `${text} (${step})` : text,
    };
  };
  return figure.intervals({
    from: 1,
    to: lastMoment,
    rows: clients.map((name) => ({ name, bars: calls.filter(({ client }) => client === name).map(barOf) })),
    arrows: arrows.map(([call, other]) => ({
      from: [call.client, call.to!] as const,
      to: [other.client, other.from] as const,
      tone: "bad" as const,
    })),
  });
}

const moments = Array.from({ length: lastMoment }, (_, index) => index + 1);
const checkCall = is.record(
  {
    client: is.oneOf(...clients),
    isWrite: is.flag,
    value: is.oneOf(null, 0, 1, 2, 3, 4),
    from: is.oneOf(...moments),
    to: is.oneOf(null, ...moments),
  },
  {},
);

export const readResult: ProblemKind<Given> = {
  id: "11-quorums/read-result",
  section: "Two reads in a row",
  mistakes: {
    "other reads do not matter": {
      hint: "Did you look only at the writes? Another read also shows when a write has taken effect, and all reads must fit one order.",
      holds: rule(withoutOtherReads),
    },
    "a write without a reply did not happen": {
      hint: "Did you ignore the write without a reply? It may take effect at any moment after its call, or never.",
      holds: rule((calls) => calls.filter(({ to }) => to !== null)),
    },
    "a write takes effect when it returns": {
      hint: "Did you order the writes by their ends? A write may take effect at any moment between its call and its reply.",
      holds: rule((calls) =>
        withoutOtherReads(calls).map((call) => (call.isWrite && call.to !== null ? { ...call, from: call.to } : call)),
      ),
    },
  },
  generate(random) {
    // All calls and replies have different moments, so that no answer depends on whether two bars touch.
    const [waiting, written] = [
      random.shuffled(["A", "A", "B", "B", "C", "C", "D"]),
      random.shuffled([1, 2, 3, 4, 0, 0, 0]),
    ];
    const spans: { client: string; from: number; to: number | null }[] = [];
    for (const moment of moments) {
      const open = spans.filter(({ to }) => to === null);
      const next = waiting.findIndex((client) => open.every((span) => span.client !== client));
      // A shorter bar has no room for its text.
      const closable = open.filter(({ from }) => moment - from >= 2);
      if (next >= 0 && (closable.length === 0 || random.chance(0.4)))
        spans.push({ client: waiting.splice(next, 1)[0]!, from: moment, to: null });
      else if (closable.length > 0) random.pick(closable).to = moment;
      else return undefined;
    }
    const calls = spans.map((span, index) => {
      const isLost = span.client === "D" && written[index]! > 0 && span.from < 10 && random.chance(0.6);
      return {
        ...span,
        to: isLost ? null : span.to,
        isWrite: written[index]! > 0,
        value: written[index] as number | null,
      };
    });
    const effects = calls.map((call) => ({ call, at: random.between(call.from, call.to ?? lastMoment + 4) }));
    let stored: number | null = 0;
    for (const { call } of effects.toSorted((left, right) => left.at - right.at))
      if (call.isWrite) stored = call.value;
      else call.value = stored;
    random.pick(calls.filter(({ isWrite }) => !isWrite)).value = null;
    return { calls };
  },
  read(value) {
    const given = is.record({ calls: is.listOf(checkCall, 2, 7) }, {})(value, "given") as Given;
    const written = [0, ...given.calls.filter(({ isWrite }) => isWrite).map((call) => call.value)];
    is.required(
      new Set(written).size === written.length && !written.includes(null),
      "each write in given.calls needs a new value",
    );
    is.required(
      given.calls.filter((call) => call.value === null).length === 1,
      "given.calls needs exactly one read without a value",
    );
    is.required(
      given.calls.every(({ isWrite, from, to }) => (to === null ? isWrite : from < to)),
      "each call in given.calls must end after it begins, and only a write may have no end",
    );
    return given;
  },
  choices: ({ calls }) => ["0", ...calls.filter(({ isWrite }) => isWrite).map(({ value }) => String(value))].toSorted(),
  ask: ({ calls }) => ({
    title: "Which values can the read marked “?” return?",
    setting: `Four clients use one register, which starts at 0. It is linearizable: each operation takes effect at one moment inside its bar, which runs from the call to the reply. Every other read shows the value that it returned.${calls.some(({ to }) => to === null) ? " The bar of the write without a reply never ends." : ""}`,
    pick: "every value that the read can return",
    figure: draw(calls, ({ value }) => ({ tone: value === null ? "focus" : "plain" })),
  }),
  holds: rule((calls) => calls),
  claim: (_, choices, holds) =>
    `The read ${holds ? "can" : "cannot"} return ${list(choices).replace(" and ", " or ")}.`,
  explain(given, choice) {
    const calls = filled(given.calls, choice);
    const asked = calls[given.calls.findIndex(({ value }) => value === null)];
    const conflict = conflictIn(calls);
    if (conflict === undefined) {
      const order = linearization(calls);
      const steps = order.map((call) => `${call.client} ${call.isWrite ? "writes" : "reads"} ${call.value}`);
      return {
        title: `How it reads ${choice}`,
        why: `The operations can take effect in this order, which the figure gives in brackets: ${steps.join(", ")}.`,
        figure: draw(calls, (call) => ({ tone: call === asked ? "focus" : "plain", step: order.indexOf(call) + 1 })),
      };
    }
    const drawn = conflict.filter(([call]) => call !== initialWrite);
    const facts = drawn.map(([call, other]) => `${nameOf(call)} ends before ${nameOf(other)} begins`).join(", and ");
    const [first, second] = conflict[0]!;
    const consequence =
      conflict.length === 1
        ? "A read cannot return a value that has not been written yet."
        : first === initialWrite
          ? "The register cannot go back to 0, because no client writes 0."
          : `So ${first.value} would come both before and after ${second.value}, but each value is written only once.`;
    return {
      title: `Why not ${choice}`,
      why: `Suppose that it returns ${choice}. Then ${facts}. ${consequence}`,
      figure: draw(
        calls,
        (call) => ({ tone: call === asked ? "focus" : drawn.flat().includes(call) ? "bad" : "faded" }),
        drawn,
      ),
    };
  },
};
