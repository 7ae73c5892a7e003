/** Judges `19-real-systems/patch-an-outage`: each setting on the day of its outage, and on other days. */
import { crash, cutLinks, grading, partition, primaryBackup, raft, raftClient, simulate } from "distlab";
import type { Acknowledgement, Data, Fault, Run } from "distlab";

/** A second of the outage is ten milliseconds of the model. */
const secondMs = 10;

function numberOf(answer: grading.Answer, name: string, least: number, most: number): number {
  const value = answer.value(name);
  grading.expectTrue(
    typeof value === "number" && value >= least && value <= most,
    `${name} is ${JSON.stringify(value)}`,
    {
      expected: `a number from ${least} to ${most}`,
    },
  );
  return value as number;
}

const writes = (name: string, at: string, count: number) =>
  Array.from({ length: count }, (_, index) => ({ kind: "write" as const, value: `${name} ${index + 1}`, at }));

/** The writes that were acknowledged, and those of them that are not in the log of the last primary. */
function lostIn(run: Run, keeper: string): { readonly told: number; readonly lost: readonly Data[] } {
  const kept = (run.states[keeper] as { log: readonly Data[] }).log;
  const told = Object.values(run.states).flatMap(
    (state) => (state as { acknowledged?: Data[] } | null)?.acknowledged ?? [],
  );
  return { told: told.length, lost: told.filter((value) => !kept.includes(value)) };
}

type Said = { kind?: string; term?: number; serial?: number; log?: readonly Data[]; operation?: { value?: Data } };

/** What happens to one write, up to the end of the run. @param time a moment of the run in words */
function followWrite(run: Run, value: Data | undefined, time = inMs): readonly string[] {
  const lines: string[] = [];
  const holders = new Set<string>();
  const held = (): string => [...holders].join(", ") || "no server";
  let request: { client: string; serial: number | undefined } | undefined;
  for (const event of run.trace.events) {
    const say = (what: string): number => lines.push(`${time(event.at)}: ${what}`);
    if (event.kind === "cut") say(`the network is cut: ${event.groups?.map((group) => group.join(", ")).join(" | ")}`);
    if (event.kind === "heal") say("the network is whole again");
    if (event.kind === "crash") say(`${event.node} is switched off`);
    if (event.kind === "timer" && event.timer.startsWith("promote"))
      say(`${event.node} becomes the primary${request === undefined ? "" : `; "${value}" is on ${held()}`}`);
    if (event.kind === "save") {
      const has = (event.saved as Said).log?.includes(value!) === true;
      if (has && !holders.has(event.node)) say(`${event.node} stores "${value}"`);
      if (!has && holders.has(event.node)) say(`${event.node} takes the new primary's log, and drops "${value}"`);
      holders[has ? "add" : "delete"](event.node);
    }
    if (event.kind !== "send") continue;
    const { kind, serial, operation } = event.message as Said;
    if (kind === "Request" && operation?.value === value) {
      request = { client: event.node, serial };
      say(`the client "${event.node}" asks ${event.to} to write "${value}"`);
    }
    if (kind === "Reply" && event.to === request?.client && serial === request.serial)
      say(`${event.node} acknowledges "${value}", which is on ${held()}`);
  }
  return grading.numberedSteps([...lines, `in the end, "${value}" is on ${held()}`]);
}

const inMs = (ms: number): string => `${Math.round(ms)} ms`;
const inSeconds = (ms: number): string => `second ${Number((ms / secondMs).toFixed(1))}`;

/** The day of the fire, as a visitor sees it. @param acceptedMs when the west first accepts a write */
function followFire(seconds: number, acceptedMs: number | undefined): readonly string[] {
  const accepted = acceptedMs === undefined ? [] : [`${inSeconds(acceptedMs)}: the west accepts the visitor's write`];
  return grading.numberedSteps([
    "second 20: the east burns down, and with it the primary",
    "second 140: two minutes have passed; the west is still a backup, and has refused all of the visitor's writes   ✗ too late",
    `second ${20 + seconds}: the east has been silent for promoteAfterSeconds = ${seconds}, and the west takes over`,
    ...accepted,
  ]);
}

/** The faults of a run of Raft, and its first elections. */
function followElections({ trace }: Run): readonly string[] {
  const lines = ["0 ms: A leads term 1"];
  const heardMs = new Map<string, number>();
  const terms = new Map<string, number>();
  let ledTerm = 1;
  for (const event of trace.events) {
    const say = (what: string): number => lines.push(`${inMs(event.at)}: ${what}`);
    if (event.kind === "cut") say(`${event.links.map(([from, to]) => `${from} cannot reach ${to}`).join(", ")}`);
    if (event.kind === "crash") say(`${event.node} crashes`);
    if (event.kind === "deliver" && (event.message as Said).kind === "AppendEntries") heardMs.set(event.node, event.at);
    if (event.kind === "timer" && event.timer === "election")
      say(
        `${event.node}'s election timer fires; ${heardMs.has(event.node) ? `its last heartbeat came at ${inMs(heardMs.get(event.node)!)}` : "no heartbeat has reached it yet"}`,
      );
    if (event.kind === "save") {
      const { currentTerm } = event.saved as { currentTerm: number };
      if (currentTerm > (terms.get(event.node) ?? 1)) say(`${event.node} moves on to term ${currentTerm}`);
      // Where time-outs are far too short, the first election is enough to show it.
      if (currentTerm > 1 && lines.length > 14) break;
      terms.set(event.node, currentTerm);
    }
    if (event.kind !== "send") continue;
    const { kind, term = 0 } = event.message as Said;
    if (kind === "AppendEntries" && term > ledTerm) {
      say(`${event.node} leads term ${(ledTerm = term)}`);
      break;
    }
  }
  return grading.numberedSteps(
    lines.length > 14 ? [...lines.slice(0, 5), `… ${lines.length - 12} more events …`, ...lines.slice(-7)] : lines,
  );
}

/** The run in which the servers reach the highest term. */
function worstOf(runs: readonly Run[]): { readonly most: number; readonly calls: readonly string[] } {
  const worst = runs.reduce((one, other) => (termOf(other) > termOf(one) ? other : one));
  return { most: termOf(worst), calls: followElections(worst) };
}

/** The west takes over once the silence has lasted so long; if it ends before that, it does not. */
function github(promoteAfterSeconds: number, silenceSeconds: number, faults: readonly Fault[]): Run {
  const takesOver = promoteAfterSeconds < silenceSeconds;
  const protocol = primaryBackup({
    replicas: ["east1", "east2", "west"],
    promotions: takesOver ? [{ node: "west", atMs: (20 + promoteAfterSeconds) * secondMs }] : [],
    clients: { office: writes("office", "east1", 20), visitor: writes("visitor", "west", 60) },
    pauseMs: [5 * secondMs, 5 * secondMs],
  });
  return simulate({ protocol, faults, network: { latencyMs: 2 }, untilMs: 400 * secondMs });
}

const five = ["n1", "n2", "n3", "n4", "n5"];
const modes: readonly Acknowledgement[] = ["asynchronous", "semi-synchronous", "synchronous", "consensus"];

/** How many writes were acknowledged and lost, and the story of one that is lost, or else of the first of all. */
type Writes = { readonly told: number; readonly lost: number; readonly calls?: readonly string[] };

/** The five servers, with a client on either side; the acknowledged writes, and those of them that are gone. */
function sentinel(mode: Acknowledgement, faults: readonly Fault[], fails: boolean): Writes {
  if (mode === "consensus") return withConsensus(faults);
  const protocol = primaryBackup({
    replicas: five,
    mode,
    promotions: fails ? [{ node: "n3", atMs: 350 }] : [],
    clients: { old: writes("old", "n1", 60), young: writes("young", "n3", 60) },
    pauseMs: [8, 12],
    timeoutMs: 60,
  });
  const run = simulate({ protocol, faults, network: { latencyMs: [1, 3] }, untilMs: 5000 });
  const { told, lost } = lostIn(run, fails ? "n3" : "n1");
  return { told, lost: lost.length, calls: followWrite(run, lost[lost.length >> 1] ?? "old 1") };
}

function withConsensus(faults: readonly Fault[]): Writes {
  const server = raft({ members: five, firstLeader: "n1", reads: "log" });
  const client = (name: string, servers: readonly string[]) =>
    raftClient({
      servers,
      operations: writes(name, "", 60).map(({ value }) => ({
        kind: "append" as const,
        key: "log",
        value: `${value};`,
      })),
      pauseMs: [8, 12],
      timeoutMs: 60,
    });
  const clients = { old: client("old", five), young: client("young", five.toReversed()) };
  const servers = Object.fromEntries(five.map((name) => [name, server]));
  const run = simulate({ protocol: { ...servers, ...clients }, faults, network: { latencyMs: [1, 3] }, untilMs: 5000 });
  const told = run.history.flatMap(({ operation, returned }) =>
    returned === undefined ? [] : [(operation as { value: string }).value],
  );
  const logs = five.map((name) =>
    String((run.states[name] as { machine: { values: { log?: string } } } | null)?.machine.values.log ?? ""),
  );
  const kept = logs.reduce((longest, log) => (log.length > longest.length ? log : longest));
  return { told: told.length, lost: told.filter((value) => !kept.includes(value)).length };
}

function cluster(
  answer: grading.Answer,
  how: { faults?: readonly Fault[]; latencyMs?: number | readonly [number, number]; seed: number },
): Run {
  const least = numberOf(answer, "electionTimeoutMs", 1, 60_000);
  const preVote = answer.value("preVote") === true;
  const server = raft({ members: 3, firstLeader: "A", preVote, electionTimeoutMs: [least, 2 * least] });
  const { faults = [], latencyMs = 5, seed } = how;
  const nodes = { A: server, B: server, C: server };
  return simulate({ protocol: nodes, faults, network: { latencyMs }, untilMs: 5000, seed });
}

const termOf = (run: Run): number =>
  Math.max(...["A", "B", "C"].map((name) => (run.states[name] as { currentTerm: number } | null)?.currentTerm ?? 0));

const tenSeeds = Array.from({ length: 10 }, (_, index) => index + 1);
/** Unlucky latencies are rare. */
const fortySeeds = Array.from({ length: 40 }, (_, index) => index + 1);

/** The other side of the cut elects its own primary. */
const cutInTwo = partition(
  [
    ["n1", "n2", "old"],
    ["n3", "n4", "n5", "young"],
  ],
  { atMs: 150, healAtMs: 900 },
);

function modeOf(answer: grading.Answer): Acknowledgement {
  const mode = answer.value("acknowledgement") as Acknowledgement;
  const expected = modes.join(", ");
  grading.expectTrue(
    modes.includes(mode),
    `acknowledgement is ${JSON.stringify(mode)}; it must be one of: ${expected}`,
    {
      expected,
    },
  );
  return mode;
}

export default grading.exercise({
  kind: "measure",
  exports: ["promoteAfterSeconds", "acknowledgement", "preVote", "electionTimeoutMs"],
  hints: [
    {
      text: "For the first setting, the task names two times. Choose a value between them.",
      checks: ["43 seconds", "two minutes"],
    },
    {
      text: "An acknowledged write is safe if at least one of the servers that elect the next primary has acknowledged it. Writes must also succeed when a server is down.",
      checks: ["are cut off", "switched off"],
    },
    {
      text: "An election timeout must be longer than the heartbeat interval plus the delay of a slow message. But silence, an election and perhaps a second election must fit into one second.",
      checks: ["within a second", "network is slow"],
    },
    {
      text: "A server that hears no leader raises its term, and the leader must then step down. Which setting makes it ask the others first?",
      checks: ["cannot reach each other"],
    },
  ],
  difference:
    "The reference solution waits 75 seconds, uses consensus and pre-votes, and draws election timeouts between 200 and 400 ms.",
  checks: [
    grading.example({
      name: "a cut of 43 seconds loses no acknowledged write",
      points: 3,
      hint: "Follow this write. Which servers have it when the primary changes? (The setting is in seconds.)",
      run(answer) {
        const seconds = numberOf(answer, "promoteAfterSeconds", 0, 3600);
        const sides = [
          ["east1", "east2", "office"],
          ["west", "visitor"],
        ];
        const cut = partition(sides, { atMs: 20 * secondMs, healAtMs: 63 * secondMs });
        const run = github(seconds, 43, [cut]);
        const { told, lost } = lostIn(run, seconds < 43 ? "west" : "east1");
        grading.expectTrue(
          lost.length === 0,
          `of ${told} acknowledged writes, the store has lost ${lost.length}, the first of them "${lost[0]}"`,
          { calls: followWrite(run, lost[0], inSeconds) },
        );
      },
    }),
    grading.example({
      name: "less than two minutes after the east has burnt down, the west accepts writes",
      points: 2,
      hint: "The east never comes back here. How long do visitors wait with your setting? It is in seconds.",
      run(answer) {
        const seconds = numberOf(answer, "promoteAfterSeconds", 0, 3600);
        const fire = ["east1", "east2", "office"].map((node) => crash(node, { atMs: 20 * secondMs }));
        const { history } = github(seconds, Infinity, fire);
        const first = history.find(
          ({ client, returned, result }) =>
            client === "visitor" && returned !== undefined && (result as { kind?: string } | null)?.kind !== "refused",
        );
        const after =
          first === undefined
            ? "no write succeeds"
            : `the first write succeeds ${Math.round(first.returned! / secondMs - 20)} seconds after it`;
        // The client needs a few seconds to ask again.
        const isInTime = seconds < 120 && first !== undefined;
        grading.expectTrue(
          isInTime,
          `the west takes over ${grading.counted(seconds, "second")} after the fire; ${after}`,
          { expected: "less than 120 seconds", calls: followFire(seconds, first?.returned) },
        );
      },
    }),
    grading.example({
      name: "no acknowledged write is lost when the primary and one other server are cut off",
      points: 3,
      hint: "Follow this write. Which servers have the write when it is acknowledged, and which servers elect the next primary?",
      run(answer) {
        const { told, lost, ...story } = sentinel(modeOf(answer), [cutInTwo], true);
        grading.expectTrue(lost === 0, `of ${told} acknowledged writes, the store has lost ${lost}`, story);
      },
    }),
    grading.example({
      name: "writes go on when one server is switched off",
      points: 2,
      hint: "Whose acknowledgements does a write wait for with your setting?",
      run(answer) {
        const mode = modeOf(answer);
        const isSafe = sentinel(mode, [cutInTwo], true).lost === 0;
        grading.expectTrue(isSafe, "these points count only if no acknowledged write is lost in the other outage");
        const { told, calls = [] } = sentinel(mode, [crash("n5", { atMs: 5 })], false);
        grading.expectTrue(told >= 50, `with n5 switched off, only ${told} writes are acknowledged`, {
          calls,
          note: "This write is never acknowledged:",
        });
      },
    }),
    grading.example({
      name: "the leader stays when two of the three servers cannot reach each other",
      points: 2,
      hint: "C does not hear the leader A, and B hears both. What does C do about the silence, and what does that do to A?",
      run(answer) {
        const faults = [cutLinks(["A"], ["C"], { atMs: 1000 }), cutLinks(["C"], ["A"], { atMs: 1000 })];
        const { most, calls } = worstOf(tenSeeds.map((seed) => cluster(answer, { faults, seed })));
        grading.expectTrue(most <= 1, `A leads term 1, but in the worst of ten runs the servers reach term ${most}`, {
          calls,
        });
      },
    }),
    grading.example({
      name: "a leader that crashes is replaced within a second",
      points: 2,
      hint: "The others notice the silence after up to twice `electionTimeoutMs`. Two of them may then become candidates at the same time, and need a second election. How long can that take?",
      run(answer) {
        const faults = [crash("A", { atMs: 1000 })];
        for (const seed of tenSeeds) {
          const run = cluster(answer, { faults, seed });
          const next = run.trace.events.find((event) => {
            if (event.kind !== "send" || event.at <= 1000 || event.node === "A") return false;
            const { kind, term = 0 } = event.message as { kind?: string; term?: number };
            return kind === "AppendEntries" && term > 1;
          });
          const when = next
            ? `there is a new leader only after ${Math.round(next.at - 1000)} ms`
            : "there is never a new leader";
          grading.expectTrue(next !== undefined && next.at <= 2000, `in run ${seed} of ten, ${when}`, {
            calls: followElections(run),
          });
        }
      },
    }),
    grading.example({
      name: "the leader stays when the network is slow",
      points: 2,
      hint: "Heartbeats are sent at intervals of half `electionTimeoutMs`, and take between 5 and 80 ms here. How long can a follower go without one?",
      run(answer) {
        const { most, calls } = worstOf(fortySeeds.map((seed) => cluster(answer, { latencyMs: [5, 80], seed })));
        grading.expectTrue(
          most <= 1,
          `nothing is broken, but in the worst of forty runs the servers reach term ${most}`,
          { calls },
        );
      },
    }),
  ],
});
