/** A recording agrees with its run and changes nothing, and a change during a run leaves the past alone. */
import { expect, test } from "vitest";
import type { ServiceHandler } from "distlab";
import type { ServiceChange } from "../../../lib/load/run/operator-actions";
import { recordService, simulateService } from "../../../lib/load/simulate";
import { serviceScenarios } from "../../support/service-scenarios";
import { machineOf, sum } from "./support";

test.for(Object.entries(serviceScenarios))(
  "the recording of %s agrees with an unrecorded run",

  ([, [design, scenario]]) => {
    const { result, users, writes } = recordService(design, scenario);
    expect(result).toStrictEqual(simulateService(design, scenario));
    for (const [name, kind] of Object.entries(result.requests)) {
      const own = users.filter(({ request }) => request === name);
      const lastTries = own.map(({ tries }) => tries.at(-1)!.outcome);
      expect(kind).toMatchObject({
        users: own.length,
        inTime: own.filter(({ outcome }) => outcome === "inTime").length,
        refused: lastTries.filter((outcome) => outcome === "rejected").length,
        timedOut: lastTries.filter((outcome) => outcome === "timedOut").length,
        staleReads: own.filter(({ isStale }) => isStale).length,
        lostWrites: own.filter(({ isLost }) => isLost).length,
      });
    }
    for (const { user, primary, receivedMs, discardedMs } of writes)
      if (user?.isLost) expect([Object.keys(receivedMs), discardedMs < Infinity]).toEqual([[primary], true]);
    const spans = users.flatMap(({ tries }) => tries.flatMap((one) => [...one.spans, ...one.jobSpans]));
    // A replica's queue also holds the entry that it is about to apply, which is not a request.
    for (const { id, waiting } of result.machines.filter(({ callsFrom }) => !callsFrom.primary)) {
      const own = spans.filter(({ machine, name }) => machine === id && name !== "queue.put");
      const queuedAt = (ms: number) =>
        own.filter((span) => span.arrivedMs < ms && Math.min(span.begunMs, span.endedMs) >= ms);
      expect(
        waiting.map((_, second) => queuedAt(1000 * (second + 1)).length),
        id,
      ).toEqual(waiting);
    }
  },
);

type Run = ReturnType<typeof recordService>;
const atMs = 2000;
const play = (...changes: ServiceChange[]): Run =>
  recordService(
    { parts: { web: { size: "small", count: 2 }, db: { size: "small", replicas: 1 } } },
    {
      requests: { view: { perSecond: 50, keys: "one" }, save: { perSecond: 10, writes: true } },
      seconds: 4,
      timeoutMs: 30,
    },
    { changes },
  );
const pastOf = ({ users }: Run) =>
  users.flatMap(({ tries }) => tries.flatMap(({ spans }) => spans.filter(({ endedMs }) => endedMs < atMs)));
const lateUsers = ({ users }: Run) => users.filter(({ tries }) => tries[0]!.sentMs > atMs);
const reaches = (id: string) => (run: Run) =>
  lateUsers(run).some(({ tries }) => tries[0]!.spans.some(({ machine }) => machine === id));
const fromReplica: ServiceHandler = ({ key }, { db }) => db.read(key, { from: "replica" });

test.for<[ServiceChange, (run: Run) => boolean]>([
  [{ atMs, kind: "tries", tries: 1 }, (run) => lateUsers(run).every(({ tries }) => tries.length === 1)],
  [{ atMs, kind: "traffic", request: "view", times: 3 }, (run) => lateUsers(run).length > 250],
  [{ atMs, kind: "oneKey", key: 7 }, (run) => lateUsers(run).filter(({ key }) => key === 7).length > 50],
  [{ atMs, kind: "deploy", request: "view", handler: fromReplica }, reaches("db-2")],
  [{ atMs, kind: "limit", part: "db", maxInFlight: 1 }, ({ result }) => sum(machineOf(result, "db-1").refused) > 0],
  [{ atMs, kind: "addWeb", count: 1 }, reaches("web-3")],
  [{ atMs, kind: "takeOut", what: "web-1" }, (run) => !reaches("web-1")(run)],
  [{ atMs, kind: "takeOut", what: "db-1" }, (run) => !reaches("db-1")(run)],
])("%j takes effect, and leaves the past as it was", ([change, hasEffect]) => {
  const unchanged = play();
  const changed = play(change);
  expect([hasEffect(unchanged), hasEffect(changed)]).toEqual([false, true]);
  expect(pastOf(changed)).toEqual(pastOf(unchanged));
  for (const { state } of changed.result.machines) expect(state).toHaveLength(4);
});
