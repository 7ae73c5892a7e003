/**
 * A key-value store whose servers elect a leader, as in Raft: a server votes once per term, so only one candidate can
 * get a majority. There is no replication yet, and every server still answers from its own data.
 */
import type { NodeId, Out, Protocol } from "distlab";
import type { StoreCommand, StoreConfig, StoreReply, StoreRequest, StoreView } from "distlab";

/** The data, and for each client its latest command's number and result. */
type Machine = {
  data: Record<string, string>;
  clients: Record<NodeId, { seq: number; value: string | null }>;
};

type Saved = Machine;
type State = {
  self: NodeId;
  peers: NodeId[];
  term: number;
  votedFor: NodeId | null;
  role: "follower" | "candidate" | "leader";
  votes: NodeId[];
  machine: Machine;
};

type RequestVote = { kind: "RequestVote"; term: number };
type Vote = { kind: "Vote"; term: number; granted: boolean };
type Heartbeat = { kind: "Heartbeat"; term: number };
type PeerMessage = RequestVote | Vote | Heartbeat;
type Message = StoreRequest | StoreReply | PeerMessage;
type Timer = "election" | "heartbeat";
type Effects = Out<Message, Timer, Saved>;

export function server({ servers }: StoreConfig): Protocol<State, Message, Timer, Saved> {
  return {
    name: "store",
    start(self, saved, out) {
      resetElectionTimer(out);
      return {
        self,
        peers: servers.filter((node) => node !== self),
        term: 0,
        votedFor: null,
        role: "follower",
        votes: [],
        machine: copyOf(saved ?? { data: {}, clients: {} }),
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
  return { leads: state.role === "leader" ? state.term : null, compacted: 0, committed: [] };
}

function onPeerMessage(state: State, message: PeerMessage, from: NodeId, out: Effects): void {
  if (message.term > state.term) enterTerm(state, message.term, out);
  if (message.kind === "RequestVote") return onRequestVote(state, message, from, out);
  // A message from an earlier term says nothing about this one. Its sender learns the term from the next leader.
  if (message.term < state.term) return;
  if (message.kind === "Vote") return onVote(state, message, from, out);
  state.role = "follower";
  resetElectionTimer(out);
}

// Clients

function onRequest(state: State, command: StoreCommand, out: Effects): void {
  execute(state.machine, command);
  out.save(state.machine);
  reply(state.machine, command, out);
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
}

function standForElection(state: State, out: Effects): void {
  state.term += 1;
  state.votedFor = state.self;
  state.role = "candidate";
  state.votes = [];
  resetElectionTimer(out);
  for (const peer of state.peers) out.send(peer, { kind: "RequestVote", term: state.term });
  leadIfElected(state, out);
}

function onRequestVote(state: State, request: RequestVote, from: NodeId, out: Effects): void {
  const isFree = state.votedFor === null || state.votedFor === from;
  const granted = request.term === state.term && isFree;
  if (granted) {
    state.votedFor = from;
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
  sendHeartbeats(state, out);
}

function sendHeartbeats(state: State, out: Effects): void {
  for (const peer of state.peers) out.send(peer, { kind: "Heartbeat", term: state.term });
  out.setTimer("heartbeat", [50, 50]);
}
