/**
 * Judges a program to repair. An exercise gives its services, its clients' requests, its rules and the incident of its
 * complaint; this file adds the clients, the faults and the two stages. Rules see only the services and the clients.
 */
import { crash, createRandom, cutLinks, grading, linkFault, notYet, pause, sequential, service } from "distlab";
import type { Data, LabDraw, LabProblem, LabScene, LabTrial, LiveRun, Random } from "distlab";
import type { SequentialNode, Steps, World } from "distlab";

type Nodes = NonNullable<LabScene["services"]>;
type Request = { readonly kind: string; readonly [field: string]: Data };
type Handler<State> = (state: State, request: never, from: string) => unknown;

/** One client, which makes its requests one after another. `to` is the server that it asks first, or a service. */
type Visit<Asked = Request> = {
  readonly atMs: number;
  readonly to: string;
  readonly requests: readonly Asked[];
};

/** A client's request. `result` and `returned` are missing until it is answered. */
type Call<Asked> = {
  readonly operation: Asked;
  readonly result?: Data;
  readonly invoked: number;
  readonly returned?: number;
};

/** What a rule may look at. */
export interface Seen<Asked> {
  readonly calls: readonly Call<Asked>[];
  readonly answered: readonly Call<Asked>[];
  stateOf<State>(node: string): State;
  /** Whether this is the run without faults, in which one client makes all requests. */
  readonly isQuiet: boolean;
}

/** Makes a service. Given a kind of request, it lets `passes` of them through, and holds the rest until `resume`. */
type Store = (slowKind?: string, passes?: number) => Nodes[string];

interface Repair<Asked extends Request> {
  /** The property, as the name of stage 2's check. */
  readonly claim: string;
  readonly hints: readonly [string, string, string];
  readonly difference: string;
  /** Default: A and B. */
  readonly servers?: readonly string[];
  /** The service that the clients call, if they do not call the servers. */
  readonly entrance?: string;
  /** `random` is missing in the incident. */
  readonly services: (random?: Random) => { readonly [name: string]: Store };
  /** The requests of some clients that come at about the same time. Waves are numbered from 1. */
  readonly wave: (number: number, random: Random) => readonly (readonly Asked[])[];
  /** The requests of a client that comes when all else is over. */
  readonly audit?: (waves: number) => readonly Asked[];
  /** The requests of the run without faults. Default: those of three waves. */
  readonly quiet?: readonly Asked[];
  readonly incident: { readonly visits: readonly Visit<Asked>[] } & Outage;
  /** Each entry names services, and a kind of request that they put off for hours, except the first `passes`. */
  readonly slow: readonly (readonly [services: readonly string[], kind: string, passes?: number])[];
  /** A lasting failure, which begins at `atMs`. */
  readonly outage?: (atMs: number, random: Random) => Outage;
  /** What a reply must be, if `result` is not that. */
  readonly expectedReply?: (request: Asked, result: Data) => string | undefined;
  readonly safety: (seen: Seen<Asked>) => LabProblem | undefined;
  /** What must hold in the end, besides that every request is answered. */
  readonly goal?: (seen: Seen<Asked>) => LabProblem | undefined;
}

interface Outage {
  readonly faults?: (run: LiveRun) => void;
  /** What the operator does. Shrinking keeps it, since a right answer may wait for it. */
  readonly operator?: readonly Visit[];
}

/** Refuses a malformed request; the learner reads the text. */
export function need(holds: boolean, text: string): void {
  if (!holds) throw new Error(text);
}

export function store<State extends { [field: string]: Data }>(
  state: State,
  requests: { readonly [kind: string]: Handler<State> },
): Store {
  return (slowKind, passes = 0) => {
    const options = { once: true, durable: false };
    if (slowKind === undefined) return service({ ...options, state, requests } as never);
    // `passes` is null once the service has resumed.
    type Slow = State & { passes: number | null };
    const putOff: Handler<Slow> = (own, request, from) => {
      if (own.passes === 0) return notYet;
      if (own.passes !== null) own.passes -= 1;
      return requests[slowKind]!(own, request, from);
    };
    const resume: Handler<Slow> = (own) => void (own.passes = null);
    const slowRequests = { ...requests, [slowKind]: putOff, resume };
    return service({ ...options, state: { ...state, passes }, requests: slowRequests } as never);
  };
}

export type Table = { rows: { [key: string]: Data } };

export function rowOf({ rows }: Table, key: string): Data {
  need(typeof key === "string", "key must be a string");
  return Object.hasOwn(rows, key) ? rows[key]! : null;
}

type Row = { key: string; value?: Data };

/** A database of keys and values. */
export const table = store<Table>(
  { rows: {} },
  {
    get: (state, { key }: Row) => rowOf(state, key),
    set(state, { key, value = null }: Row) {
      rowOf(state, key);
      state.rows[key] = value;
    },
    putIfAbsent: (state, { key, value = null }: Row) => (state.rows[key] = rowOf(state, key) ?? value),
  },
);

/** Makes a service unreachable for ever. Its state stays readable for the rules. */
export function failForGood(run: LiveRun, node: string, atMs: number): void {
  const others = run.nodes.filter((other) => other !== node);
  run.inject(cutLinks(others, [node], { atMs }));
  run.inject(cutLinks([node], others, { atMs }));
}

/** Whether the first call was answered before the second began. */
export const precedes = ({ returned = Infinity }: Call<unknown>, { invoked }: Call<unknown>): boolean =>
  returned < invoked;

const serversOf = ({ servers = ["A", "B"] }: Pick<Repair<Request>, "servers">): readonly string[] => servers;

/** After this time without a reply, a client also asks the other server. It takes the first reply. */
const patienceMs = 1200;

function client(
  { atMs, to, requests }: Visit,
  servers: readonly string[],
  expectedReply?: (request: never, result: Data) => string | undefined,
): Nodes[string] {
  const others = servers.includes(to) ? servers.filter((server) => server !== to) : [];
  function* askLater(node: SequentialNode, server: string, request: Request): Steps<Data> {
    yield* node.sleep(patienceMs);
    return yield* node.call(server, request);
  }
  return sequential({
    *main(node) {
      yield* node.sleep(atMs);
      for (const request of requests) {
        yield* node.local((_state, out) => out.invoke(request));
        const attempts = [node.call(to, request), ...others.map((server) => askLater(node, server, request))];
        const [result = null] = yield* node.first(1, attempts);
        const expected = expectedReply?.(request as never, result);
        need(expected === undefined, `the reply to ${request.kind} must be ${expected}`);
        yield* node.local((_state, out) => out.complete(result));
      }
    },
  });
}

interface Plan<Asked> extends Outage {
  readonly visits: readonly Visit<Asked>[];
  readonly services: ReturnType<Repair<Request>["services"]>;
  readonly calmAtMs: number;
  readonly slow?: Repair<Request>["slow"][number];
  readonly isQuiet?: boolean;
}

function sceneOf<Asked extends Request>(repair: Repair<Asked>, plan: Plan<Asked>): LabScene {
  const { visits, operator = [], faults, calmAtMs, slow, isQuiet = false } = plan;
  const servers = serversOf(repair);
  const requestCount = [...visits, ...operator].reduce((sum, { requests }) => sum + requests.length, 0);
  const seenIn = (world: World): Seen<Asked> => {
    const calls = world.history as readonly Call<Data>[] as readonly Call<Asked>[];
    const answered = calls.filter(({ returned }) => returned !== undefined);
    return { calls, answered, isQuiet, stateOf: <State>(node: string) => world.state(node) as State };
  };
  return {
    config: { servers },
    services: Object.fromEntries(
      Object.entries(plan.services).map(([name, make]) => [
        name,
        make(slow?.[0].includes(name) ? slow[1] : undefined, slow?.[2]),
      ]),
    ),
    clients: Object.fromEntries([
      ...visits.map((visit, index) => [`client${index + 1}`, client(visit, servers, repair.expectedReply)]),
      ...operator.map((visit, index) => [`operator${index + 1}`, client(visit, servers)]),
    ]),
    ...(faults && { faults }),
    calmAtMs,
    minMs: calmAtMs,
    deadlineMs: 30_000,
    afterGoalMs: 2000,
    safety: (world) => repair.safety(seenIn(world)),
    liveness(world) {
      const seen = seenIn(world);
      if (seen.answered.length === requestCount) return repair.goal?.(seen);
      const open = seen.calls.find(({ returned }) => returned === undefined)?.operation;
      const sentence = `${open === undefined ? "a request" : grading.codeText(open)} is not answered`;
      return { rule: "every request is answered", sentence, ...(open && { about: open.kind }) };
    },
  };
}

/** Draws the clients of the waves that begin at these times, numbered from `first`. */
function wavesAt<Asked extends Request>(
  repair: Repair<Asked>,
  random: Random,
  timesMs: readonly number[],
  first = 1,
): readonly Visit<Asked>[] {
  return timesMs.flatMap((atMs, index) =>
    repair.wave(first + index, random).map((requests) => ({
      atMs: atMs + random.index(60),
      to: repair.entrance ?? random.pick(serversOf(repair)),
      requests,
    })),
  );
}

function auditAt<Asked extends Request>(repair: Repair<Asked>, atMs: number, waves: number): readonly Visit<Asked>[] {
  const requests = repair.audit?.(waves);
  return requests === undefined ? [] : serversOf(repair).map((to) => ({ atMs, to, requests }));
}

const storm = { untilMs: 2500, delaysMs: [60, 200, 600, 2500], calmAtMs: 5100 };

/** Disturbs the nodes that are about to act: their next messages are late, lost or doubled, or they pause or crash. */
function injectStorm(run: LiveRun, servers: readonly string[]): void {
  const random = createRandom(run.seed, "storm");
  const [rate, crashRate] = [random.pick([0.1, 0.25]), random.pick([0, 0.04, 0.1])];
  if (random.chance(0.3)) run.inject(linkFault(servers, run.nodes, { atMs: 0, untilMs: storm.untilMs, loss: 0.2 }));
  run.afterStep(({ effects }) => {
    for (const effect of effects) {
      if (effect.kind !== "send" || run.nowMs > storm.untilMs || !random.chance(rate)) continue;
      const others = run.nodes.filter((node) => node !== effect.to);
      const [atMs, delayMs] = [run.soonMs, random.pick(storm.delaysMs)];
      const trouble = random.pick([{}, {}, { loss: 0.6 }, { duplication: 1 }]);
      if (random.chance(0.1) && servers.includes(effect.to))
        run.inject(pause(effect.to, { atMs, untilMs: atMs + delayMs }));
      else run.inject(linkFault(effect.to, others, { atMs, untilMs: atMs + 16, latencyMs: [1, delayMs], ...trouble }));
    }
  });
  run.beforeEffect(({ node }) =>
    servers.includes(node) && run.nowMs > 0 && run.nowMs < storm.untilMs && random.chance(crashRate / 3)
      ? { restartAfterMs: random.pick([5, 50, 400]) }
      : undefined,
  );
}

/** Eight hours for which all nodes pause, so that every timeout expires at little cost. */
const nightAfter = (startMs: number) => ({ atMs: startMs + 900, untilMs: 28_800_000, calmAtMs: 28_801_700 });
type Night = ReturnType<typeof nightAfter>;

/** Between two pauses the nodes run for a moment, which uses up one try of a bounded retry loop. */
function injectNight(run: LiveRun, night: Night, pauses: number): void {
  const lengthMs = (night.untilMs - night.atMs) / pauses;
  for (let index = 0; index < pauses; index++) {
    const atMs = night.atMs + index * lengthMs;
    const untilMs = index === pauses - 1 ? night.untilMs : atMs + lengthMs - 60;
    for (const node of run.nodes) run.inject(pause(node, { atMs, untilMs }));
  }
}

/** Crashes a server just after it has reacted to a message. What it has sent is lost, or arrives after the night. */
function injectCrashes(run: LiveRun, night: Night, servers: readonly string[]): void {
  const random = createRandom(run.seed, "crashes");
  let nextAtMs = night.atMs - 900;
  run.afterStep(({ effects }) => {
    for (const effect of effects) {
      if (effect.kind !== "send" || !servers.includes(effect.to) || run.nowMs < nextAtMs) continue;
      if (run.nowMs > night.atMs - 50 || !random.chance(0.2)) continue;
      const [atMs, others] = [run.soonMs, run.nodes.filter((node) => node !== effect.to)];
      const late = { latencyMs: night.calmAtMs - 1 - atMs - 16 };
      run.inject(linkFault(effect.to, others, { atMs, untilMs: atMs + 16, ...random.pick([late, late, { loss: 1 }]) }));
      run.inject(crash(effect.to, { atMs: atMs + 16, restartAtMs: atMs + 20 }));
      nextAtMs = atMs + 21;
    }
  });
}

function quiet<Asked extends Request>(repair: Repair<Asked>, { random, shrinkable }: LabDraw): LabScene {
  const services = repair.services(random);
  const requests = shrinkable(repair.quiet ?? [1, 2, 3].flatMap((number) => repair.wave(number, random).flat()));
  const visits = [{ atMs: 1, to: repair.entrance ?? "A", requests }];
  // Without faults, a slow answer is no wrong one: each request may take its time.
  return {
    ...sceneOf(repair, { services, visits, calmAtMs: 0, isQuiet: true }),
    deadlineMs: 30_000 * requests.length + 1,
  };
}

function incident<Asked extends Request>(repair: Repair<Asked>): LabScene {
  const plan = { ...repair.incident, services: repair.services(), calmAtMs: 5000 };
  // The incident is short, and is shown as it happened.
  return { ...sceneOf(repair, plan), network: { latencyMs: 10 }, needsAllFaults: true };
}

function shortFaults<Asked extends Request>(repair: Repair<Asked>, { random, shrinkable }: LabDraw): LabScene {
  const services = repair.services(random);
  const visits = shrinkable([...wavesAt(repair, random, [1, 300, 1200]), ...auditAt(repair, storm.calmAtMs, 3)]);
  const outage = repair.outage?.(1 + random.index(storm.untilMs), random);
  const faults = (run: LiveRun): void => {
    outage?.faults?.(run);
    injectStorm(run, serversOf(repair));
  };
  return sceneOf(repair, { ...outage, services, visits, faults, calmAtMs: storm.calmAtMs });
}

/** A run in which hours pass. Without `slow`, the servers crash before them. All nodes rest until `startMs`. */
function hours<Asked extends Request>(
  repair: Repair<Asked>,
  { random, shrinkable }: LabDraw,
  slow?: Plan<Asked>["slow"],
  startMs = 0,
): LabScene {
  const night = nightAfter(startMs);
  const services = repair.services(random);
  const waves = wavesAt(repair, random, [startMs + 1, startMs + 300, night.untilMs + 100]);
  const audits = [...auditAt(repair, night.calmAtMs - 400, 2), ...auditAt(repair, night.calmAtMs + 1500, 3)];
  const visits = shrinkable([...waves, ...audits]);
  const outage = repair.outage?.(night.untilMs + 300, random);
  const faults = (run: LiveRun): void => {
    outage?.faults?.(run);
    if (startMs > 0) for (const node of run.nodes) run.inject(pause(node, { atMs: 1, untilMs: startMs }));
    injectNight(run, night, slow === undefined ? 1 : 4);
    if (slow === undefined) injectCrashes(run, night, serversOf(repair));
  };
  const plan = { ...outage, services, visits, faults, calmAtMs: night.calmAtMs, ...(slow && { slow }) };
  const scene = sceneOf(repair, plan);
  const clock = sequential({
    *main(node) {
      yield* node.sleep(night.calmAtMs - 20);
      for (const name of slow?.[0] ?? []) yield* node.send(name, { kind: "resume" });
    },
  });
  // Shrinking must keep the pauses, or the hours would have to be simulated.
  return { ...scene, clients: { ...scene.clients, ...(slow && { clock }) }, needsAllFaults: true };
}

function trialsOf<Asked extends Request>(repair: Repair<Asked>) {
  /** A trial's seeds are 1,000 apart, so its runs take the entries in turn. */
  const slowService = (draw: LabDraw): LabScene =>
    hours(repair, draw, repair.slow[Math.floor(draw.seed / 1000) % repair.slow.length]);

  const known: readonly LabTrial[] = [
    { title: "one client, and no faults", runs: [2, 2], scene: (draw) => quiet(repair, draw) },
    { title: "the incident", runs: [1, 1], scene: () => incident(repair) },
  ];
  const unknown: readonly LabTrial[] = [
    { title: "many short faults", runs: [6, 30], scene: (draw) => shortFaults(repair, draw) },
    { title: "a service puts off one kind of request for hours", runs: [4, 12], scene: slowService },
    {
      title: "servers crash, and their last messages are late or lost",
      runs: [6, 20],
      scene: (draw) => hours(repair, draw),
    },
    // An answer that sleeps when it starts would miss the faults of the other trials.
    {
      title: "the same, when the servers have been up for an hour",
      runs: [0, 16],
      scene: (draw) => hours(repair, draw, undefined, 3_600_000),
    },
  ];
  return { known, unknown };
}

export function repairExercise<Asked extends Request>(repair: Repair<Asked>): grading.Exercise {
  const { known, unknown } = trialsOf(repair);
  const [whereToLook, ...hints] = repair.hints;
  return grading.lab({
    imports: ["sequential"],
    difference: repair.difference,
    stages: [
      {
        title: "The incident",
        claim: "the program does its work, and the incident does no harm",
        points: 2,
        hints: [whereToLook, hints[0]],
        trials: known,
      },
      {
        title: "Other faults",
        claim: repair.claim,
        points: 8,
        hints: ["Which step of your repair assumes that something has happened, or can no longer happen?", hints[1]],
        trials: unknown,
      },
    ],
  });
}
