/**
 * An exercise whose answer is a schedule can be played: the reader chooses each step, and takes the moves as the
 * answer.
 */
import { signal } from "@preact/signals";
import type { JSX } from "preact";
import type { ChangedRun, WhatIfAnswer } from "../../../lib/what-if/messages";
import type { OpenChapter } from "../state/chapter";
import type { OpenExercise } from "../state/exercise";
import { WhatIf } from "../state/what-if";
import { reasonOf } from "../model/errors";
import { MadeAtOnce } from "../output/use-near";
import { movesIn, withMoves, type Move } from "./answer-moves";
import { PlayerOutput } from "./output";

const textOf = (move: unknown): string => JSON.stringify(move, Object.keys(move ?? {}).toSorted());

/** The run that the reader of an exercise plays by hand. */
export class PlayedExercise {
  readonly whatIf = new WhatIf(async (request) => {
    const ask = async (): Promise<WhatIfAnswer> =>
      ((await this.chapter.kernel.ask("distlab.what-if", request)) as WhatIfAnswer | null) ?? { kind: "unknown" };
    const answer = await ask();
    if (answer.kind !== "unknown") return answer;
    // The kernel has been restarted.
    await this.#start([]);
    return ask();
  });
  /** The run as it was when playing began. */
  readonly first = signal<ChangedRun | null>(null);
  readonly trouble = signal<string | null>(null);
  /** The file as it was when moves were last put into it. */
  #written: string | null = null;

  constructor(
    readonly exercise: OpenExercise,
    readonly chapter: OpenChapter,
  ) {}

  async #start(moves: readonly Move[]): Promise<WhatIfAnswer | null> {
    const { kernel } = this.chapter;
    // A kernel in which no cell has run does not have the library yet.
    await kernel.prepare('import "distlab";');
    return (await kernel.ask("distlab.begin-exercise", { exercise: this.exercise.id, moves })) as WhatIfAnswer | null;
  }

  /** Plays the answer so far, and lets the reader go on from there. */
  async begin(): Promise<void> {
    const moves = movesIn(this.exercise.text.peek());
    const answer = await this.#start(moves ?? []).catch((error: unknown): WhatIfAnswer => {
      return { kind: "refused", reason: reasonOf(error) };
    });
    this.trouble.value =
      answer?.kind === "refused" ? answer.reason : answer ? null : "The run does not answer. Reload the page.";
    if (answer?.kind !== "changed") return;
    this.first.value = answer;
    this.whatIf.begin(answer);
    if (moves === null) this.whatIf.refuse("Your answer is not a plain list of moves, so this run starts empty.");
  }

  useMoves(): void {
    this.#written = withMoves(this.exercise.text.peek(), this.whatIf.future.peek()!.code);
    this.exercise.edit(this.#written);
  }

  /** Before a check: the moves that were played are the answer, unless the reader has written other ones. */
  handIn(): void {
    const text = this.exercise.text.peek();
    const played =
      this.whatIf.future.peek()?.changes.map((change) => change.kind === "play" && textOf(change.move)) ?? [];
    const own = movesIn(text)?.map(textOf);
    const goesOn = own !== undefined && played.length > own.length && own.every((move, at) => move === played[at]);
    if (goesOn || (played.length > 0 && text === this.#written)) this.useMoves();
  }
}

export function PlayExercise({ played }: { played: PlayedExercise }): JSX.Element {
  const { whatIf } = played;
  const [first, future, trouble] = [played.first.value, whatIf.future.value, played.trouble.value];
  if (first === null || future === null) {
    return (
      <div class="play-exercise">
        <button type="button" class="small" onClick={() => void played.begin()}>
          Play it step by step
        </button>
        {trouble === null ? null : <p class="what-if-problem">{trouble}</p>}
      </div>
    );
  }
  const use = (
    <button type="button" class="small" disabled={future.changes.length === 0} onClick={() => played.useMoves()}>
      Use these moves as my answer
    </button>
  );
  return (
    <div class="play-exercise">
      <MadeAtOnce.Provider value>
        <PlayerOutput value={first.model} run={{ player: first.original, whatIf }} actions={use} />
      </MadeAtOnce.Provider>
    </div>
  );
}
