/** The challenges' judge: the pars can be reached, luck does not help, and a failure is short and in the challenge's words. */
import { describe, expect, test } from "vitest";
import { judgeChallenge, sequential, topologyOf } from "distlab";
import type { ChallengeConfig, ChallengeName, LevelReport, Protocol, TopologyName } from "distlab";
import { server as broadcast } from "../../../solutions/25-four-challenges/broadcast";
import { server as counter } from "../../../solutions/25-four-challenges/counter";
import { server as log } from "../../../solutions/25-four-challenges/log";
import { server as uniqueIds } from "../../../solutions/25-four-challenges/unique-ids";

type Message = { kind: string; id?: number; value?: number; result?: number[] };

/** Passes each new value on to its other neighbours, once. */
const flooding =
  (topology: TopologyName) =>
  ({ servers }: ChallengeConfig): Protocol<{ self: string; values: number[] }, Message> => {
    const neighbours = topologyOf(topology, servers);
    return {
      name: "flooding",
      start: (self) => ({ self, values: [] }),
      onMessage({ self, values }, { id, value }, from, out) {
        if (value !== undefined && !values.includes(value)) {
          values.push(value);
          for (const to of neighbours[self]!) if (to !== from) out.send(to, { kind: "news", value });
        }
        if (id !== undefined) out.send(from, { kind: "ok", id, result: value === undefined ? values : [] });
      },
    };
  };

const levelOf = (...given: Parameters<typeof judgeChallenge>): LevelReport => judgeChallenge(...given).levels.at(-1)!;
const figuresOf = ({ scores }: LevelReport): number[] => scores.map(({ value }) => value);

describe("broadcast", () => {
  test("one solution reaches both targets: under 20 messages per operation, 400 ms in the median and 600 ms at most", () => {
    const [messages, medianMs, longestMs] = figuresOf(levelOf("broadcast", broadcast, { level: 4 }));
    expect([messages! < 20, medianMs! < 400, longestMs! < 600]).toEqual([true, true, true]);
  });

  test("flooding a grid misses one by its messages, and the other by its time", () => {
    const report = levelOf("broadcast", flooding("grid"), { level: 3 });
    const [messages, medianMs, longestMs] = figuresOf(report);
    expect([report.passed, medianMs! > 400]).toEqual([false, true]);
    // A grid of 25 has 80 one-way links, of which 24 bring a value first; half of the operations are broadcasts.
    expect(messages).toBeCloseTo((80 - 24) / 2, -0.5);
    // Eight hops from corner to corner, and the links to the two clients.
    expect(longestMs).toBeGreaterThan(750);
    expect(longestMs).toBeLessThanOrEqual(802);
  });

  test("flooding over all links is stopped as a flood", () => {
    expect(levelOf("broadcast", flooding("total"), { level: 3 }).sentence).toMatch(
      /^the run reaches its limit of events/,
    );
  });

  test("without retries, a solution that passes level 1 fails level 2 under every seed", () => {
    expect(levelOf("broadcast", flooding("total"), { level: 1 }).passed).toBe(true);
    for (let seedFrom = 0; seedFrom < 3000; seedFrom += 100) {
      const { sentence } = levelOf("broadcast", flooding("total"), {
        level: 2,
        thorough: false,
        shrink: false,
        seedFrom,
      });
      expect(sentence).toMatch(/^5 s after the last fault, [A-C] lacks the value \d+ that [A-C] acknowledged$/);
    }
  });

  test("that failure is shrunk to the lost messages, and its storyboard follows the one value", () => {
    const { sentence, evidence } = levelOf("broadcast", flooding("total"), { level: 2 });
    expect(sentence).toMatch(/^5 s after the last fault, . lacks the value \d+ that . acknowledged$/);
    const { frames, ending } = evidence!.storyboard!;
    expect(frames.length).toBeLessThanOrEqual(5);
    expect(frames.map(({ title }) => title).join()).toMatch(/^. gets broadcast.*news from . to . is lost/);
    expect(ending!.states.map(({ text }) => /values: \[\d*\]/.test(text))).toEqual([true, true, true]);
  });
});

describe("any challenge", () => {
  const solutions = { "unique-ids": uniqueIds, broadcast, counter, log };
  const answering = (result: unknown) => () => ({
    name: "constant",
    start: () => null,
    onMessage: (_state: null, { id }: Message, from: string, out: { send(to: string, reply: unknown): void }) =>
      out.send(from, { kind: "ok", id, result }),
  });

  test.each(Object.keys(solutions) as ChallengeName[])("%s: the solution passes under other seeds", (name) => {
    expect(judgeChallenge(name, solutions[name], { seedFrom: 1000 }).failure).toBeUndefined();
  });

  test.each([
    ["unique-ids", "7", /hands out "7"; an id must be a whole number/],
    ["broadcast", [0], /lists 0, which no client has broadcast/],
    ["broadcast", 3, /answers a read with 3; it must be a list/],
    ["counter", 1000, /shows 1000, but all additions together are only \d+/],
    ["log", {}, /answers an? \w+ with \{\}|offset of \w+ is \{\}/],
  ] as const)("%s: the result %j is named", (name, result, sentence) => {
    expect(levelOf(name, answering(result), { shrink: false }).sentence).toMatch(sentence);
  });

  test("a wrong answer is shrunk, and its seed gives the same report", () => {
    const report = judgeChallenge("unique-ids", answering(7));
    // Three clients ask at the same moment, and the second answer to arrive is the wrong one.
    expect(report.failure!.run!.shrunk!.size).toBe(3 + 3 + 2);
    expect(String(judgeChallenge("unique-ids", answering(7), { seed: report.failure!.seed! }))).toBe(String(report));
  });

  test("a report shows the fields of sequential code, and not what it keeps for itself", () => {
    const counting = sequential({
      state: () => ({ last: 0 }),
      requests: {
        *generate(_request: {}, node) {
          yield* node.sleep(1);
          return yield* node.local((state) => ++state.last);
        },
      },
    });
    const text = String(judgeChallenge("unique-ids", () => counting));
    expect([text.includes("last 0 → 1"), text.includes("running")]).toEqual([true, false]);
  });

  test("servers that are silent, throw or never rest get a verdict", () => {
    let last = 0;
    const sentenceOf = (options: Parameters<typeof sequential>[0]) =>
      levelOf("unique-ids", () => sequential(options), { shrink: false }).sentence;
    expect(
      sentenceOf({
        requests: {
          *generate(_request: {}, node) {
            yield* node.sleep(60);
            return ++last;
          },
        },
      }),
    ).toMatch(/^A does not answer ann's generate within 50 ms/);
    expect(sentenceOf({ requests: {} })).toMatch(/no handler for the request "generate"/);
    const restless = {
      name: "restless",
      start: (_self: string, _saved: null, out: { setTimer(name: string, after: number[]): void }) => (
        out.setTimer("again", [0, 0]),
        null
      ),
      onMessage() {},
      onTimer: (_state: null, name: string, out: { setTimer(name: string, after: number[]): void }) =>
        out.setTimer(name, [0, 0]),
    };
    expect(levelOf("unique-ids", () => restless).sentence).toMatch(
      /limit of events: 0 messages and \d+ timers in 0 ms/,
    );
  });

  test("options are refused before anything runs", () => {
    expect(() => judgeChallenge("kafka" as never, log)).toThrow(/name is "kafka".*unique-ids/);
    expect(() => judgeChallenge("log", log() as never)).toThrow(/server is .*a function that returns a protocol/s);
    expect(() => judgeChallenge("log", log, { level: 5 })).toThrow(/level is 5.*from 1 to 4/);
  });
});

describe("the runs and scores fit any design", () => {
  test.each([7, 50, 256, 1000])("ids in blocks of %i are caught if a block is saved one id late", (size) => {
    const server = ({
      servers,
    }: ChallengeConfig): Protocol<
      { place: number; next: number; end: number },
      { kind: string; id: number; result?: number },
      never,
      number
    > => ({
      name: "blocks",
      start(self, saved, out) {
        out.save((saved ?? 0) + size);
        return { place: servers.indexOf(self), next: saved ?? 0, end: (saved ?? 0) + size };
      },
      onMessage(state, { id }, from, out) {
        if (state.next > state.end) out.save((state.end += size));
        out.send(from, { kind: "ok", id, result: state.next++ * servers.length + state.place });
      },
    });
    expect(levelOf("unique-ids", server, { stage: 3, seed: 15, shrink: false }).sentence).toMatch(/twice$/);
  });

  /** Sends its newest values over a star, every 100 ms. */
  const repeating =
    (newest: number) =>
    ({ servers }: ChallengeConfig): Protocol<{ self: string; values: number[] }, Message, "tick"> => ({
      name: "repeating",
      start: (self, _saved, out) => (out.setTimer("tick", [100, 100]), { self, values: [] }),
      onMessage(state, { id, value, result = [] }, from, out) {
        state.values = [...new Set([...state.values, ...(value === undefined ? result : [value])])];
        if (id !== undefined) out.send(from, { kind: "ok", id, result: state.values });
      },
      onTimer({ self, values }, _timer, out) {
        out.setTimer("tick", [100, 100]);
        for (const to of self === "A" ? servers.slice(1) : ["A"])
          out.send(to, { kind: "all", result: values.slice(-newest) });
      },
    });

  test("repeating the newest 100 values loses some, and repeating all is over par", () => {
    expect(levelOf("broadcast", repeating(100), { stage: 2, seed: 15, shrink: false }).kind).toBe("stall");
    expect(levelOf("broadcast", repeating(Infinity), { stage: 4 }).sentence).toMatch(/^characters per operation/);
  });
});
