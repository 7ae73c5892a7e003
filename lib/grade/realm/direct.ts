/**
 * An answer that runs in this realm: what `check(id, implementation)` judges in a notebook, and what tests use where no
 * sandbox is needed. The same guest judges it as one that is sandboxed, with the same limits: no random numbers, clocks
 * or timers, and its console output is captured.
 */
import { AnswerError } from "./answer";
import type { Program } from "../compiler/compile";
import { guestHere } from "./guest";
import type { Guest } from "./guest";
import { guestAnswer } from "./guest-answer";
import type { JudgedAnswer, Place } from "./guest-answer";
import { lentTo } from "./cell-globals";

/** How often an answer may be called before it counts as non-terminating. */
const callsMaxDefault = 5_000_000;

/**
 * Wraps an implementation's exports as an `Answer`.
 * @param implementation its functions and values by name
 * @param callsMax how often its functions may be called in all. Default 5,000,000
 */
export function directAnswer(implementation: object, callsMax: number = callsMaxDefault): JudgedAnswer {
  return lent(guestAnswer(new Here(uncounted(implementation), callsMax)));
}

/**
 * An answer that was compiled, with its steps counted: for a thread of its own that can have no realms, as in a
 * browser.
 * @param steps how many it may take in one check
 */
export function compiledAnswer(program: Program, steps?: number): JudgedAnswer {
  return lent(guestAnswer(new Here(program, Infinity), steps));
}

function lent(answer: JudgedAnswer): JudgedAnswer {
  const { inOneCheck } = answer;
  return { ...answer, inOneCheck: (run) => lentTo(answering, () => inOneCheck!(run)) };
}

/** The guest that is handling a request, if any: while it is set, the running code is the answer's. */
const answering: { guest: Guest | undefined } = { guest: undefined };

/** Cells were compiled by the kernel, so their steps are not counted: an endless loop is stopped by an interrupt. */
function uncounted(implementation: object): Program {
  // Report the whole grant as left: a node's cost is computed from the difference.
  let left = 1;
  return {
    run: () => implementation,
    grant: (steps) => void (left = Math.max(1, steps)),
    spend: () => undefined,
    left: () => left,
  };
}

class Here implements Place {
  private readonly codes: unknown[] = [];
  private readonly guest: Guest;
  private calls = 0;

  constructor(
    program: Program,
    private readonly callsMax: number,
  ) {
    this.guest = guestHere(program, this.codes);
  }

  send(request: string): string {
    // The steps of a whole system are bounded by its judge.
    if (!request.startsWith("[")) this.calls += 1;
    if (this.calls > this.callsMax) {
      throw new AnswerError("out of time", `the answer was called more than ${this.callsMax} times and did not finish`);
    }
    const before = answering.guest;
    answering.guest = this.guest;
    try {
      return this.guest.answer(request);
    } finally {
      answering.guest = before;
    }
  }

  define(source: string): number {
    return this.codes.push(new Function(`return (${source});`)() as unknown) - 1;
  }
}
