/** Tells single-decree Paxos. Promises and acceptances are counted from the messages, whatever the rules make of them. */
import type {
  MachineFact,
  NarratedMessage,
  NarratedMoment,
  NarratedStep,
  Narrator,
  Sentence,
} from "../draw/narration/narrator";
import { tell } from "../draw/narration/tell";
import { formatCompactData } from "../draw/words";
import { sameData } from "../model/data";
import type { Data, NodeId } from "../protocol";
import { compareBallots } from "../protocols/paxos/paxos";
import type { Ballot, PaxosSaved, PaxosState } from "../protocols/paxos/paxos";
import { majority } from "../structures/quorum";

const { list } = tell;

type Proposal = { readonly ballot: Ballot; readonly value: Data };
type Messages = readonly NarratedMessage[];

const stateOf = ({ states }: NarratedMoment, node: NodeId): PaxosState => Object(states[node]);
const ballotText = ({ round, proposer }: Ballot): string => `${round}${proposer}`;
const valueText = (value: Data): string => formatCompactData(value, 16);
const proposalText = ({ ballot, value }: Proposal): string => `${valueText(value)} in ballot ${ballotText(ballot)}`;
const sendersOf = (messages: Messages): NodeId[] => [...new Set(messages.map(({ from }) => from))].toSorted();
const inBallot = (messages: Messages, ballot: Ballot): Messages =>
  messages.filter(({ message }) => compareBallots(message.ballot, ballot) === 0);
const acceptancesOf = (moment: NarratedMoment, { ballot, value }: Proposal): Messages =>
  inBallot(moment.sent("Accepted"), ballot).filter(({ message }) => sameData(message.value, value));
const isMajority = ({ nodes }: NarratedMoment, messages: Messages): boolean =>
  sendersOf(messages).length >= majority(nodes.length);
const countText = (moment: NarratedMoment, messages: Messages): string =>
  `${sendersOf(messages).length} of ${moment.nodes.length} is ${isMajority(moment, messages) ? "a" : "no"} majority`;

function begins({ after }: NarratedStep): string {
  const wishes = after.nodes.flatMap((node) => {
    const { wants } = stateOf(after, node).proposer;
    return wants === null ? [] : `${node} wants ${valueText(wants)}.`;
  });
  return ["The servers must choose one value.", ...wishes].join(" ");
}

function prepares({ node, sent }: NarratedStep, ballot: Ballot): Sentence {
  const asked = list(sent.map(({ to }) => (to === node ? "itself" : to)));
  return {
    text: `${node} knows of no chosen value, so it starts ballot ${ballotText(ballot)}: it asks ${asked} for a promise.`,
    topic: ballot.round > 1 ? `again ${node}` : undefined,
  };
}

function proposes({ node, after, sent }: NarratedStep, { ballot, value }: Proposal): Sentence {
  const promises = inBallot(after.delivered("Promise"), ballot);
  const reports = promises
    .filter(({ message }) => message.accepted)
    .toSorted((a, b) => compareBallots(a.message.accepted.ballot, b.message.accepted.ballot));
  const highest = reports.at(-1);
  const { wants } = stateOf(after, node).proposer;
  const report = highest
    ? `${highest.from} reports ${proposalText(highest.message.accepted)}${reports.length > 1 ? ", the highest" : ""}`
    : "None reports a value";
  const link = sameData(value, highest ? highest.message.accepted.value : wants) ? "so" : "yet";
  const instead = sameData(value, wants) ? "as it wanted" : `instead of ${valueText(wants)}`;
  return {
    text: `${node} has promises from ${list(sendersOf(promises))}: ${countText(after, promises)}. ${report}, ${link} ${node} proposes ${valueText(value)}, ${instead}.`,
    messages: [...promises, ...sent],
  };
}

function accepts({ after }: NarratedStep, proposal: Proposal): Sentence {
  const { ballot, value } = proposal;
  const acceptances = acceptancesOf(after, proposal);
  const requests = inBallot(after.sent("Accept"), ballot);
  const reached = new Set(inBallot(after.delivered("Accept"), ballot).map(({ to }) => to));
  const missing = requests.map(({ to }) => to).filter((node) => !reached.has(node));
  const receivers = missing.map((node) => (node === ballot.proposer ? "itself" : node));
  const gap = missing.length > 0 ? ` What ${ballot.proposer} has sent to ${list(receivers)} has not arrived.` : "";
  const result = isMajority(after, acceptances) ? `, so ${valueText(value)} is chosen.` : `.${gap}`;
  return {
    text: `${list(sendersOf(acceptances), "has", "have")} accepted ${proposalText(proposal)}: ${countText(after, acceptances)}${result}`,
    messages: [...requests, ...acceptances.filter(({ to }) => to === ballot.proposer)],
    topic: `accepted ${proposalText(proposal)}`,
  };
}

function tellStep(step: NarratedStep): Sentence | string | undefined {
  if (step.isStart) return begins(step);
  const message = step.sent[0]?.message;
  if (message?.kind === "Prepare") return prepares(step, message.ballot);
  if (message?.kind === "Accept") return proposes(step, message);
  if (message?.kind === "Accepted") return accepts(step, message);
  const { promised } = stateOf(step.before, step.node).acceptor ?? {};
  if (message?.kind !== "Refused" || !promised) return undefined;
  return {
    text: `${step.node} refuses ballot ${ballotText(message.ballot)}: it has promised ballot ${ballotText(promised)}.`,
    once: `refused ${ballotText(message.ballot)}`,
  };
}

function ending(end: NarratedMoment): Sentence | string {
  const decisive = end.sent("Accepted").filter(({ message }) => isMajority(end, acceptancesOf(end, message)));
  if (decisive.length === 0) return "In the end, no value is chosen: no majority has accepted one in the same ballot.";
  const values = [...new Set(decisive.map(({ message }) => valueText(message.value)))];
  const sentences = values.map((value) => {
    const learners = end.nodes.filter((node) => {
      const { chosen } = stateOf(end, node).learner;
      return !end.isDown(node) && chosen && valueText(chosen.value) === value;
    });
    return `${value} is chosen, and ${list(learners.length > 0 ? learners : ["no running server"], "has", "have")} learnt it from the replies.`;
  });
  const messages = inBallot(end.delivered("Accepted"), decisive.at(-1)!.message.ballot);
  return { text: `In the end, ${sentences.join(" ")}`, messages };
}

/** The replies to its latest ballot that have reached a proposer. A value may be chosen before they do. */
function tallyOf(moment: NarratedMoment, node: NodeId): MachineFact | undefined {
  const ballot = moment.sent("Prepare").findLast(({ from }) => from === node)?.message.ballot;
  if (!ballot) return undefined;
  const acceptances = inBallot(moment.delivered("Accepted"), ballot).filter(({ to }) => to === node);
  const from = sendersOf(acceptances.length > 0 ? acceptances : inBallot(moment.delivered("Promise"), ballot));
  const of = moment.nodes.length;
  const text = `heard: ${from.length} of ${of} ${acceptances.length > 0 ? "accepted" : "promised"} ${ballotText(ballot)}`;
  return { text, tally: { from, of, needed: majority(of) } };
}

/** A proposer asks itself by a message too, for which the picture has no arrow. */
function ownRequestOf({ sent, delivered }: NarratedMoment, node: NodeId): string | undefined {
  const request = sent().findLast(
    ({ from, to, message }) => from === node && to === node && ["Prepare", "Accept"].includes(message.kind),
  );
  return request && !delivered().some(({ id }) => id === request.id) ? "message to itself: not arrived" : undefined;
}

const acceptorLines = ({ acceptor }: Partial<PaxosSaved>): string[] => [
  acceptor?.promised ? `promised ballot ${ballotText(acceptor.promised)}` : "promised nothing",
  acceptor?.accepted ? `accepted ${proposalText(acceptor.accepted)}` : "accepted nothing",
];

/**
 * The narrator of `paxos`, also with edited rules.
 * @example
 * const run = simulate({ protocol: paxos({ proposals: { A: "Ann" } }) });
 * narrate(run, paxosNarrator).stops.at(-1)?.text.startsWith("In the end, Ann is chosen"); // → true
 */
export const paxosNarrator: Narrator = {
  rules: [
    "Each attempt has a ballot (1A < 1C < 2A). A server promises to refuse lower ballots, and reports what it has accepted.",
    "With a majority's promises, propose the highest ballot's reported value, or else your own. If a majority accepts, it is chosen.",
  ],
  step: tellStep,
  ending,
  machine(node, moment) {
    if (moment.isDown(node)) return acceptorLines(Object(moment.saved[node]));
    const { acceptor, proposer, learner } = stateOf(moment, node);
    const aim = proposer.wants !== null && `wants ${valueText(proposer.wants)}`;
    return [
      learner.chosen
        ? { text: `has learnt: ${valueText(learner.chosen.value)} is chosen`, tone: "good" }
        : (ownRequestOf(moment, node) ?? aim),
      ...acceptorLines({ acceptor }),
      tallyOf(moment, node),
    ];
  },
  label({ kind, ballot, value, accepted }) {
    if (kind === "Prepare") return `promise ${ballotText(ballot)}?`;
    if (kind === "Promise") return `yes; I have ${accepted ? valueText(accepted.value) : "none"}`;
    return kind === "Accept" ? `accept ${valueText(value)}?` : kind.toLowerCase();
  },
  continuesMs: 300,
};
