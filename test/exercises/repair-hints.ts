/** Hints for a failed repair. Each says what the run shows, and asks a question about it. */
import type { Data, LabStory } from "distlab";

export type Words = NonNullable<LabStory["words"]>;
export type Moves = Parameters<NonNullable<Words["hint"]>>[0];
type Move = Moves[number];

export const fieldOf = (move: Move | undefined, name: string): Data | undefined => Object(move?.request)[name];

/** The calls of these kinds that have taken effect. */
export const callsOf = (moves: Moves, ...kinds: readonly string[]): Moves =>
  moves.filter((move) => move.kind === "call" && kinds.includes(fieldOf(move, "kind") as string));

/** The moves of the same run of a handler, up to this one. */
export const leadingTo = (moves: Moves, last: Move | undefined): Moves =>
  moves.slice(0, moves.indexOf(last!) + 1).filter(({ task }) => task === last?.task);

const callName = (move: Move): string => `\`${String(fieldOf(move, "kind"))}\` to ${move.peer}`;

/** For a server that has answered without the reply to a call of these kinds. */
export function answeredEarly(moves: Moves, ...kinds: readonly string[]): string | undefined {
  for (const answer of moves.filter(({ kind }) => kind === "answer")) {
    const own = moves.filter((move) => move.task === answer.task && kinds.includes(fieldOf(move, "kind") as string));
    const isConfirmed = ({ peer }: Move): boolean => {
      const last = own.findLast((move) => move.peer === peer && !move.lateAfter && !move.isUnawaited);
      return last?.kind === "call";
    };
    const open = own.filter((move) => !isConfirmed(move));
    const timeout = open.find(({ kind }) => kind === "timeout");
    if (timeout)
      return `${answer.node} stopped waiting for its ${callName(timeout)}, and answered. What does a timeout tell you about that call? Could any limit on time or tries be high enough?`;
    if (open[0])
      return `${answer.node} answered before it had a reply to its ${callName(open[0])}. What does that answer promise, and what did ${answer.node} know for certain by then?`;
  }
  return undefined;
}

/** For a server that has answered although its last call of these kinds was refused. */
export function answeredAfterRefusal(moves: Moves, ...kinds: readonly string[]): string | undefined {
  for (const answer of moves.filter(({ kind }) => kind === "answer")) {
    const calls = callsOf(leadingTo(moves, answer), ...kinds);
    if (calls.at(-1)?.result !== false) continue;
    const start = `${answer.node}'s ${callName(calls.at(-1)!)} was refused`;
    return calls.filter(({ result }) => result === false).length === 1
      ? `${start}, and it answered all the same. What does a refusal tell you, and is the work done?`
      : `${start} again and again, and then it answered. Is there a number of refusals after which that answer is right?`;
  }
  return undefined;
}

/** For a server that has run two handlers for one request at once. */
export function ranTwice(moves: Moves): string | undefined {
  const server = moves.findLast(({ isRepeat }) => isRepeat)?.node;
  return (
    server &&
    `${server} ran two handlers for one request at the same time, and the client may get either reply. What did each handler know for certain?`
  );
}

/** For a request that is never answered. */
export function neverAnswered(moves: Moves): string | undefined {
  const own = moves.filter(({ node }) => !/^(client|operator)/.test(node));
  const sleeper = own.findLast(({ sleepsMs }) => sleepsMs !== undefined);
  if (sleeper)
    return `${sleeper.node} is asleep when the deadline passes. How long may it sleep, if the faults can end at any moment?`;
  const open = own.findLast(({ isUnheard }) => isUnheard) ?? own.slice(-8).findLast(({ kind }) => kind === "timeout");
  if (open?.request)
    return `${open.node} never gets a reply to its ${callName(open)}. Must that reply ever come? What else would let it go on?`;
  const last = own.findLast(({ kind }) => kind === "call");
  if (last === undefined) return "The handler never answers. What is it waiting for?";
  const tries = own.filter(
    (move) => move.kind === "call" && move.task === last.task && callName(move) === callName(last),
  );
  return tries.length < 3
    ? undefined
    : `${last.node} gets no further than its ${callName(last)}. What would have to change for it to go on, and who would change it?`;
}
