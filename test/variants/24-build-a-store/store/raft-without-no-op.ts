/**
 * Raft as a learner might write it. No entry opens a term, an append carries the whole rest of the log, and a refusal
 * is repaired at the next heartbeat. A read goes through the log until the leader has committed in its own term.
 */
import type { NodeId, Out, Protocol } from "distlab";
import type { StoreCommand, StoreConfig, StoreReply, StoreRequest, StoreView } from "distlab";

type Entry = { epoch: number; command: StoreCommand };
type Tables = { data: Record<string, string>; seen: Record<NodeId, { seq: number; value: string | null }> };
type Base = { length: number; term: number; tables: Tables };
type Saved = { term: number; votedFor: NodeId | null; base: Base; log: Entry[] };
type State = Saved & {
  me: NodeId;
  config: StoreConfig;
  role: "follower" | "candidate" | "leader";
  leader: NodeId | null;
  votes: NodeId[];
  commit: number;
  tables: Tables;
  match: Record<NodeId, number>;
  next: Record<NodeId, number>;
  beats: number;
  reads: { command: StoreCommand; afterBeat: number; heard: NodeId[] }[];
};
type AskVote = { kind: "AskVote"; term: number; length: number; last: number };
type Append = {
  kind: "Append";
  term: number;
  base: Base | null;
  prev: number;
  prevTerm: number;
  entries: Entry[];
  commit: number;
  beat: number;
};
type Ack = { kind: "Ack"; term: number; ok: boolean; upTo: number; beat: number };
type Message = StoreRequest | StoreReply | AskVote | { kind: "Vote"; term: number; ok: boolean } | Append | Ack;
type Timer = "election" | "beat";
type Effects = Out<Message, Timer, Saved>;

export function server(config: StoreConfig): Protocol<State, Message, Timer, Saved> {
  return {
    name: "store",
    start(me, saved, out) {
      resetTimer(out);
      const base = saved?.base ?? { length: 0, term: 0, tables: { data: {}, seen: {} } };
      const durable = { term: 0, votedFor: null, ...saved, base, log: [...(saved?.log ?? [])] };
      const applied = { commit: base.length, tables: copyOf(base.tables) };
      const leading = { votes: [], match: {}, next: {}, beats: 0, reads: [] };
      return { me, config, role: "follower", leader: null, ...durable, ...applied, ...leading };
    },
    onTimer(state, timer, out) {
      if (timer === "election") stand(state, out);
      else if (state.role === "leader") beat(state, out);
    },
    onMessage(state, message, from, out) {
      if (message.kind === "Request") return onRequest(state, message.command, out);
      if (!("term" in message)) return;
      if (message.term > state.term) {
        if (state.role === "leader") resetTimer(out);
        state.term = message.term;
        state.votedFor = null;
        state.role = "follower";
        persist(state, out);
      }
      const isCurrent = message.term === state.term;
      if (message.kind === "AskVote") onAskVote(state, message, from, out);
      if (message.kind === "Vote" && isCurrent && message.ok && state.role === "candidate") addVote(state, from, out);
      if (message.kind === "Append" && isCurrent) onAppend(state, message, from, out);
      if (message.kind === "Ack" && isCurrent && state.role === "leader") onAck(state, message, from, out);
    },
  };
}

export function view({ role, term, base, log, commit }: State): StoreView {
  return {
    leads: role === "leader" ? term : null,
    compacted: base.length,
    committed: log.slice(0, commit - base.length).map(({ command }) => command),
    uncommitted: log.slice(commit - base.length),
  };
}

const resetTimer = (out: Effects): void => out.setTimer("election", [150, 300]);
const persist = ({ term, votedFor, base, log }: State, out: Effects): void => out.save({ term, votedFor, base, log });
const copyOf = ({ data, seen }: Tables): Tables => ({ data: { ...data }, seen: { ...seen } });
const peersOf = ({ config, me }: State): NodeId[] => config.servers.filter((node) => node !== me);
const isMajority = ({ config }: State, count: number): boolean => count > config.servers.length / 2;
const lengthOf = ({ base, log }: State): number => base.length + log.length;
const termAt = ({ base, log }: State, position: number): number =>
  position === base.length ? base.term : (log[position - base.length - 1]?.epoch ?? -1);

function stand(state: State, out: Effects): void {
  state.term += 1;
  state.role = "candidate";
  state.votes = [];
  state.votedFor = state.me;
  persist(state, out);
  resetTimer(out);
  const length = lengthOf(state);
  const last = termAt(state, length);
  for (const peer of peersOf(state)) out.send(peer, { kind: "AskVote", term: state.term, length, last });
  addVote(state, state.me, out);
}

function onAskVote(state: State, ask: AskVote, from: NodeId, out: Effects): void {
  const last = termAt(state, lengthOf(state));
  const isBehind = ask.last < last || (ask.last === last && ask.length < lengthOf(state));
  const ok = ask.term === state.term && (state.votedFor ?? from) === from && !isBehind;
  if (ok) {
    state.votedFor = from;
    persist(state, out);
    resetTimer(out);
  }
  out.send(from, { kind: "Vote", term: state.term, ok });
}

function addVote(state: State, voter: NodeId, out: Effects): void {
  if (!state.votes.includes(voter)) state.votes.push(voter);
  if (!isMajority(state, state.votes.length)) return;
  state.role = "leader";
  state.match = {};
  state.reads = [];
  for (const peer of peersOf(state)) state.next[peer] = lengthOf(state) + 1;
  out.cancelTimer("election");
  beat(state, out);
}

function onRequest(state: State, command: StoreCommand, out: Effects): void {
  const { client, seq, operation } = command;
  if (state.role !== "leader") return out.send(client, { kind: "Redirect", seq, leader: state.leader });
  const known = state.tables.seen[client];
  if (known && known.seq >= seq) return out.send(client, { kind: "Reply", ...known });
  if (operation.kind === "get" && termAt(state, state.commit) === state.term) {
    state.reads.push({ command, afterBeat: state.beats, heard: [state.me] });
    answerReads(state, out);
  } else {
    state.log.push({ epoch: state.term, command });
    persist(state, out);
    tryCommit(state, out);
  }
  beat(state, out);
}

function answerReads(state: State, out: Effects): void {
  while (state.reads[0] && isMajority(state, state.reads[0].heard.length)) {
    const { client, seq, operation } = state.reads.shift()!.command;
    out.send(client, { kind: "Reply", seq, value: state.tables.data[operation.key] ?? null });
  }
}

function beat(state: State, out: Effects): void {
  const { term, commit, base } = state;
  state.beats += 1;
  for (const peer of peersOf(state)) {
    const needsBase = state.next[peer]! <= base.length;
    const prev = needsBase ? base.length : state.next[peer]! - 1;
    const rest = { prev, prevTerm: termAt(state, prev), entries: state.log.slice(prev - base.length) };
    out.send(peer, { kind: "Append", term, base: needsBase ? base : null, ...rest, commit, beat: state.beats });
  }
  out.setTimer("beat", [50, 50]);
}

function onAppend(state: State, append: Append, from: NodeId, out: Effects): void {
  const { base, prev, prevTerm, entries } = append;
  const ack = (ok: boolean, upTo: number): void =>
    out.send(from, { kind: "Ack", term: state.term, ok, upTo, beat: append.beat });
  state.leader = from;
  state.role = "follower";
  resetTimer(out);
  if (base && base.length > state.commit) rebase(state, base, out);
  if (prev > state.base.length && termAt(state, prev) !== prevTerm) return ack(false, state.commit);
  for (const [offset, entry] of entries.entries()) {
    const index = prev + offset - state.base.length;
    if (state.log[index] && state.log[index].epoch !== entry.epoch) state.log.length = index;
    if (index === state.log.length) state.log.push(entry);
  }
  if (entries.length > 0) persist(state, out);
  const matched = prev + entries.length;
  commitTo(state, Math.min(append.commit, matched), out);
  ack(true, matched);
}

function onAck(state: State, ack: Ack, from: NodeId, out: Effects): void {
  if (ack.ok) state.match[from] = Math.max(state.match[from] ?? 0, ack.upTo);
  state.next[from] = ack.upTo + 1;
  tryCommit(state, out);
  for (const { afterBeat, heard } of state.reads) if (ack.beat > afterBeat && !heard.includes(from)) heard.push(from);
  answerReads(state, out);
}

function tryCommit(state: State, out: Effects): void {
  for (let position = lengthOf(state); position > state.commit; position--) {
    const copies = 1 + Object.values(state.match).filter((match) => match >= position).length;
    if (isMajority(state, copies) && termAt(state, position) === state.term) commitTo(state, position, out);
  }
}

function commitTo(state: State, position: number, out: Effects): void {
  const { data, seen } = state.tables;
  for (; state.commit < position; state.commit++) {
    const { client, seq, operation } = state.log[state.commit - state.base.length]!.command;
    if (seq > (seen[client]?.seq ?? 0)) {
      if (operation.kind === "put") data[operation.key] = operation.value;
      if (operation.kind === "append") data[operation.key] = (data[operation.key] ?? "") + operation.value;
      seen[client] = { seq, value: operation.kind === "get" ? (data[operation.key] ?? null) : null };
    }
    if (state.role === "leader") out.send(client, { kind: "Reply", ...seen[client]! });
  }
  if (state.commit - state.base.length < state.config.snapshotEvery) return;
  rebase(state, { length: state.commit, term: termAt(state, state.commit), tables: state.tables }, out);
}

function rebase(state: State, base: Base, out: Effects): void {
  state.log = termAt(state, base.length) === base.term ? state.log.slice(base.length - state.base.length) : [];
  state.base = base;
  state.commit = base.length;
  state.tables = copyOf(base.tables);
  persist(state, out);
}
