/**
 * Chapter 20's snapshot read is strictly serializable in every run of three requests, and each broken rule is not.
 * The checker has no clocks, so true time is a service here, and the chapter's own functions run on top of it.
 */
import { readFileSync } from "node:fs";
import { canAlwaysReach, explore, linearizable, sequential, service } from "distlab";
import type { AnyProtocol, SequentialNode, Steps } from "distlab";
import { transformSync } from "esbuild";
import { beforeAll, expect, test } from "vitest";
import { readNotebook } from "../../../app/notebook/notebook";
import { evaluate } from "../../support/evaluate";

type Now = () => Steps<number>;
type Clock = (node: SequentialNode, errorMs: number) => Steps<number>;
type Job = { kind: "audit" } | { kind: "transfer"; from: string; to: string; amount: number };

/** The names that the chapter's cells declare. */
interface Section {
  pay(from: string, to: string, amount: number, now: Now, node: SequentialNode): Steps;
  audit(now: Now): Steps<number[]>;
  lockBoth(from: string, to: string, amount: number): Steps;
  decideAndFinish(from: string, to: string, timestamp: number): Steps;
  accountOf(name: string): { read(request: { timestamp: number }): Steps<number> };
  shardWith(read: unknown): AnyProtocol;
  readonly readAt: unknown;
  readonly readAtOrWait: unknown;
  readonly localClock: (node: SequentialNode) => Steps<number>;
  readonly waitingClock: Clock;
  readonly others: AnyProtocol;
}

let section: Section;
beforeAll(() => {
  const text = readFileSync(new URL("../../../notebooks/20-capstone.ipynb", import.meta.url), "utf8");
  const needed = ["two-shards", "audited-bank", "clerks", "snapshot", "snapshot-waits", "commit-wait"];
  const sources = readNotebook(JSON.parse(text)).cells.flatMap(({ id, source }) => (needed.includes(id) ? source : []));
  const { code } = transformSync(sources.join("\n").replace(/^import .*/gm, ""), { loader: "ts" });
  const names = "pay, audit, lockBoth, decideAndFinish, accountOf, shardWith, readAt, readAtOrWait, localClock";
  section = evaluate(`${code}\nreturn { ${names}, waitingClock, others };`, { show() {}, tryAudits() {} }) as Section;
});

const trueTime = service({
  state: { now: 100 },
  requests: {
    tick: (state) => (state.now += 1),
    until(state, { time }: { time: number }) {
      state.now = Math.max(state.now, time);
    },
  },
});

/** A node whose clock is wrong by `-errorMs`, 0 or `errorMs` at each reading, and whose sleep counts from that reading. */
function onTrueTime(node: SequentialNode, errorMs: number): SequentialNode {
  let lastReading = 0;
  const timed = {
    *local(use: (state: null, out: { localTime: number }) => number) {
      const error = yield* node.local((_state, out) => out.choose([...new Set([0 - errorMs, 0, errorMs])]));
      lastReading = yield* trueTime.at("time").tick();
      return use(null, { localTime: lastReading + error });
    },
    sleep: (ms: number) => trueTime.at("time").until({ time: lastReading + ms }),
  };
  return timed as unknown as SequentialNode;
}

/** The parts of the chapter's design that a search replaces. */
interface Changes {
  readonly pay?: Section["pay"];
  readonly read?: unknown;
  readonly tellersClock?: Clock;
  readonly auditorsClock?: Clock;
  /** How many times larger a clock's error is than it reports. */
  readonly worseBy?: number;
}

/** A teller or an auditor: its clock's largest error, and its jobs. */
type Clerk = readonly [errorMs: number, ...jobs: Job[]];

function* auditOf(accounts: readonly string[], now: Now): Steps<number[]> {
  if (accounts.length === 2) return yield* section.audit(now);
  const timestamp = yield* now();
  const balances: number[] = [];
  for (const name of accounts) balances.push(yield* section.accountOf(name).read({ timestamp }));
  return balances;
}

function clerkOf([errorMs, ...jobs]: Clerk, accounts: readonly string[], changes: Changes) {
  const { pay = section.pay, tellersClock, auditorsClock, worseBy = 1 } = changes;
  return sequential(function* (node) {
    const timed = onTrueTime(node, errorMs * worseBy);
    for (const job of jobs) {
      const clock = (job.kind === "audit" ? auditorsClock : tellersClock) ?? section.waitingClock;
      const now = () => clock(timed, errorMs);
      yield* node.local((_state, out) => out.invoke(job));
      if (job.kind === "transfer") yield* pay(job.from, job.to, job.amount, now, timed);
      const result = job.kind === "audit" ? yield* auditOf(accounts, now) : "done";
      yield* node.local((_state, out) => out.complete(result));
      // Anything may happen between two jobs.
      yield* node.call("others", { kind: "read" });
    }
  });
}

function search(clerks: readonly Clerk[], changes: Changes = {}) {
  const jobs = clerks.flatMap(([, ...own]) => own);
  const accounts = [...new Set(jobs.flatMap((job) => (job.kind === "audit" ? [] : [job.from, job.to])))];
  const ledger = {
    initial: accounts.map(() => 100),
    apply(balances: number[], job: Job) {
      if (job.kind === "audit") return { state: balances, result: balances };
      const changeOf = (name: string) => (name === job.to ? job.amount : name === job.from ? -job.amount : 0);
      return { state: accounts.map((name, at) => balances[at]! + changeOf(name)), result: "done" };
    },
  };
  return explore({
    protocol: {
      ...Object.fromEntries(accounts.map((name) => [name, section.shardWith(changes.read ?? section.readAtOrWait)])),
      ...Object.fromEntries(clerks.map((clerk, at) => [`clerk ${at}`, clerkOf(clerk, accounts, changes)])),
      others: section.others,
      time: trueTime,
    },
    time: "synchronous",
    limits: { states: 400_000 },
    properties: [
      linearizable(ledger),
      canAlwaysReach(
        "all jobs end",
        ({ history }) => history.filter(({ returned }) => returned !== undefined).length === jobs.length,
      ),
    ],
  });
}

const audit: Job = { kind: "audit" };
const transfer = (from: string, to: string, amount: number): Job => ({ kind: "transfer", from, to, amount });
const thirty = transfer("Ann", "Bob", 30);
const casts = {
  "two audits in a row": [
    [4, thirty],
    [4, audit, audit],
  ],
  "an auditor with an exact clock": [
    [4, thirty],
    [0, audit, audit],
  ],
  "a teller with an exact clock": [
    [0, thirty],
    [4, audit, audit],
  ],
  "two auditors": [
    [4, thirty],
    [0, audit],
    [4, audit],
  ],
  "two tellers": [
    [0, thirty],
    [4, transfer("Bob", "Ann", 7)],
    [4, audit],
  ],
  "three accounts": [
    [4, thirty],
    [0, transfer("Bob", "Cyd", 7)],
    [0, audit],
  ],
} satisfies Record<string, readonly Clerk[]>;

test.each(Object.entries(casts))("the design holds with %s", (_name, clerks) => {
  const { counterexample, holds, complete, remarks } = search(clerks);
  expect(counterexample?.property).toBeUndefined();
  expect({ holds, complete, remarks }).toEqual({ holds: true, complete: true, remarks: [] });
});

/** A clock that adds `margin` times its error to the timestamp, and pauses for `pause` times its error. */
const clockWith = (margin: number, pause: number): Clock =>
  function* (node, errorMs) {
    const timestamp = (yield* section.localClock(node)) + margin * errorMs;
    if (pause > 0) yield* node.sleep(pause * errorMs);
    return timestamp;
  };
const bothClocks = (clock: Clock): Changes => ({ tellersClock: clock, auditorsClock: clock });

function* stampFirst(from: string, to: string, amount: number, now: Now): Steps {
  const timestamp = yield* now();
  yield* section.lockBoth(from, to, amount);
  yield* section.decideAndFinish(from, to, timestamp);
}

/** Only the answer waits, for twice the larger error. Two accounts are too few to show the harm. */
function* unlockBeforePause(from: string, to: string, amount: number, now: Now, node: SequentialNode): Steps {
  yield* section.pay(from, to, amount, now, node);
  yield* node.sleep(8);
}

test.each<[string, keyof typeof casts, () => Changes]>([
  ["reads ignore locks", "two audits in a row", () => ({ read: section.readAt })],
  ["the timestamp comes before the locks", "two audits in a row", () => ({ pay: stampFirst })],
  ["the teller does not pause", "two audits in a row", () => ({ tellersClock: clockWith(1, 0) })],
  ["the auditor does not pause", "two audits in a row", () => ({ auditorsClock: clockWith(1, 0) })],
  ["the pause is half as long", "two audits in a row", () => bothClocks(clockWith(1, 1))],
  // Equal errors would shift all timestamps alike.
  ["timestamps leave out the error", "an auditor with an exact clock", () => bothClocks(clockWith(0, 2))],
  [
    "the locks go before the pause",
    "three accounts",
    () => ({ pay: unlockBeforePause, tellersClock: clockWith(1, 0) }),
  ],
  ["clocks are three times worse than they report", "two audits in a row", () => ({ worseBy: 3 })],
])("an audit is wrong if %s", (_rule, cast, changes) => {
  expect(search(casts[cast], changes()).counterexample?.property).toBe("linearizable");
});
