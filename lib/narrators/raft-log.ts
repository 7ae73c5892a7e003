/**
 * Tells what becomes of clients' writes in Raft. The empty entries that open a term are left out. Copies are counted
 * from the acknowledgements, not from `matchIndex`: with an edited rule, that may count those of other terms.
 */
import type {
  MachineFact,
  NarratedMessage,
  NarratedMoment,
  NarratedStep,
  Narrator,
  Sentence,
} from "../draw/narration/narrator";
import { tell } from "../draw/narration/tell";
import { formatCompactData, operation as plainOperation } from "../draw/words";
import type { Data, NodeId, Operation } from "../protocol";
import { isRead, type AnyCommand } from "../protocols/raft/key-value";
import type { ElectionState, Entry, LogState } from "../protocols/raft/raft";
import { entryAt, lastIndex } from "../structures/log";
import { majorityOf, raftElectionNarrator as election, serversOf } from "./raft-election";

const { list } = tell;

/** A client's command at its place in a log. */
type Write = AnyCommand & { readonly index: number; readonly term: number };

/** A client's state has none of these fields. */
const stateOf = ({ states }: NarratedMoment, node: NodeId): ElectionState & LogState => Object(states[node]);

function writesIn({ log }: Partial<LogState>): Write[] {
  const writes: Write[] = [];
  for (let index = log ? lastIndex(log) : 0; index > 0; index--) {
    const entry = entryAt(log!, index);
    if (entry?.command && !isRead(Object(entry.command.operation)))
      writes.unshift({ ...entry.command, index, term: entry.term });
  }
  return writes;
}

const holds = (state: Partial<LogState>, { client, serial }: AnyCommand): boolean =>
  writesIn(state).some((write) => write.client === client && write.serial === serial);

const valueText = (value: Data | undefined): string => formatCompactData(value ?? "nothing", 16);

function operationText(operation: Data): string {
  const { kind, key, value } = Object(operation);
  if (isRead(Object(operation))) return `${key}?`;
  return kind === "put" ? `${key} = ${valueText(value)}` : plainOperation(operation, 24);
}

const writeText = ({ client, operation }: Pick<Operation, "client" | "operation">): string =>
  `${client}'s write “${operationText(operation)}”`;

const firstOnEachLink = (messages: readonly NarratedMessage[]): NarratedMessage[] =>
  messages.filter((one) => one === messages.find(({ from, to }) => from === one.from && to === one.to));

function acknowledgementsOf(moment: NarratedMoment, leader: NodeId, { index, term }: Write): NarratedMessage[] {
  const replies = moment.delivered("AppendEntriesReply").filter(({ to }) => to === leader);
  return firstOnEachLink(replies.filter(({ message }) => message.term === term && message.matchIndex >= index));
}

const confirmationsOf = (moment: NarratedMoment, { client, serial }: Write): NarratedMessage[] =>
  moment.sent("ClientReply").filter(({ to, message }) => to === client && message.serial === serial && message.done);

/** The acknowledgements and the answer; without an answer, also the request and the unacknowledged copies. */
function messagesAbout(moment: NarratedMoment, leader: NodeId, write: Write): NarratedMessage[] {
  const [acknowledgements, answers] = [acknowledgementsOf(moment, leader, write), confirmationsOf(moment, write)];
  if (answers.length > 0) return [...acknowledgements, answers.at(-1)!];
  const isIt = ({ command }: Entry): boolean => command?.client === write.client && command.serial === write.serial;
  const carriers = moment
    .sent()
    .filter(({ from, to, message }) =>
      from === leader
        ? message.entries?.some(isIt) && acknowledgements.every((reply) => reply.from !== to)
        : from === write.client && to === leader && message.serial === write.serial,
    );
  return firstOnEachLink([...carriers, ...acknowledgements]);
}

/** What a leader's step has done for a write that it had not committed. */
function progressOf({ node, before, after }: NarratedStep, write: Write): string | undefined {
  const { commitIndex, currentTerm } = stateOf(after, node);
  const isCommitted = commitIndex >= write.index;
  if (write.term !== currentTerm)
    return isCommitted
      ? `The leader ${node} commits ${writeText(write)}, which is from term ${write.term}.`
      : undefined;
  const followers = acknowledgementsOf(after, node, write).map(({ from }) => from);
  const isNew = write.index > lastIndex(stateOf(before, node).log);
  if (!isNew && !isCommitted && followers.length === acknowledgementsOf(before, node, write).length) return undefined;
  const copies = list(followers.length > 0 ? followers.toSorted() : ["no follower"], "reports a copy", "report copies");
  const isMajority = followers.length + 1 >= majorityOf(after);
  const count = `${followers.length + 1} of ${serversOf(after).length} is ${isMajority ? "a" : "no"} majority`;
  const answer = confirmationsOf(after, write).length > 0 ? ` and answers ${write.client}` : "";
  const result = `${isMajority === isCommitted ? "so" : "yet"} ${node} ${isCommitted ? `commits it${answer}` : "does not commit it"}`;
  return `The leader ${node} has ${writeText(write)} in its log, and ${copies}: ${count}, ${result}.`;
}

function replicates(step: NarratedStep): Sentence | undefined {
  const { node, before, after } = step;
  const told = writesIn(stateOf(after, node))
    .filter(({ index }) => index > stateOf(before, node).commitIndex)
    .map((write) => ({ write, text: progressOf(step, write) }))
    .filter(({ text }) => text !== undefined);
  if (told.length === 0) return undefined;
  return {
    text: told.map(({ text }) => text).join(" "),
    messages: messagesAbout(after, node, told.at(-1)!.write),
    topic: `write ${node} ${told.map(({ write }) => [write.index, write.term])}`,
  };
}

function drops({ node, before, after }: NarratedStep, leader: NodeId): Sentence | undefined {
  const { log } = stateOf(after, node);
  // An entry that has gone into a snapshot is not dropped.
  const isGone = (write: Write): boolean =>
    !holds({ log }, write) && (write.index > lastIndex(log) || entryAt(log, write.index) !== undefined);
  const write = writesIn(stateOf(before, node)).find(isGone);
  if (!write) return undefined;
  const savers = after.events.flatMap((one) =>
    one.kind === "save" && holds(Object(one.saved), write) ? one.node : [],
  );
  const servers = [node, ...savers].filter((server) => !after.isDown(server) && !holds(stateOf(after, server), write));
  const promise = confirmationsOf(after, write).length > 0 ? "although it was confirmed" : "which was never confirmed";
  const requests = after.delivered("AppendEntries").filter(({ from, to }) => from === leader && servers.includes(to));
  return {
    text: `Entries from ${leader} replace older ones: ${list(servers.toSorted(), "has", "have")} dropped ${writeText(write)}, ${promise}.`,
    messages: firstOnEachLink(requests.toReversed()),
    topic: `dropped ${write.client} ${write.serial}`,
  };
}

function refuses(
  { node, after, sent: [reply] }: NarratedStep,
  { from, message }: NarratedMessage,
): Sentence | undefined {
  const { log } = stateOf(after, node);
  const lead = (entryAt(log, lastIndex(log))?.term ?? 0) - message.lastLogTerm || lastIndex(log) - message.lastLogIndex;
  if (reply?.message.voteGranted !== false || lead <= 0) return undefined;
  return { text: `${node} does not vote for ${from}, whose log is behind its own.`, once: `behind ${from}` };
}

function tellStep(step: NarratedStep): ReturnType<Narrator["step"]> {
  const { node, before, after, received } = step;
  if (!received) return election.step(step);
  const dropped = received.message.kind === "AppendEntries" && drops(step, received.from);
  if (dropped) return dropped;
  const [led, leads] = [before, after].map((moment) => stateOf(moment, node).role === "leader");
  if (led !== leads) {
    const said = election.step(step);
    return typeof said === "string" ? { text: said, messages: [received] } : said;
  }
  if (leads) return replicates(step);
  return received.message.kind === "RequestVote" ? refuses(step, received) : undefined;
}

/** A client's last two operations. */
const callsOf = ({ history }: NarratedMoment, node: NodeId): readonly Operation[] =>
  history.filter(({ client }) => client === node).slice(-2);

function ending(end: NarratedMoment): Sentence | string {
  const calls = end.nodes.flatMap((node) => callsOf(end, node)).toSorted((a, b) => a.invoked - b.invoked);
  const sentences = calls.map((call) => {
    const { client, operation, returned, result } = call;
    if (!isRead(Object(operation)))
      return `${writeText(call)} ${returned === undefined ? "was never confirmed" : "is confirmed"}.`;
    return returned === undefined
      ? `${client}'s read has no answer.`
      : `${client}'s read returns “${Object(operation).key} = ${valueText(result)}”.`;
  });
  if (calls.length === 0) return election.ending(end);
  const answers = end.delivered("ClientReply").filter(({ message }) => message.done);
  for (const node of end.nodes) {
    const answered = new Set(answers.filter(({ to }) => to === node).map(({ message }) => message.serial));
    const completed = end.history.filter(({ client, returned }) => client === node && returned !== undefined);
    if (answered.size > completed.length) sentences.push(`An answer came only after ${node} had stopped waiting.`);
  }
  return { text: `In the end, ${sentences.join(" ")}`, messages: firstOnEachLink(answers.toReversed()) };
}

function callLine({ operation, returned, result }: Operation): MachineFact {
  const asked = `“${operationText(operation)}”`;
  if (returned === undefined) return { text: `${asked}: no answer` };
  return { text: `${asked}: ${isRead(Object(operation)) ? valueText(result) : "confirmed"}`, tone: "good" };
}

function logLine(writes: readonly Write[], commitIndex: number): MachineFact {
  if (writes.length === 0) return { text: "no writes in its log" };
  const entries = writes.map(({ operation }) => operationText(operation));
  const committed = writes.filter(({ index }) => index <= commitIndex).length;
  return { text: committed === writes.length ? "committed" : "in its log", log: { entries, committed } };
}

/**
 * The narrator of `raft` with clients and a fixed set of members, also with edited rules.
 * @example
 * const Ann = { operations: [{ kind: "put", key: "x", value: 1 }] } as const;
 * const run = simulate({ protocol: withClients(raft({ members: 3, firstLeader: "A" }), { Ann }), untilMs: 100 });
 * narrate(run, raftLogNarrator).stops.at(-1)?.text; // → "In the end, Ann's write “x = 1” is confirmed."
 */
export const raftLogNarrator: Narrator = {
  rules: [
    "The leader copies a new write to every log. Only when a majority has it does the leader commit it (make it final) and answer.",
    "Without the leader's heartbeats, servers elect another, for the next term. The newest leader's log replaces any that differs.",
  ],
  step: tellStep,
  ending,
  machine(node, moment) {
    if (!serversOf(moment).includes(node)) return ["client", ...callsOf(moment, node).map(callLine)];
    if (moment.isDown(node)) return [logLine(writesIn(Object(moment.saved[node])), 0)];
    const { role, currentTerm, commitIndex, log } = stateOf(moment, node);
    const writes = writesIn({ log });
    const [title, timer, votes] = election.machine!(node, moment);
    const lines = [role === "follower" ? `follower in term ${currentTerm}` : title, logLine(writes, commitIndex)];
    if (role !== "leader") return [...lines, timer];
    const last = writes.at(-1);
    if (last?.term !== currentTerm) return [...lines, votes];
    const from = [node, ...acknowledgementsOf(moment, node, last).map((reply) => reply.from)];
    const tally = { from, of: serversOf(moment).length, needed: majorityOf(moment) };
    return [...lines, { text: `${from.length} of ${tally.of} saved it`, tally }];
  },
  label(message, request) {
    const { kind, operation, done, result, success, term } = message;
    if (kind === "ClientRequest") return operationText(operation);
    if (kind === "ClientReply") return done ? valueText(result ?? "done") : "not the leader";
    if (kind === "AppendEntriesReply") return success ? "saved" : "refused";
    if (kind !== "AppendEntries") return election.label!(message, request);
    return message.entries.some(({ command }: Entry) => command) ? "copy" : `heartbeat, term ${term}`;
  },
  continuesMs: 700,
};
