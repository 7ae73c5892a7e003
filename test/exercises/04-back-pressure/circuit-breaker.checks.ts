/** Judges `04-back-pressure/circuit-breaker`: stories of calls, told by name; and generated ones, beside a model of the rules. */
import { grading } from "distlab";
import type { Data, Random } from "distlab";

/** "a?" asks for a call that is named a if it is let through, "a+" and "a-" report it; each with its time. */
type Step = readonly [atMs: number, what: string, expected?: "yes" | "no"];

const settings = { failuresMax: 3, restMs: 1000 };

/** Plays a story and compares what the breaker says with what is expected, step by step. */
function play(answer: grading.Answer, steps: readonly Step[], options = settings): void {
  const breaker = answer.create("createBreaker", options);
  const tickets = new Map<string, number>();
  for (const [atMs, what, expected] of steps) {
    const [name, action] = [what.slice(0, -1), what.slice(-1)];
    if (action === "?") {
      const ticket = breaker.call("ask", atMs);
      const said = ticket === null ? "no" : "yes";
      const isTicket = ticket === null || typeof ticket === "number";
      grading.expectTrue(isTicket, `ask(${atMs}) returned ${JSON.stringify(ticket)}; expected a number or null`);
      grading.expectTrue(
        said === expected,
        `ask(${atMs}): expected ${expected === "yes" ? "a ticket, got null" : `null, got the ticket ${JSON.stringify(ticket)}`}`,
      );
      if (typeof ticket !== "number") continue;
      grading.expectTrue(
        ![...tickets.values()].includes(ticket),
        `ask(${atMs}) returns the ticket ${ticket}, which another call had before`,
      );
      tickets.set(name, ticket);
    } else {
      breaker.call("report", tickets.get(name)!, action === "+", atMs);
    }
  }
}

/** So many calls, one after the other, 10 ms apart, that all fail. */
const failing = (count: number, fromMs = 0): Step[] =>
  Array.from({ length: count }, (_, index): Step[] => {
    const atMs = fromMs + 10 * index;
    return [
      [atMs, `call ${atMs}?`, "yes"],
      [atMs, `call ${atMs}-`],
    ];
  }).flat();

/** A question (no call), or the result of a call: calls that were allowed are counted from 0. */
type Event = readonly [atMs: number, call: number | null, worked: boolean];

/** The rules of the task, word by word. */
function modelOf({ failuresMax, restMs }: typeof settings) {
  /** The calls whose results count now. */
  let counting = new Set<number>();
  let state: "closed" | "open" | "trial" = "closed";
  let [failures, calls, sinceMs] = [0, 0, 0];
  const become = (next: typeof state, atMs: number): void => {
    [state, sinceMs, failures, counting] = [next, atMs, 0, new Set()];
  };
  return {
    ask(atMs: number): boolean {
      if (state !== "closed") {
        if (atMs - sinceMs < restMs) return false;
        become("trial", atMs);
      }
      counting.add(calls);
      calls += 1;
      return true;
    },
    report(call: number, worked: boolean, atMs: number): void {
      if (!counting.delete(call)) return;
      if (worked && state === "trial") become("closed", atMs);
      failures = worked ? 0 : failures + 1;
      if (state === "trial" || failures >= failuresMax) become("open", atMs);
    },
    /** A trial may have its result when another could begin. An example covers that, and generated stories leave it out. */
    isOverdue: (call: number, atMs: number): boolean =>
      state === "trial" && counting.has(call) && atMs - sinceMs >= restMs,
    calls: () => calls,
  };
}

function storyOf(options: typeof settings, random: Random): Event[] {
  const model = modelOf(options);
  const open: number[] = [];
  const events: Event[] = [];
  let atMs = random.pick([0, 0, 1_760_000_000_000]);
  const hurry = random.pick([
    [0, 1, 10, 50, 100],
    [0, 0, 1, 100],
  ]);
  for (let step = random.index(random.pick([20, 40])); step >= 0; step--) {
    atMs += random.pick(hurry);
    // Late results are those of the first calls; the last call is often the trial.
    const call = random.chance(0.5) ? open.at(-1) : open[random.index(open.length)];
    if (call === undefined || random.chance(0.5) || model.isOverdue(call, atMs)) {
      events.push([atMs, null, false]);
      if (model.ask(atMs)) open.push(model.calls() - 1);
    } else {
      const worked = random.chance(0.3);
      open.splice(open.indexOf(call), 1);
      events.push([atMs, call, worked]);
      model.report(call, worked, atMs);
    }
  }
  return events;
}

export default grading.exercise({
  kind: "write",
  exports: ["createBreaker"],
  hints: [
    {
      text: "For each of the three states, decide what `ask` returns and which reports count. In the half-open state, only one call's report counts: which?",
      checks: ["while calls succeed", "exactly one trial", "any sequence"],
    },
    {
      text: "The ticket must show whether its call began before or after the breaker last changed its state. A number that grows with each call is enough.",
      checks: ["from before the breaker"],
    },
    "When the state changes, and when a new trial begins, remember the number of the next ticket. Ignore every report with a lower ticket.",
    {
      text: "Count the failures in a row. The breaker opens as soon as the count reaches the limit, and both a success and a successful trial set it back to 0.",
      checks: ["after three failures", "a success resets", "a successful trial"],
    },
    {
      text: "One failed trial is enough to open the breaker again. The new rest begins when that failure is reported.",
      checks: ["a failed trial"],
    },
    {
      text: "Remember when the trial began, so that `ask` can replace one that has taken too long. From then on, only the new trial's report counts.",
      checks: ["without a result"],
    },
  ],
  difference:
    "The reference solution counts failures in a row. Real breakers often look at the share of failures within a period, so that they also notice a service that fails every other time.",
  checks: [
    grading.example({
      name: "while calls succeed, every call is allowed",
      points: 1,
      hint: "Has any call failed so far? And can the tickets tell the calls apart?",
      run: (answer) =>
        play(answer, [
          [0, "a?", "yes"],
          [0, "b?", "yes"],
          [5, "c?", "yes"],
          [6, "b+"],
          [7, "a+"],
          [8, "c+"],
          [9, "d?", "yes"],
        ]),
    }),
    grading.example({
      name: "after three failures in a row, no call is allowed",
      points: 1,
      hint: "After each call, which state should the breaker be in, and since when?",
      run(answer) {
        play(answer, [...failing(3), [20, "x?", "no"], [500, "y?", "no"], [1019, "z?", "no"]]);
        play(answer, [...failing(1), [1, "x?", "no"]], { failuresMax: 1, restMs: 1000 });
      },
      largeCase(answer) {
        const breaker = answer.create("createBreaker", { failuresMax: 3, restMs: 1000 });
        const tickets = Array.from({ length: 1100 }, () => breaker.call("ask", 0));
        for (const ticket of tickets.slice(0, 3)) breaker.call("report", ticket, false, 1);
        grading.expectEqual(
          breaker.call("ask", 2),
          null,
          "the result of ask, after the first three of 1,100 open calls have failed",
        );
      },
    }),
    grading.example({
      name: "a success resets the count of failures",
      points: 1,
      hint: "How many failures in a row have there been when the marked call asks?",
      run: (answer) =>
        play(answer, [...failing(2), [30, "good?", "yes"], [31, "good+"], ...failing(2, 40), [70, "x?", "yes"]]),
    }),
    grading.example({
      name: "after the rest, exactly one trial call is allowed",
      points: 2,
      hint: "After each call, which state should the breaker be in, and since when?",
      run: (answer) =>
        play(answer, [
          ...failing(3),
          [1020, "trial?", "yes"],
          [1020, "x?", "no"],
          [1300, "y?", "no"],
          [1301, "trial+"],
          [1302, "z?", "yes"],
          [1302, "w?", "yes"],
        ]),
    }),
    grading.example({
      name: "a failed trial starts a whole new rest",
      points: 1,
      hint: "Since when has the breaker been resting when the marked call asks?",
      run: (answer) =>
        play(answer, [
          ...failing(3),
          [1500, "trial?", "yes"],
          [1700, "trial-"],
          [1701, "x?", "no"],
          [2600, "y?", "no"],
          [2700, "second?", "yes"],
          [2701, "z?", "no"],
        ]),
    }),
    grading.example({
      name: "after a successful trial, it takes three failures to open again",
      points: 1,
      hint: "How many calls have failed since the trial, and in which state is your breaker?",
      run: (answer) =>
        play(answer, [
          ...failing(3),
          [1100, "trial?", "yes"],
          [1110, "trial+"],
          ...failing(2, 1120),
          [1150, "x?", "yes"],
          [1151, "x-"],
          [1152, "y?", "no"],
        ]),
    }),
    grading.example({
      name: "results of calls from before the breaker opened change nothing",
      points: 2,
      hint: "Find the report of a call that began before the breaker opened. What does it change in your breaker?",
      run(answer) {
        const slow: Step[] = [[0, "slow?", "yes"], [0, "late?", "yes"], ...failing(3)];
        play(answer, [...slow, [100, "slow+"], [101, "x?", "no"]]);
        play(answer, [...slow, [800, "slow-"], [1020, "trial?", "yes"]]);
        play(answer, [
          ...slow,
          [1020, "trial?", "yes"],
          [1030, "slow+"],
          [1031, "x?", "no"],
          [1032, "late-"],
          [1040, "trial+"],
          [1041, "y?", "yes"],
        ]);
        play(answer, [
          ...slow,
          [1020, "trial?", "yes"],
          [1030, "trial+"],
          [1031, "slow-"],
          ...failing(2, 1040),
          [1060, "x?", "yes"],
        ]);
        play(answer, [
          ...slow,
          [1020, "trial?", "yes"],
          [1030, "trial+"],
          ...failing(2, 1040),
          [1055, "slow+"],
          ...failing(1, 1060),
          [1061, "x?", "no"],
        ]);
      },
    }),
    grading.example({
      name: "a trial without a result does not block calls for ever",
      points: 1,
      hint: "How long has the first trial been under way, and which call is the trial now?",
      run(answer) {
        play(answer, [
          ...failing(3),
          [1100, "trial?", "yes"],
          [2099, "x?", "no"],
          [2100, "second?", "yes"],
          [2101, "y?", "no"],
          [2102, "trial-"],
          [2103, "second+"],
          [2104, "z?", "yes"],
        ]);
        play(answer, [
          ...failing(3),
          [1100, "trial?", "yes"],
          [2100, "second?", "yes"],
          [2101, "second+"],
          [2102, "trial-"],
          ...failing(2, 2110),
          [2130, "x?", "yes"],
        ]);
        // No other call has asked, so this is still the trial.
        const slow: Step[] = [...failing(3), [1100, "trial?", "yes"]];
        play(answer, [...slow, [2500, "trial+"], [2501, "x?", "yes"], [2502, "y?", "yes"]]);
        play(answer, [...slow, [2500, "trial-"], [2501, "x?", "no"]]);
      },
    }),
    grading.generated({
      name: "any sequence of calls and results is handled correctly",
      points: 1,
      hint: "After each call, which state should the breaker be in?",
      count: 500,
      input: (random) => {
        const options = { failuresMax: 1 + random.index(3), restMs: 100 };
        return [options, storyOf(options, random)] as const;
      },
      call(answer, [options, events]) {
        const breaker = answer.create("createBreaker", options);
        const tickets: Data[] = [];
        return events.map(([atMs, call, worked]) => {
          if (call !== null) {
            breaker.call("report", tickets[call] ?? null, worked, atMs);
            return null;
          }
          const ticket = breaker.call("ask", atMs);
          if (ticket !== null) tickets.push(ticket);
          return ticket === null ? "refused" : "allowed";
        });
      },
      expected(options, events) {
        const model = modelOf(options);
        return events.map(([atMs, call, worked]) => {
          if (call === null) return model.ask(atMs) ? "allowed" : "refused";
          model.report(call, worked, atMs);
          return null;
        });
      },
      describe: ([{ failuresMax }, events]) =>
        `failuresMax ${failuresMax}, restMs 100: ${events.map(([atMs, call, worked]) => (call === null ? `ask(${atMs})` : `at ${atMs}, call ${call + 1} ${worked ? "works" : "fails"}`)).join("; ")}`,
    }),
  ],
});
