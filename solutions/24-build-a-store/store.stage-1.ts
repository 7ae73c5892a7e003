/**
 * A key-value store on one server. It remembers each client's latest command with its result, so a retry gets the same
 * answer and changes nothing. The data and this table are saved together, before the reply is sent.
 */
import type { NodeId, Out, Protocol } from "distlab";
import type { StoreCommand, StoreConfig, StoreReply, StoreRequest, StoreView } from "distlab";

/** The data, and for each client its latest command's number and result. */
type Machine = {
  data: Record<string, string>;
  clients: Record<NodeId, { seq: number; value: string | null }>;
};

type Saved = Machine;
type State = { machine: Machine };

type Message = StoreRequest | StoreReply;
/** The names of your timers. */
type Timer = string;
type Effects = Out<Message, Timer, Saved>;

export function server(_config: StoreConfig): Protocol<State, Message, Timer, Saved> {
  return {
    name: "store",
    start: (_self, saved, _out) => ({ machine: copyOf(saved ?? { data: {}, clients: {} }) }),
    onMessage(state, message, _from, out) {
      if (message.kind === "Request") onRequest(state, message.command, out);
    },
  };
}

export function view(_state: State): StoreView {
  return { leads: null, compacted: 0, committed: [] };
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
