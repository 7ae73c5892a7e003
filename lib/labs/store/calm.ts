/** How every run ends: the faults stop, and the store has until the deadline to do what its stage asks. */
import type { Millis, NodeId, Operation } from "../../protocol";
import type { Director, Steps } from "./director";
import type { About } from "./dispute";
import type { Breach, Ledger } from "./ledger";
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

const stalled = (what: string, about: About): Breach => ({
  rule: "the store makes progress within the deadline",
  sentence: `after ${afterCalm}, ${what}`,
  about,
});

/** Describes how these servers fail to have exactly one leader, of the highest epoch; undefined if they have one. */
export function leaderGap(ledger: Ledger, connected: readonly NodeId[]): string | undefined {
  const leaders = connected.filter((server) => ledger.leads(server) !== null);
  const [leader] = leaders;
  if (leader === undefined) return `none of ${connected.join(", ")} leads`;
  if (leaders.length > 1) return `${leaders.join(" and ")} lead at the same time`;
  const epoch = ledger.leads(leader);
  return epoch === ledger.epoch
    ? undefined
    : `${leader} leads epoch ${epoch}, although epoch ${ledger.epoch} has had a leader`;
}

export function missingLeader(ledger: Ledger, connected: readonly NodeId[]): Breach | undefined {
  const gap = leaderGap(ledger, connected);
  return gap === undefined ? undefined : stalled(gap, { isElection: true, servers: connected, connected });
}

export function missingCommit(ledger: Ledger, connected: readonly NodeId[], position: number): Breach | undefined {
  const behind = connected.find((server) => ledger.topOf(server) < position);
  if (behind === undefined) return undefined;
  const top = ledger.topOf(behind);
  return stalled(`${behind} has committed only ${top} of ${ledger.top} positions`, {
    position: top + 1,
    servers: [behind],
    connected,
  });
}

/** The liveness violation for the oldest unanswered command, if there is one. */
export function missingAnswer(history: readonly Operation[], connected: readonly NodeId[]): Breach | undefined {
  const oldest = history.find(({ returned }) => returned === undefined);
  if (oldest === undefined) return undefined;
  const seq = history.filter(({ client }) => client === oldest.client).length;
  const command = { client: oldest.client, seq, operation: oldest.operation as StoreOperation };
  return stalled(`${commandText(command)} has no reply`, { command, connected });
}

function* elects(director: Director, connected: readonly NodeId[]): Steps {
  const sinceMs = director.nowMs;
  const missing = (): Breach | undefined => missingLeader(director.ledger, connected);
  if (yield* director.until(() => missing() === undefined, director.scene.deadlineMs)) return;
  director.complain({ ...missing()!, stall: { goal: "leader", sinceMs, connected } });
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

/** Waits until replies have made `isEnough` true, and reports a stall if a client waits past the deadline. */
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
    if (oldest === undefined || nowMs <= Math.max(oldest.invoked, sinceMs) + director.scene.deadlineMs) continue;
    const stall = { goal: "answers", sinceMs: Math.max(sinceMs, oldest.invoked + 1), connected } as const;
    director.complain({ ...missingAnswer(history, connected)!, stall });
  }
}

function* catchesUp(director: Director, connected: readonly NodeId[], sinceMs: Millis): Steps {
  const { ledger } = director;
  const { top } = ledger;
  const history = director.history.map((operation) => ({ ...operation }));
  const missing = (): Breach | undefined => missingCommit(ledger, connected, top);
  // The clients go on, so "within the deadline after a write" may end a little later than the deadline from now.
  if (!(yield* director.until(() => missing() === undefined, director.scene.deadlineMs + 1000))) {
    return director.complain({ ...missing()!, stall: { goal: "catching up", sinceMs, connected } });
  }
  if (ledger.explains(history) === undefined) return;
  const stall = { goal: "answers in the log", sinceMs: director.nowMs, connected } as const;
  yield* director.wait(director.scene.deadlineMs);
  const breach = ledger.explains(history);
  if (breach) director.complain({ ...breach, stall });
}
