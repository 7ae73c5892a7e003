/**
 * Random programs run as sequential code and with real `async` and `await`, and must log the same values at the same
 * times. The twin has the documented difference: a race aborts its losers, and waits for their `finally` blocks.
 */
import { setMaxListeners } from "node:events";
import seedrandom from "seedrandom";
import { expect, test } from "vitest";
import { sequential, simulate } from "distlab";
import type { SequentialNode, Steps } from "distlab";

type Code = { readonly label: string } & (
  | { readonly kind: "call" | "sleep"; readonly ms: number }
  | { readonly kind: "throw" | "local throw" }
  | { readonly kind: "local"; readonly value: unknown }
  | { readonly kind: "then" | "catch" | "finally"; readonly body: Code; readonly next: Code }
  | { readonly kind: "loop" | "within"; readonly ms: number; readonly body: Code }
  | { readonly kind: "all" | "first"; readonly count: number; readonly branches: readonly Code[] }
);

function randomCode(random: () => number, depth: number, label = "p"): Code {
  const pick = <const Item>(...items: Item[]): Item => items[Math.floor(random() * items.length)]!;
  // No two branches end at the same moment, where the order would depend on microtasks.
  const time = (): number => 1 + Math.floor(random() * 1e7);
  const inner = (place: number): Code => randomCode(random, depth - pick(1, 1, 1, 2), `${label}${place}`);
  const delayed = (place: number): Code => {
    const body = { kind: "sleep", label: `${label}${place}s`, ms: time() } as const;
    return { kind: "then", label: `${label}${place}t`, body, next: inner(place) };
  };
  if (depth <= 0) {
    const kind = pick("call", "call", "call", "call", "sleep", "local", "local", "throw", "local throw");
    return { kind, label, ms: time(), value: pick<unknown>(undefined, null, 0, "", [], [1], { error: 1 }) } as Code;
  }
  const kind = pick("then", "then", "catch", "catch", "finally", "finally", "loop", "within", "all", "first");
  if (kind === "loop" || kind === "within") return { kind, label, ms: time(), body: inner(0) };
  if (kind !== "all" && kind !== "first") return { kind, label, body: inner(0), next: inner(1) };
  const eager = pick(0, 1, 2);
  const branches = pick([0, 1], [0, 1, 2]).map((place) => (place === eager ? inner(place) : delayed(place)));
  return { kind, label, count: pick(1, 2), branches };
}

class Declined extends Error {}

function decline(label: string): never {
  throw new Declined(label);
}

const caught = (error: unknown): string => `${error instanceof Declined} ${(error as Error).message}`;
const entry = (ms: number, label: string, value: unknown): string =>
  `${label} at ${ms}: ${JSON.stringify(value, (_, part) => (part === undefined ? "(undefined)" : part))}`;

const latencyMs = 5;
const echo = sequential({
  once: true,
  requests: {
    *say({ label, ms }: { label: string; ms: number }, node) {
      yield* node.sleep(ms);
      return label;
    },
  },
});

function asSteps(program: Code, node: SequentialNode<{ log: string[] }>): Steps<unknown> {
  const log = (label: string, value: unknown) =>
    node.local((state, out) => state.log.push(entry(out.localTime, label, value)));
  function* run(code: Code): Steps<unknown> {
    const value = yield* evaluate(code);
    yield* log(code.label, value);
    return value;
  }
  function* evaluate(code: Code): Steps<unknown> {
    switch (code.kind) {
      case "call":
        return yield* echo.at("echo").say({ label: code.label, ms: code.ms });
      case "sleep":
        return yield* node.sleep(code.ms);
      case "throw":
        return decline(code.label);
      case "local throw":
        return yield* node.local(() => decline(code.label));
      case "local":
        return yield* node.local(() => code.value);
      case "then":
        return [yield* run(code.body), yield* run(code.next)];
      case "loop":
        for (let round = 0; round < 3; round++) if ((yield* run(code.body)) === null) return round;
        return undefined;
      case "catch":
        try {
          return yield* run(code.body);
        } catch (error) {
          return [caught(error), yield* run(code.next)];
        }
      case "finally":
        yield* log(code.label, "try");
        try {
          return yield* run(code.body);
        } finally {
          yield* log(code.label, "finally");
          yield* run(code.next);
        }
      case "within":
        return yield* node.within(code.ms, run(code.body));
      case "all":
        return yield* node.all(code.branches.map(run));
      case "first":
        return yield* node.first(code.count, code.branches.map(run));
    }
  }
  return run(program);
}

/** @param isReplayed copies the journals before each step, as the checker does, so that the code is replayed */
function sequentialLog(program: Code, isReplayed: boolean): readonly string[] {
  const live = sequential({
    retryMs: 1e9,
    state: (): { log: string[] } => ({ log: [] }),
    main: (node) => asSteps(program, node),
  });
  const copied = (state: ReturnType<typeof live.start>) =>
    Object.assign(state, { running: structuredClone(state.running) });
  const replayed: typeof live = {
    ...live,
    onMessage: (state, ...rest) => live.onMessage(copied(state), ...rest),
    onTimer: (state, ...rest) => live.onTimer!(copied(state), ...rest),
  };
  const run = simulate({
    protocol: { ann: isReplayed ? replayed : live, echo },
    network: { latencyMs },
    untilMs: 1e10,
  });
  expect(run.states.ann!.running).toMatchObject({ tasks: [], waits: [] });
  expect(
    run.remarks.filter((remark) => !/abandoned branch (?:threw|has not ended)|Nothing happened/.test(remark)),
  ).toEqual([]);
  return run.states.ann!.log.toSorted();
}

type Branch = (signal: AbortSignal) => Promise<unknown>;

const firstResults = (count: number, promises: readonly Promise<unknown>[]): Promise<unknown[]> =>
  new Promise((resolve, reject) => {
    const results: unknown[] = [];
    for (const promise of promises)
      promise.then((value) => results.push(value) === count && resolve([...results]), reject);
  });

/** The same language with promises, in virtual time. */
class Twin {
  private readonly lines: string[] = [];
  private readonly timers: { readonly at: number; readonly fire: () => void }[] = [];
  private now = 0;

  async logOf(program: Code): Promise<readonly string[]> {
    const ended = this.run(program, new AbortController().signal);
    for (;;) {
      await new Promise((resolve) => void setImmediate(resolve));
      this.timers.sort((one, other) => one.at - other.at);
      const timer = this.timers.shift();
      if (!timer) return ended.then(() => this.lines.toSorted());
      this.now = timer.at;
      timer.fire();
    }
  }

  private sleep(ms: number, signal: AbortSignal): Promise<void> {
    return new Promise((fire, reject) => {
      this.timers.push({ at: this.now + ms, fire });
      setMaxListeners(Infinity, signal);
      signal.addEventListener("abort", reject);
    });
  }

  private async race(
    branches: readonly Branch[],
    outer: AbortSignal,
    join: (all: Promise<unknown>[]) => Promise<unknown>,
  ) {
    const losers = new AbortController();
    setMaxListeners(Infinity, outer);
    outer.addEventListener("abort", () => losers.abort("abandoned"));
    const promises = branches.map((branch) => branch(losers.signal));
    try {
      return await join(promises);
    } finally {
      losers.abort("abandoned");
      await Promise.allSettled(promises);
      outer.throwIfAborted();
    }
  }

  private async run(code: Code, signal: AbortSignal): Promise<unknown> {
    const value = await this.evaluate(code, signal);
    this.lines.push(entry(this.now, code.label, value));
    return value;
  }

  private async evaluate(code: Code, signal: AbortSignal): Promise<unknown> {
    const run = (inner: Code) => this.run(inner, signal);
    const branch =
      (inner: Code): Branch =>
      (own) =>
        this.run(inner, own);
    switch (code.kind) {
      case "call":
        return this.sleep(code.ms + 2 * latencyMs, signal).then(() => code.label);
      case "sleep":
        return this.sleep(code.ms, signal);
      case "throw":
      case "local throw":
        return decline(code.label);
      case "local":
        return code.value;
      case "then":
        return [await run(code.body), await run(code.next)];
      case "loop":
        for (let round = 0; round < 3; round++) if ((await run(code.body)) === null) return round;
        return undefined;
      case "catch":
        try {
          return await run(code.body);
        } catch (error) {
          signal.throwIfAborted();
          return [caught(error), await run(code.next)];
        }
      case "finally":
        this.lines.push(entry(this.now, code.label, "try"));
        try {
          return await run(code.body);
        } finally {
          this.lines.push(entry(this.now, code.label, "finally"));
          await this.run(code.next, signal.aborted ? new AbortController().signal : signal);
        }
      case "within":
        return this.race([branch(code.body), (own) => this.sleep(code.ms, own)], signal, (all) => Promise.race(all));
      case "all":
        return this.race(code.branches.map(branch), signal, (all) => Promise.all(all));
      case "first":
        return this.race(code.branches.map(branch), signal, (all) => firstResults(code.count, all));
    }
  }
}

const runs = Number(process.env.RUNS ?? 300);

test("random programs do what their twins with await do, live and replayed", async () => {
  for (let seed = 0; seed < runs; seed++) {
    const body = randomCode(seedrandom(String(seed)), 2 + (seed % 4));
    const program: Code = { kind: "catch", label: "main", body, next: { kind: "call", label: "last", ms: 3e7 } };
    const expected = await new Twin().logOf(program);
    const log = sequentialLog(program, false);
    expect(log, `seed ${seed}`).toEqual(expected);
    expect(sequentialLog(program, true), `seed ${seed}, replayed`).toEqual(expected);
    const count = (word: string): number => log.filter((line) => line.endsWith(`"${word}"`)).length;
    expect(count("finally"), `seed ${seed}`).toBe(count("try"));
  }
});
