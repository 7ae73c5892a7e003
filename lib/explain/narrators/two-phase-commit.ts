/** Tells two-phase commit: a single transaction, or the numbered ones of `bankTransfers`. */
import type { NarratedMessage, NarratedMoment, NarratedStep, Narrator, Sentence } from "../../draw/narration/narrator";
import { tell } from "../../draw/narration/shared-sentences";
import type { NodeId } from "../../base/protocol";
import { isOutcome } from "../../protocols/commit/atomic-commitment";
import { balanceOf } from "../../protocols/commit/bank-transfers";
import type { Ledger } from "../../protocols/commit/bank-transfers";
import type { TwoPhaseState } from "../../protocols/commit/two-phase-commit";
import { isActive } from "./reachable-majority";

const { list } = tell;
type Messages = readonly NarratedMessage[];

const stateOf = ({ states }: NarratedMoment, node: NodeId): TwoPhaseState & Partial<Ledger> => Object(states[node]);
/** The phase that a node has saved on its disk, or "nothing". */
export const recordOf = ({ saved }: NarratedMoment, node: NodeId): string => Object(saved[node]).record ?? "nothing";
export const phaseOf = (moment: NarratedMoment, node: NodeId): string =>
  moment.isDown(node) ? recordOf(moment, node) : stateOf(moment, node).phase;
export const participantsOf = (moment: NarratedMoment): NodeId[] =>
  moment.nodes.filter((node) => stateOf(moment, node).role === "participant");
export const coordinatorOf = (moment: NarratedMoment): NodeId =>
  moment.nodes.find((node) => stateOf(moment, node).role === "coordinator") ?? moment.nodes[0]!;

function subjectOf(moment: NarratedMoment, node: NodeId): string {
  const { transfer } = stateOf(moment, node);
  return transfer ? `transfer ${transfer}` : "the transaction";
}

/** The last of these messages on each link that is about the node's current transaction. */
function latest(messages: Messages, moment: NarratedMoment, node: NodeId): Messages {
  const current = messages.filter(({ message }) => message.transfer === stateOf(moment, node).transfer);
  return [...new Map(current.map((one) => [`${one.from} ${one.to}`, one])).values()];
}

const yesAmong = (votes: Messages): Messages => votes.filter(({ message }) => message.yes);
const yesVotesAt = (moment: NarratedMoment, node: NodeId): Messages =>
  latest(yesAmong(moment.delivered("Vote")), moment, node);
const sendersOf = (messages: Messages): NodeId[] => messages.map(({ from }) => from).toSorted();
const receiversOf = (messages: Messages): NodeId[] => messages.map(({ to }) => to).toSorted();

function asks({ after }: NarratedStep, requests: Messages): Sentence {
  const { from, message } = requests[0]!;
  const [payer, payee] = participantsOf(after).map((node) => stateOf(after, node).account);
  const purpose = payer && payee ? `: €${payee.change} from ${payer.owner} to ${payee.owner}` : "";
  return {
    text: `The coordinator ${from} asks whether ${list(receiversOf(requests))} can commit ${subjectOf(after, from)}${purpose}.`,
    messages: requests,
    topic: message.transfer > 1 ? `votes ${message.transfer}` : undefined,
  };
}

/** The participants that have voted yes so far, and so hold their locks. */
function promises({ node, after }: NarratedStep): Sentence | undefined {
  const { transfer = 1 } = stateOf(after, node);
  const votes = latest(yesAmong(after.sent("Vote")), after, node).filter(
    ({ from }) => phaseOf(after, from) === "prepared" && subjectOf(after, from) === subjectOf(after, node),
  );
  if (votes.length === 0) return undefined;
  const voted = `${list(sendersOf(votes), "has", "have")} voted yes`;
  const topic = `votes ${transfer}`;
  if (transfer === 1)
    return {
      text: `${voted}. A yes is a promise, so the data is locked: no other change may make the commit impossible.`,
      messages: votes,
      topic,
    };
  return {
    text: `${coordinatorOf(after)} has begun transfer ${transfer}. ${voted}, and taken a lock for it.`,
    messages: [...latest(after.delivered("Prepare"), after, node), ...votes],
    topic,
  };
}

/** The coordinator sends its decision. */
function decides({ event, node, before, after, received, sent }: NarratedStep): Sentence | undefined {
  const outcome = phaseOf(after, node);
  if (!sent.some(({ message }) => message.outcome === outcome)) return undefined;
  const acts = `it ${recordOf(after, node) === outcome ? "saves and sends" : "sends"} “${outcome}”`;
  if (event.kind === "start") {
    const record = recordOf(before, node);
    return {
      text: `${node} restarts and finds ${isOutcome(record) ? `“${record}”` : "no decision"} on its disk: ${acts}.`,
    };
  }
  if (received && !received.message.yes) return { text: `${node} gets a no from ${received.from}: ${acts}.` };
  const votes = yesVotesAt(after, node);
  const needed = participantsOf(after).length;
  const link = (votes.length === needed) === (outcome === "commit") ? "so" : "yet";
  return {
    text: `${node} has ${votes.length} of ${needed} yes votes${received ? "" : " when its time is up"}, ${link} ${acts}.`,
    messages: [...votes, ...sent],
  };
}

/** A participant commits or aborts. */
function finishes({ event, node, before, after, received, sent }: NarratedStep): Sentence | string | undefined {
  const outcome = phaseOf(after, node);
  const subject = subjectOf(after, node);
  if (sent.some(({ message }) => message.yes === false)) return `${node} votes no, and ${outcome}s ${subject}.`;
  if (received?.message.outcome !== outcome) {
    const hasPromised = sendersOf(latest(yesAmong(before.sent("Vote")), after, node)).includes(node);
    const how = hasPromised ? "although it has voted yes" : "without having voted yes";
    return `${node} ${event.kind === "start" ? "restarts, and " : ""}${outcome}s ${subject} on its own, ${how}.`;
  }
  const messages = latest(after.delivered("Decision"), after, node).filter(
    ({ from, to, message }) =>
      from === received.from &&
      message.outcome === outcome &&
      phaseOf(after, to) === outcome &&
      subjectOf(after, to) === subject,
  );
  const effect = outcome === "commit" ? "the change is made" : "nothing changes";
  return {
    text: `${list(receiversOf(messages), "has", "have")} heard “${outcome}” from ${received.from}, so ${effect} there, and no lock is needed any more.`,
    messages,
    topic: `${subject} ${outcome} ${received.from}`,
  };
}

/** The running participants that have voted yes, and do not know the decision. */
const inDoubt = (moment: NarratedMoment): NodeId[] =>
  participantsOf(moment).filter((node) => !moment.isDown(node) && phaseOf(moment, node) === "prepared");
const inquiriesAt = (moment: NarratedMoment): Messages =>
  inDoubt(moment).flatMap((node) => latest(moment.sent("Inquiry"), moment, node).filter(({ from }) => from === node));

function inquires({ node, before, after, sent }: NarratedStep): Sentence | undefined {
  if (sendersOf(inquiriesAt(before)).includes(node) || !inDoubt(after).includes(node)) return undefined;
  const messages = inquiriesAt(after);
  const askers = list(
    sendersOf(messages),
    "has heard no decision in time, and asks",
    "have heard no decision in time, and ask",
  );
  const peer = sent.length > 1 ? " and the other bank" : "";
  return { text: `${askers} ${coordinatorOf(after)}${peer}.`, messages, topic: "inquiries" };
}

/** A bank has asked the other bank for the decision, and gets the reply InDoubt. */
function learnsNothing({ node, before, after }: NarratedStep, { from }: NarratedMessage): Sentence | undefined {
  const isRepeat = receiversOf(latest(before.delivered("InDoubt"), after, node)).includes(node);
  if (isRepeat || ![node, from].every((bank) => inDoubt(after).includes(bank))) return undefined;
  return {
    text: `Asking the other bank does not help: ${list([node, from].toSorted())} have both voted yes, and neither knows the decision.`,
    messages: latest(after.sent("InDoubt"), after, node),
    topic: "in doubt",
  };
}

function tellStep(step: NarratedStep): Sentence | string | undefined {
  const { event, node, before, after, received, sent } = step;
  const requests = sent.filter(({ message }) => message.kind === "Prepare");
  if (requests.length > 0) return asks(step, requests);
  const isCoordinator = node === coordinatorOf(after);
  if (event.kind === "crash" && isCoordinator && phaseOf(before, node) === "collecting votes")
    return {
      text: `${node} crashes before it has decided. The others cannot see how far it got.`,
      messages: latest(after.sent("Vote"), after, node),
    };
  if (!["deliver", "timer", "start"].includes(event.kind)) return undefined;
  const phase = phaseOf(after, node);
  const isNew = phase !== phaseOf(before, node) || subjectOf(after, node) !== subjectOf(before, node);
  if (isCoordinator) return isNew || event.kind === "start" ? decides(step) : undefined;
  if (isNew && isOutcome(phase)) return finishes(step);
  if (isNew && received && phase === "prepared") return promises(step);
  if (received?.message.kind === "InDoubt") return learnsNothing(step, received);
  return event.kind === "timer" && sent[0]?.message.kind === "Inquiry" ? inquires(step) : undefined;
}

const standings: Record<string, readonly [singular: string, plural: string]> = {
  commit: ["has committed", "have committed"],
  abort: ["has aborted", "have aborted"],
  prepared: ["still holds its lock for", "still hold their locks for"],
};

const reaches = (moment: NarratedMoment, from: NodeId, to: NodeId): boolean =>
  isActive(moment, from) && isActive(moment, to) && !moment.isCut(from, to);

/** Whether the participant `node` will still get news from `other`, through repeated decisions and inquiries. */
function willLearn(moment: NarratedMoment, node: NodeId, other: NodeId): boolean {
  if (!reaches(moment, other, node)) return false;
  const own = stateOf(moment, node);
  const theirs = stateOf(moment, other);
  // By how many transfers `other` is ahead.
  const lead = (theirs.transfer ?? 1) - (own.transfer ?? 1);
  const knowsMore = lead === 0 && own.phase === "prepared" && isOutcome(theirs.phase);
  const isBehind = lead > 0 && isOutcome(own.phase);
  if (theirs.role === "coordinator") return knowsMore || (isBehind && isOutcome(theirs.phase));
  // Only the banks of `bankTransfers`, which have a `transfer`, ask each other.
  const asksPeer = own.transfer !== undefined && reaches(moment, node, other);
  return (knowsMore && asksPeer) || (isBehind && theirs.phase === "prepared");
}

/** What a node waits for, such as "votes". False if it waits for nothing, or for something that cannot come. */
function awaitedBy(moment: NarratedMoment, node: NodeId): string | false {
  const state = stateOf(moment, node);
  if (state.phase === "collecting votes") return "votes";
  if (state.phase === "working") return "a request to vote";
  if (state.role === "participant")
    return moment.nodes.some((other) => willLearn(moment, node, other)) && "the latest decision";
  const willAnswer = (other: NodeId): boolean => other in state.acknowledged || !tell.obstacle(moment, node, other);
  return isOutcome(state.phase) && participantsOf(moment).every(willAnswer) && "acknowledgements";
}

function pending(moment: NarratedMoment): string | undefined {
  const waiter = moment.nodes.find((node) => isActive(moment, node) && awaitedBy(moment, node));
  if (waiter !== undefined) return `${waiter} still waits for ${awaitedBy(moment, waiter)}.`;
  const contentOf = ({ from, to, message }: NarratedMessage): string => JSON.stringify([from, to, message]);
  const known = new Set(moment.delivered().map(contentOf));
  const news = moment
    .underway()
    .find((one) => isActive(moment, one.to) && !moment.isCut(one.from, one.to) && !known.has(contentOf(one)));
  return news && `The message “${moment.label(news)}” is still on its way to ${news.to}.`;
}

/** Whether one participant has committed a transaction that another has aborted. */
function isTorn(end: NarratedMoment): boolean {
  const subjectsWith = (outcome: string): string[] =>
    participantsOf(end).flatMap((node) => (phaseOf(end, node) === outcome ? subjectOf(end, node) : []));
  return subjectsWith("commit").some((subject) => subjectsWith("abort").includes(subject));
}

function ending(end: NarratedMoment): Sentence {
  const coordinator = coordinatorOf(end);
  const running = participantsOf(end).filter((node) => !end.isDown(node));
  const sentences = participantsOf(end).map((node) => {
    if (end.isDown(node)) return `${node} is down.`;
    const phase = phaseOf(end, node);
    const subject = subjectOf(end, node);
    const alike = running.filter((other) => phaseOf(end, other) === phase && subjectOf(end, other) === subject);
    const [singular, plural] = standings[phase] ?? ["has not voted on", "have not voted on"];
    return `${list(alike, singular, plural)} ${subject}.`;
  });
  if (end.isDown(coordinator) && inDoubt(end).length === sentences.length)
    sentences.push(
      `Unlike you, they cannot see ${coordinator}'s disk. For all they know, it says “commit”, or “abort” after a late vote.`,
    );
  else {
    const undecided = running.filter((node) => !isOutcome(phaseOf(end, node)));
    sentences.push(...undecided.flatMap((node) => tell.obstacle(end, node, coordinator) ?? []));
  }
  if (isTorn(end)) sentences.push("Only a part of the change is made, so atomicity is broken.");
  return { text: [...new Set(sentences)].join(" "), messages: inquiriesAt(end).filter(({ to }) => to === coordinator) };
}

const labels: Record<string, string> = {
  Prepare: "can you commit?",
  Acknowledgement: "done",
  Inquiry: "decision?",
  InDoubt: "I do not know",
};

/**
 * The narrator of `twoPhaseCommit` and `bankTransfers`, also with edited rules.
 * @example
 * const run = simulate({ protocol: twoPhaseCommit(), untilMs: 400 });
 * narrate(run, twoPhaseCommitNarrator).stops.at(-1)?.text; // → "P1 and P2 have committed the transaction."
 */
export const twoPhaseCommitNarrator: Narrator = {
  rules: [
    "All participants make a change (commit), or none does (abort). The coordinator commits only if all vote yes in time.",
    "A participant that has voted yes must follow the coordinator's decision, and keeps its lock until it learns that decision.",
  ],
  step: tellStep,
  pending,
  ending,
  machine(node, moment) {
    const { role, account } = stateOf(moment, node);
    const phase = phaseOf(moment, node);
    const record = recordOf(moment, node);
    const empty = role === "coordinator" ? "no decision" : "no vote";
    const written = isOutcome(record) ? record : record === "prepared" ? "voted yes" : empty;
    const disk = { text: `on disk: ${phase === "forgotten" ? "nothing to finish" : written}`, icon: "disk" } as const;
    if (role === "coordinator") {
      if (moment.isDown(node)) return [disk];
      const from = sendersOf(yesVotesAt(moment, node));
      const of = participantsOf(moment).length;
      return [
        `coordinates ${subjectOf(moment, node)}`,
        { text: `${from.length} yes, needs ${of}`, tally: { from, of, needed: of } },
        disk,
      ];
    }
    const timer = isActive(moment, node) && moment.timer(node, "inquire");
    const hasAsked = sendersOf(inquiriesAt(moment)).includes(node);
    const rows = account ? `${account.owner}'s account: €${balanceOf(account, phase)}` : "its rows";
    return [
      phase === "prepared" ? { text: `${rows}, locked`, icon: "lock", tone: "bad" } : `${rows}, free`,
      disk,
      timer && (hasAsked ? `asks every ${Math.round(timer.dueAt - timer.setAt)} ms` : { text: "until it asks", timer }),
    ];
  },
  label: ({ kind, yes, outcome }) => (kind === "Vote" ? (yes ? "yes" : "no") : (outcome ?? labels[kind])),
  continuesMs: 430,
};

/**
 * `twoPhaseCommitNarrator` with the rules of `bankTransfers`, and a thing to try.
 * @example
 * const run = simulate({ protocol: bankTransfers(twoPhaseCommit()), untilMs: 400 });
 * narrate(run, bankTransfersNarrator).stops.at(-1)?.text; // → "P1 and P2 have committed transfer 2."
 */
export const bankTransfersNarrator: Narrator = {
  ...twoPhaseCommitNarrator,
  rules: [
    "Two banks both make a transfer (commit), or neither does (abort). The coordinator commits only if both vote yes in time.",
    "A bank that has voted yes must follow the coordinator's decision, and keeps the account locked until it learns that decision.",
  ],
  challenge: {
    text: "Lose a message, so that asking the other bank does help.",
    actions: ["drop", "cut"],
    from: /yes votes/,
    isMet: (end) => end.delivered("Decision").some(({ from }) => from !== coordinatorOf(end)),
  },
};
