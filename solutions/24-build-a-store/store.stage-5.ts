/**
 * A key-value store on Raft, with snapshots. A snapshot holds the data and the clients' table, and replaces the start of
 * the log. A follower that needs entries from that part gets the snapshot instead.
 */
import type { NodeId, Out, Protocol } from "distlab";
import type { StoreCommand, StoreConfig, StoreReply, StoreRequest, StoreView } from "distlab";

/** A follower that is far behind gets its entries in several small messages. */
const entriesPerMessage = 4;

/** The data, and for each client its latest command's number and result. */
type Machine = {
  data: Record<string, string>;
  clients: Record<NodeId, { seq: number; value: string | null }>;
};
type Entry = { term: number; command: StoreCommand | null };
/** The machine as it was after the entry at `index`, whose term was `term`. */
type Snapshot = { index: number; term: number; machine: Machine };
/** What the leader knows of a follower: the next index to send, and the last one known to match. */
type Progress = { next: number; match: number };

type Saved = { term: number; votedFor: NodeId | null; snapshot: Snapshot; log: Entry[] };
type State = Saved & {
  self: NodeId;
  peers: NodeId[];
  snapshotEvery: number;
  role: "follower" | "candidate" | "leader";
  leader: NodeId | null;
  votes: NodeId[];
  /** Entries up to this index are committed, and applied to the machine. */
  commit: number;
  machine: Machine;
  progress: Record<NodeId, Progress>;
};

type RequestVote = { kind: "RequestVote"; term: number; lastIndex: number; lastTerm: number };
type Vote = { kind: "Vote"; term: number; granted: boolean };
type Append = { kind: "Append"; term: number; prevIndex: number; prevTerm: number; entries: Entry[]; commit: number };
type Install = { kind: "Install"; term: number; snapshot: Snapshot };
/** If `ok`, the follower's log matches up to `index`. If not, the leader should try again after `index`. */
type Appended = { kind: "Appended"; term: number; ok: boolean; index: number };
type PeerMessage = RequestVote | Vote | Append | Install | Appended;
type Message = StoreRequest | StoreReply | PeerMessage;
type Timer = "election" | "heartbeat";
type Effects = Out<Message, Timer, Saved>;

export function server({ servers, snapshotEvery }: StoreConfig): Protocol<State, Message, Timer, Saved> {
  return {
    name: "store",
    start(self, saved, out) {
      const snapshot = saved?.snapshot ?? { index: 0, term: 0, machine: { data: {}, clients: {} } };
      resetElectionTimer(out);
      return {
        self,
        peers: servers.filter((node) => node !== self),
        snapshotEvery,
        term: saved?.term ?? 0,
        votedFor: saved?.votedFor ?? null,
        snapshot,
        log: [...(saved?.log ?? [])],
        role: "follower",
        leader: null,
        votes: [],
        commit: snapshot.index,
        machine: copyOf(snapshot.machine),
        progress: {},
      };
    },
    onTimer(state, timer, out) {
      if (timer === "election") standForElection(state, out);
      else sendHeartbeats(state, out);
    },
    onMessage(state, message, from, out) {
      if (message.kind === "Request") onRequest(state, message.command, out);
      else if ("term" in message) onPeerMessage(state, message, from, out);
    },
  };
}

export function view(state: State): StoreView {
  return {
    leads: state.role === "leader" ? state.term : null,
    compacted: state.snapshot.index,
    committed: state.log.slice(0, state.commit - state.snapshot.index).map((entry) => entry.command),
    uncommitted: state.log
      .slice(state.commit - state.snapshot.index)
      .map(({ term, command }) => ({ epoch: term, command })),
  };
}

function onPeerMessage(state: State, message: PeerMessage, from: NodeId, out: Effects): void {
  if (message.term > state.term) enterTerm(state, message.term, out);
  if (message.kind === "RequestVote") return onRequestVote(state, message, from, out);
  // A message from an earlier term says nothing about this one. Its sender learns the term from the next leader.
  if (message.term < state.term) return;
  if (message.kind === "Vote") return onVote(state, message, from, out);
  if (message.kind === "Appended") return onAppended(state, message, from, out);
  state.role = "follower";
  state.leader = from;
  resetElectionTimer(out);
  if (message.kind === "Append") onAppend(state, message, from, out);
  else onInstall(state, message, from, out);
}

// Clients

function onRequest(state: State, command: StoreCommand, out: Effects): void {
  if (state.role !== "leader") {
    return out.send(command.client, { kind: "Redirect", seq: command.seq, leader: state.leader });
  }
  propose(state, command, out);
}

/** Applies a command, unless it is a retry, or older than its client's latest. */
function execute({ data, clients }: Machine, { client, seq, operation }: StoreCommand): void {
  if (seq <= (clients[client]?.seq ?? 0)) return;
  if (operation.kind === "put") data[operation.key] = operation.value;
  if (operation.kind === "append") data[operation.key] = (data[operation.key] ?? "") + operation.value;
  clients[client] = { seq, value: operation.kind === "get" ? (data[operation.key] ?? null) : null };
}

function reply({ clients }: Machine, { client, seq }: StoreCommand, out: Effects): void {
  const latest = clients[client];
  if (latest?.seq === seq) out.send(client, { kind: "Reply", seq, value: latest.value });
}

function copyOf({ data, clients }: Machine): Machine {
  return { data: { ...data }, clients: { ...clients } };
}

// Elections

function resetElectionTimer(out: Effects): void {
  out.setTimer("election", [150, 300]);
}

/** Whether this server and the peers that agree are a majority. */
function hasMajority({ peers }: State, agrees: (peer: NodeId) => boolean): boolean {
  return 1 + peers.filter(agrees).length > (1 + peers.length) / 2;
}

function enterTerm(state: State, term: number, out: Effects): void {
  if (state.role === "leader") {
    out.cancelTimer("heartbeat");
    resetElectionTimer(out);
  }
  state.term = term;
  state.votedFor = null;
  state.role = "follower";
  state.leader = null;
  save(state, out);
}

function standForElection(state: State, out: Effects): void {
  state.term += 1;
  state.votedFor = state.self;
  state.role = "candidate";
  state.leader = null;
  state.votes = [];
  save(state, out);
  resetElectionTimer(out);
  const last = lastIndex(state);
  for (const peer of state.peers) {
    out.send(peer, { kind: "RequestVote", term: state.term, lastIndex: last, lastTerm: termAt(state, last) });
  }
  leadIfElected(state, out);
}

function onRequestVote(state: State, request: RequestVote, from: NodeId, out: Effects): void {
  const last = lastIndex(state);
  const lastTerm = termAt(state, last);
  const isUpToDate = request.lastTerm > lastTerm || (request.lastTerm === lastTerm && request.lastIndex >= last);
  const isFree = state.votedFor === null || state.votedFor === from;
  const granted = request.term === state.term && isFree && isUpToDate;
  if (granted) {
    state.votedFor = from;
    save(state, out);
    resetElectionTimer(out);
  }
  out.send(from, { kind: "Vote", term: state.term, granted });
}

function onVote(state: State, vote: Vote, from: NodeId, out: Effects): void {
  if (state.role !== "candidate" || !vote.granted) return;
  state.votes.push(from);
  leadIfElected(state, out);
}

function leadIfElected(state: State, out: Effects): void {
  if (!hasMajority(state, (peer) => state.votes.includes(peer))) return;
  state.role = "leader";
  out.cancelTimer("election");
  for (const peer of state.peers) state.progress[peer] = { next: lastIndex(state) + 1, match: 0 };
  // Entries of earlier terms are committed only together with one of this term, so begin with a no-op.
  propose(state, null, out);
}

// Replication: the leader

function propose(state: State, command: StoreCommand | null, out: Effects): void {
  state.log.push({ term: state.term, command });
  save(state, out);
  sendHeartbeats(state, out);
  advanceCommit(state, out);
}

function sendHeartbeats(state: State, out: Effects): void {
  for (const peer of state.peers) sendEntries(state, peer, out);
  out.setTimer("heartbeat", [50, 50]);
}

function sendEntries(state: State, peer: NodeId, out: Effects): void {
  const { term, commit, snapshot } = state;
  const prevIndex = state.progress[peer]!.next - 1;
  if (prevIndex < snapshot.index) return out.send(peer, { kind: "Install", term, snapshot });
  const offset = prevIndex - snapshot.index;
  const entries = state.log.slice(offset, offset + entriesPerMessage);
  out.send(peer, { kind: "Append", term, prevIndex, prevTerm: termAt(state, prevIndex), entries, commit });
}

function onAppended(state: State, answer: Appended, from: NodeId, out: Effects): void {
  if (state.role !== "leader") return;
  const progress = state.progress[from]!;
  const before = progress.next;
  // Answers can arrive late or twice, so what is known to match never shrinks.
  if (answer.ok) progress.match = Math.max(progress.match, answer.index);
  progress.next = Math.max(progress.match, Math.min(answer.index, before - 1)) + 1;
  advanceCommit(state, out);
  const isFarBehind = lastIndex(state) - progress.match > entriesPerMessage;
  if (progress.next !== before && (!answer.ok || isFarBehind)) sendEntries(state, from, out);
}

function advanceCommit(state: State, out: Effects): void {
  for (let index = lastIndex(state); index > state.commit; index--) {
    // An entry of an earlier term can still be overwritten, even when a majority has it (the paper's figure 8).
    if (termAt(state, index) !== state.term) return;
    if (hasMajority(state, (peer) => state.progress[peer]!.match >= index)) return commitUpTo(state, index, out);
  }
}

// Replication: the follower

function onAppend(state: State, append: Append, from: NodeId, out: Effects): void {
  const { prevIndex, prevTerm, entries } = append;
  const answer = (ok: boolean, index: number): void =>
    out.send(from, { kind: "Appended", term: state.term, ok, index });
  if (prevIndex > lastIndex(state)) return answer(false, lastIndex(state));
  // Committed entries are the same in every log, so the leader can always go back to the last of them.
  if (prevIndex > state.commit && termAt(state, prevIndex) !== prevTerm) return answer(false, state.commit);
  for (const [offset, entry] of entries.entries()) {
    const index = prevIndex + 1 + offset;
    // Only a conflict cuts the log: this message may be older than the entries that follow.
    if (index <= state.commit || termAt(state, index) === entry.term) continue;
    state.log = [...state.log.slice(0, index - 1 - state.snapshot.index), entry];
  }
  if (entries.length > 0) save(state, out);
  const matched = prevIndex + entries.length;
  answer(true, matched);
  commitUpTo(state, Math.min(append.commit, matched), out);
}

function onInstall(state: State, { snapshot }: Install, from: NodeId, out: Effects): void {
  if (snapshot.index > state.commit) {
    state.machine = copyOf(snapshot.machine);
    state.commit = snapshot.index;
    compact(state, snapshot, out);
  }
  out.send(from, { kind: "Appended", term: state.term, ok: true, index: snapshot.index });
}

// The log

function lastIndex(state: State): number {
  return state.snapshot.index + state.log.length;
}

function entryAt(state: State, index: number): Entry | undefined {
  return state.log[index - 1 - state.snapshot.index];
}

/** 0 where there is no entry. */
function termAt(state: State, index: number): number {
  return index === state.snapshot.index ? state.snapshot.term : (entryAt(state, index)?.term ?? 0);
}

function commitUpTo(state: State, index: number, out: Effects): void {
  while (state.commit < index) {
    state.commit += 1;
    const { command } = entryAt(state, state.commit)!;
    if (command === null) continue;
    execute(state.machine, command);
    if (state.role === "leader") reply(state.machine, command, out);
  }
  if (state.commit - state.snapshot.index < state.snapshotEvery) return;
  compact(state, { index: state.commit, term: termAt(state, state.commit), machine: copyOf(state.machine) }, out);
}

/** Replaces the start of the log by the snapshot. Later entries stay if they continue it: they may be acknowledged. */
function compact(state: State, snapshot: Snapshot, out: Effects): void {
  const continues = termAt(state, snapshot.index) === snapshot.term;
  state.log = continues ? state.log.slice(snapshot.index - state.snapshot.index) : [];
  state.snapshot = snapshot;
  save(state, out);
}

function save({ term, votedFor, snapshot, log }: State, out: Effects): void {
  out.save({ term, votedFor, snapshot, log });
}
