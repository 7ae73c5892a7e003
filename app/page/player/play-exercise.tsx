/**
 * A player for exercises whose answer is a list of moves, such as deliveries and crashes. The reader chooses each step,
 * and can then use those moves as the answer.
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

const moveKeyOf = (move: unknown): string => JSON.stringify(move, Object.keys(move ?? {}).toSorted());

/** The run that the reader of an exercise plays by hand. */
export class PlayedExercise {
  readonly whatIf = new WhatIf(async (request) => {
    const sendRequest = async (): Promise<WhatIfAnswer> =>
      ((await this.chapter.kernel.ask("distlab.what-if", request)) as WhatIfAnswer | null) ?? { kind: "unknown" };
    const reply = await sendRequest();
    if (reply.kind !== "unknown") return reply;
    // The kernel has restarted and lost the run, so start the run again and retry.
    await this.#start([]);
    return sendRequest();
  });
  /** The run as it was when playing began. */
  readonly first = signal<ChangedRun | null>(null);
  readonly trouble = signal<string | null>(null);
  /** The answer's text after moves were last written into it, to detect manual edits. */
  #lastWrittenText: string | null = null;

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

  /** Replays the moves in the current answer, and lets the reader continue from there. */
  async begin(): Promise<void> {
    const moves = movesIn(this.exercise.text.peek());
    const reply = await this.#start(moves ?? []).catch((error: unknown): WhatIfAnswer => {
      return { kind: "refused", reason: reasonOf(error) };
    });
    this.trouble.value =
      reply?.kind === "refused" ? reply.reason : reply ? null : "The run does not answer. Reload the page.";
    if (reply?.kind !== "changed") return;
    this.first.value = reply;
    this.whatIf.begin(reply);
    if (moves === null) this.whatIf.refuse("Your answer is not a plain list of moves, so this run starts empty.");
  }

  useMoves(): void {
    this.#lastWrittenText = withMoves(this.exercise.text.peek(), this.whatIf.future.peek()!.code);
    this.exercise.edit(this.#lastWrittenText);
  }

  /** Called before a check: writes the played moves into the answer, unless the reader has typed different ones. */
  handIn(): void {
    const text = this.exercise.text.peek();
    const playedMoves =
      this.whatIf.future.peek()?.changes.map((change) => change.kind === "play" && moveKeyOf(change.move)) ?? [];
    const answerMoves = movesIn(text)?.map(moveKeyOf);
    const extendsAnswer =
      answerMoves !== undefined &&
      playedMoves.length > answerMoves.length &&
      answerMoves.every((move, index) => move === playedMoves[index]);
    if (extendsAnswer || (playedMoves.length > 0 && text === this.#lastWrittenText)) this.useMoves();
  }
}

export function PlayExercise({ played: session }: { played: PlayedExercise }): JSX.Element {
  const { whatIf } = session;
  const [initialRun, changedRun, error] = [session.first.value, whatIf.future.value, session.trouble.value];
  if (initialRun === null || changedRun === null) {
    return (
      <div class="play-exercise">
        <button type="button" class="small" onClick={() => void session.begin()}>
          Play it step by step
        </button>
        {error === null ? null : <p class="what-if-problem">{error}</p>}
      </div>
    );
  }
  const writeMovesButton = (
    <button type="button" class="small" disabled={changedRun.changes.length === 0} onClick={() => session.useMoves()}>
      Use these moves as my answer
    </button>
  );
  return (
    <div class="play-exercise">
      <MadeAtOnce.Provider value>
        <PlayerOutput
          value={initialRun.model}
          run={{ player: initialRun.original, whatIf }}
          actions={writeMovesButton}
        />
      </MadeAtOnce.Provider>
    </div>
  );
}
