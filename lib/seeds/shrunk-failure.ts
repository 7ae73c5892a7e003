/** A failure as it is shown: the shrunk run, the step where things first go wrong, and the report in words. */
import type { Property } from "../protocol";
import { untimed } from "./participants";
import type { Wrong } from "./participants";
import { ScheduleReplayer } from "./replayer";
import type { Shrinking } from "./report";
import type { Schedule } from "./schedule";
import { bootCrashLines } from "./shrunk-run";
import type { ScheduledRun } from "./shrunk-run";
import type { Calm } from "./stalls/calm";
import { numberedLines, wrapped } from "./described-replay";

/**
 * Plain data that reproduces a failure. For a stall: the moves before the fault-free period (`calm`), and that period.
 */
export interface KeptSchedule extends Schedule {
  readonly calm?: Calm;
}

/** The inputs of a `ShrunkFailure`. */
interface Found {
  readonly wrong: Wrong;
  readonly run: ScheduledRun;
  readonly schedule: KeptSchedule;
  readonly shrinking: Omit<Shrinking, "seed">;
  readonly suspects: readonly Property[];
  /** For a stall, the lines that describe what happens after the moves of `schedule`. */
  readonly ending?: readonly string[];
}

/** The maximum number of steps printed. A longer run shows only its end. */
const stepsMax = 150;

/** The result of `shrinkRun`. It prints as a readable report. */
export class ShrunkFailure {
  readonly kind: Wrong["kind"];
  /** The property or the handler that failed; "progress" for a stall. */
  readonly property: string;
  /** What is wrong, in one sentence. */
  readonly sentence: string;
  /** The number of messages handled, timers fired, and faults. A stall's fault-free period does not count. */
  readonly size: number;
  /** The shrunk run, for `spaceTime` and `player`. A stall's run includes the fault-free period. */
  readonly run: ScheduledRun;
  /** The schedule to store: pass it to `shrinkRun` to reproduce the failure. */
  readonly schedule: KeptSchedule;
  /** Where things first go wrong, as an index into `run.schedule.moves` and into `run.trace.events`. */
  readonly wrongStep: number;
  readonly wrongEvent: number;
  readonly shrinking: Omit<Shrinking, "seed">;
  /** The whole report. */
  readonly lines: readonly string[];

  constructor({ wrong, run, schedule, shrinking, suspects, ending }: Found) {
    this.kind = wrong.kind;
    this.property = wrong.name;
    this.sentence = wrong.sentence;
    this.size = shrinking.to;
    this.run = run;
    this.schedule = schedule;
    this.shrinking = shrinking;
    const moveCount = schedule.moves.length;
    const mark = firstWrong(run, suspects, wrong);
    this.wrongStep = mark?.step ?? Math.max(0, moveCount - 1);
    this.wrongEvent = firstEventOf(run, this.wrongStep);
    const digits = String(run.steps.length).length;
    const steps = run.steps.slice(0, moveCount).map((step, index) => {
      const marked = index === mark?.step ? wrapped(mark.text, `  ${"".padStart(digits)}  ▲ `) : [];
      return [...numberedLines(step, index + 1, digits), ...marked];
    });
    this.lines = [
      ...wrapped(wrong.kind === "violation" ? `${wrong.name}: ${wrong.sentence}` : wrong.sentence, "✗ "),
      ...(moveCount > stepsMax ? [`  (The first ${moveCount - stepsMax} steps are not shown.)`] : bootCrashLines(run)),
      ...steps.slice(-stepsMax).flat(),
      ...(ending ?? []),
    ];
  }

  toString(): string {
    return this.lines.join("\n");
  }

  /** The text for `console.log` and notebook output. */
  [Symbol.for("nodejs.util.inspect.custom")](): string {
    return this.toString();
  }
}

/** The first step that breaks a suspect; or the one that sends a client its wrong answer; or the one that fails. */
function firstWrong(
  { participants, schedule }: ScheduledRun,
  suspects: readonly Property[],
  wrong: Wrong,
): { readonly step: number; readonly text: string } | undefined {
  const replay = new ScheduleReplayer({ ...untimed(participants), properties: suspects }, schedule, { trace: false });
  let answeredIn = 0;
  for (const [step, move] of schedule.moves.entries()) {
    const sent = move.kind === "deliver" ? replay.inFlight.find(move) : undefined;
    const open = sent ? replay.history[replay.openOperationOf(sent.to)] : undefined;
    replay.play(move);
    if (replay.wrong?.kind === "violation") return { step, text: `It first goes wrong here: ${replay.wrong.sentence}` };
    answeredIn = open?.returned === undefined ? 0 : sent!.sentAt;
  }
  if (wrong.kind === "stall" || schedule.moves.length === 0) return undefined;
  const last = schedule.moves.length;
  if (wrong.kind === "fail") return { step: last - 1, text: "The handler fails here." };
  if (answeredIn > 0) return { step: answeredIn - 1, text: `The wrong answer of step ${last} is sent here.` };
  return { step: last - 1, text: `"${wrong.name}" is violated here.` };
}

function firstEventOf({ steps, trace }: ScheduledRun, step: number): number {
  return Math.min(steps[step]?.firstEvent ?? 0, trace.events.length - 1);
}
