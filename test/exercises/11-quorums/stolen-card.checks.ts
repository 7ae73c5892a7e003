/** Judges `11-quorums/stolen-card` by the answers that clients get. */
import { linkFault } from "distlab";
import { answeredEarly, callsOf, fieldOf, leadingTo } from "../repair-hints";
import type { Moves } from "../repair-hints";
import { failForGood, need, precedes, repairExercise, store } from "../repairs";

type Asked = { kind: "block" | "isBlocked"; card: string };

const replica = store<{ cards: string[] }>(
  { cards: [] },
  {
    add({ cards }, { card }: { card: string }) {
      need(typeof card === "string", "card must be a string");
      if (!cards.includes(card)) cards.push(card);
      return true;
    },
    has: ({ cards }, { card }: { card: string }) => cards.includes(card),
  },
);

const block = (number: number): Asked => ({ kind: "block", card: `card-${number}` });
const ask = (number: number): Asked => ({ kind: "isBlocked", card: `card-${number}` });

function hintFor(rule: string, moves: Moves): string | undefined {
  if (rule === "only blocked cards are refused")
    return "No client has blocked this card. Which reply, or which write of your own, made it count as blocked?";
  const answers = moves.filter(({ kind }) => kind === "answer");
  const replies = callsOf(leadingTo(moves, answers.at(-1)), "has").filter(({ isUnawaited }) => !isUnawaited);
  if (replies.some(({ result }) => result === true))
    return "A replica said that the card is blocked, and the answer was false. How many of the replicas that reply are sure to know of a finished block?";
  if (replies.length < 2)
    return `The last answer rests on ${replies.length === 0 ? "no reply" : "one reply"} of its own. Which replicas must it hear from, and when, to be sure of meeting one that knows?`;
  const promise = answers.find((move) => move.result === true || fieldOf(move, "kind") === "block");
  const early = answeredEarly(
    moves.filter(({ task }) => task === promise?.task),
    "add",
  );
  const question = `How many replicas had the card when ${promise?.result === true ? "it was first reported as blocked" : "its block was answered"}, and which of them must a later check meet?`;
  return early === undefined ? question : `${early.split(". ")[0]}. ${question}`;
}

export default repairExercise<Asked>({
  claim: "a card that was once reported as blocked stays blocked",
  hints: [
    "How many replicas had the card when the first till was told that it is blocked?",
    "An answer of true is a promise about all later answers. What must be stored before you can make it?",
    "Before `isBlocked` answers true, add the card to the replicas, and wait until two have acknowledged it, however long that takes.",
  ],
  difference:
    "The solution writes the card back before it answers true. It could skip that write when both replies are true. Asking until two replicas agree would not do: they may differ for ever once the third has failed.",
  incidentHints: [
    "The block was still under way, and had reached one replica. A later check hears from any two of the three, so it is sure to find a card only if two replicas have it.",
    "The server that checks a card can finish the block itself. Before `isBlocked` answers true, let it add the card to the replicas, as `block` does, and wait until two have acknowledged it.",
  ],
  complaints: [
    {
      goal: "a check that meets one outdated replica",
      text: "“We had confirmed the block, and a till still accepted the card.”\n\nA message can be delayed for any time, so a replica may lack a card whose `block` has been answered. The replicas do not talk to each other.",
      titles: ["a check meets the replica that a block has missed"],
      hints: [
        "Two replicas that have stored a card, and two that reply to a check, may have only one replica in common.",
        "Let `block` wait for two acknowledgements. Let `isBlocked` wait for two replies, and count the card as blocked if either of them is true. Keep adding the card to two replicas before you answer true.",
      ],
    },
    {
      goal: "lost replicas and mixed faults",
      text: "“We cannot say what happened. It was a bad day.”\n\nAny one replica can be slow for any time, or become unreachable for ever. A server can crash at any moment, and restarts with only what it has saved. A client repeats its request, at either server, until it is answered. Every request must be answered within 30 seconds after the faults end.",
      hints: [
        "The third reply may never come, and a timeout does not tell you whether a replica has stored the card. A reply that was read for an earlier check may be out of date.",
        "Send each request to all three replicas, and wait for exactly two replies, with no limit on time or tries. Let every `isBlocked` ask for itself. If either reply is true, add the card and wait for two acknowledgements before you answer.",
      ],
    },
  ],
  words: {
    block: ({ card }: Asked) => `block ${card}`,
    isBlocked: ({ card }: Asked) => `check ${card}`,
    add: ({ card }: Asked, _, peer) => `add ${card} to ${peer}`,
    has: ({ card }: Asked, has: boolean, peer) => [`ask ${peer} about ${card}`, has ? "blocked" : "not blocked"],
  },
  independentBy: "card",
  hintFor,
  services: () => ({ north: replica, south: replica, west: replica }),
  wave: (number) => [
    [block(number), ask(number)],
    [ask(number), ask(number)],
  ],
  audit: (waves) => [ask(waves), ask(1), ask(2)],
  quiet: [ask(1), block(1), ask(1), ask(2)],
  incident: {
    visits: [
      { atMs: 1, to: "A", requests: [block(1)] },
      { atMs: 100, to: "B", requests: [ask(1)] },
      { atMs: 600, to: "B", requests: [ask(1)] },
    ],
    faults(run) {
      run.inject(linkFault("A", ["south", "west"], { atMs: 0, untilMs: 100, latencyMs: 900 }));
      run.inject(linkFault("west", "B", { atMs: 100, untilMs: 200, latencyMs: 100 }));
      run.inject(linkFault("north", "B", { atMs: 600, untilMs: 700, latencyMs: 100 }));
    },
  },
  secondIncident: {
    title: "a check meets the replica that a block has missed",
    visits: [
      { atMs: 1, to: "A", requests: [block(1)] },
      { atMs: 300, to: "B", requests: [ask(1)] },
    ],
    faults(run) {
      run.inject(linkFault("A", "north", { atMs: 0, untilMs: 300, latencyMs: 900 }));
      run.inject(linkFault("west", "B", { atMs: 300, untilMs: 400, latencyMs: 100 }));
    },
  },
  outage(atMs, random) {
    const name = random.pick(["north", "south", "west"]);
    return random.chance(0.5) ? { faults: (run) => failForGood(run, name, atMs) } : {};
  },
  expectedReply: ({ kind }, result) => (kind === "block" || typeof result === "boolean" ? undefined : "true or false"),
  safety({ calls, answered }) {
    for (const call of answered) {
      const { kind, card } = call.operation;
      if (kind === "block") continue;
      if (call.result === true) {
        if (calls.some(({ operation }) => operation.kind === "block" && operation.card === card)) continue;
        const sentence = `${card} is reported as blocked, but no client has asked to block it`;
        return { rule: "only blocked cards are refused", sentence, about: card };
      }
      const earlier = answered.find(
        (other) =>
          other.operation.card === card &&
          (other.operation.kind === "block" || other.result === true) &&
          precedes(other, call),
      );
      if (earlier === undefined) continue;
      const event = earlier.operation.kind === "block" ? "its block was answered" : "it was reported as blocked";
      return {
        rule: "a blocked card stays blocked",
        sentence: `${card} is accepted after ${event}`,
        about: card,
        contradicts: earlier,
      };
    }
    return undefined;
  },
});
