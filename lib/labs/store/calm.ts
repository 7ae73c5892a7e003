/** How every run ends: the faults stop, and the store has until the deadline to do what its stage asks. */
import type { Millis, NodeId, Operation } from "../../protocol";
import type { Director, Steps } from "./director";
import type { Ledger } from "./ledger";
import { commandText } from "./system";
import type { StoreOperation } from "./types";

export const deadlineMs = 5000;
const afterCalm = `${deadlineMs / 1000} s with a healthy network`;

/** Ends all faults, except that the servers in `away` stay cut off or down. */
export function* calm(director: Director, away: readonly NodeId[] = []): Steps {
  const { run, servers, clients, scene } = director;
  const near = director.others(...away);
  director.connect(near, away);
  director.heal(clients, servers);
  director.heal(servers, clients);
  director.release(run.nodes, run.nodes);
  if (scene.restarts) director.restart(...near);
  yield* director.wait(2);
  const connected = near.filter((server) => run.isUp(server));
  director.connect(connected, away);
  if (clients.length === 0) return yield* elects(director, connected);
  const sinceMs = director.nowMs;
  yield* answers(director, connected, sinceMs);
  if (servers.length > 1) yield* catchesUp(director, connected, sinceMs);
}

/** True, or what is missing. */
export function hasOneLeader(ledger: Ledger, connected: readonly NodeId[]): true | string {
  const leaders = connected.filter((server) => ledger.leads(server) !== null);
  const [leader] = leaders;
  if (leader === undefined) return `none of ${connected.join(", ")} leads`;
  if (leaders.length > 1) return `${leaders.join(" and ")} lead at the same time`;
  const epoch = ledger.leads(leader);
  return epoch === ledger.epoch || `${leader} leads epoch ${epoch}, although epoch ${ledger.epoch} has had a leader`;
}

/** True, or what is missing. */
export function haveCommitted(ledger: Ledger, connected: readonly NodeId[], position: number): true | string {
  const behind = connected.find((server) => ledger.topOf(server) < position);
  return behind === undefined || `${behind} has committed only ${ledger.topOf(behind)} of ${ledger.top} positions`;
}

function* elects(director: Director, connected: readonly NodeId[]): Steps {
  const sinceMs = director.nowMs;
  const missing = (): true | string => hasOneLeader(director.ledger, connected);
  if (yield* director.until(() => missing() === true, deadlineMs)) return;
  const sentence = `after ${afterCalm}, ${missing()}`;
  director.complain({ kind: "stall", goal: "leader", sentence, sinceMs, connected });
}

/** Goes on until the open commands are answered, and after them a write and a read of x. */
function* answers(director: Director, connected: readonly NodeId[], sinceMs: Millis): Steps {
  const old = director.history.length;
  const isOpen = ({ returned }: Operation): boolean => returned === undefined;
  const hasReturned = (operation: Operation, wanted: (operation: StoreOperation) => boolean): boolean =>
    !isOpen(operation) && wanted(operation.operation as StoreOperation);
  yield* serving(director, connected, sinceMs, () => !director.history.slice(0, old).some(isOpen));
  const recent = director.history.length;
  yield* serving(director, connected, sinceMs, () => {
    const later = director.history.slice(recent);
    const hasWrite = later.some((each) => hasReturned(each, ({ kind }) => kind !== "get"));
    const hasRead = later.some((each) => hasReturned(each, ({ kind, key }) => kind === "get" && key === "x"));
    return (hasWrite && hasRead) || later.length > 100;
  });
}

/** Waits for something that only answers can bring about, and complains if a client waits too long. */
export function* serving(
  director: Director,
  connected: readonly NodeId[],
  sinceMs: Millis,
  isEnough: () => boolean,
): Steps {
  while (!isEnough()) {
    yield* director.wait(40);
    const { history, nowMs } = director;
    const oldest = history.find(({ returned }) => returned === undefined);
    if (oldest === undefined || nowMs <= Math.max(oldest.invoked, sinceMs) + deadlineMs) continue;
    const { client, operation } = oldest;
    const seq = history.filter((each) => each.client === client).length;
    const sentence = `after ${afterCalm}, ${commandText({ client, seq, operation: operation as StoreOperation })} has no reply`;
    director.complain({
      kind: "stall",
      goal: "answers",
      sentence,
      sinceMs: Math.max(sinceMs, oldest.invoked + 1),
      connected,
    });
  }
}

function* catchesUp(director: Director, connected: readonly NodeId[], sinceMs: Millis): Steps {
  const { ledger } = director;
  const { top } = ledger;
  const history = director.history.map((operation) => ({ ...operation }));
  const missing = (): true | string => haveCommitted(ledger, connected, top);
  // The clients go on, so "within the deadline after a write" may end a little later than the deadline from now.
  const withinMs = deadlineMs + 1000;
  if (!(yield* director.until(() => missing() === true, withinMs))) {
    const sentence = `after ${afterCalm}, ${missing()}`;
    return director.complain({ kind: "stall", goal: "catching up", sentence, sinceMs, connected });
  }
  if (ledger.explains(history) === undefined) return;
  yield* director.wait(deadlineMs);
  const breach = ledger.explains(history);
  if (breach) director.complain({ kind: "rule", ...breach });
}
