/** Tells runs with random faults, and has the oracle judge each sentence, and altered copies of it. */
import { crash, createRandom, drop, narrate, partition, pause, simulate } from "distlab";
import type { Fault, Narrator, Run } from "distlab";
import { expect } from "vitest";
import type { Story } from "./chapters";
import { isTrue, observe, sharedClaims } from "./oracle";

/** A run's options with other faults. Odd seeds also get a slow network that loses and duplicates messages. */
export function withRandomFaults({ options, nodes, trace, endedAtMs }: Run, seed: number): Run["options"] {
  const random = createRandom(seed, "faults of a story");
  const pick = <Item>(items: readonly Item[]): Item => items[random.index(items.length)]!;
  const sends = trace.events.filter((event) => event.kind === "send");
  const atMs = pick(trace.events).at + random.between(0.1, endedAtMs / 20 + 1);
  const laterMs = atMs + random.between(1, endedAtMs / 2 + 2);
  const [node, send] = [pick(nodes), pick(sends)];
  const nth = sends.filter((one) => one.node === send.node && one.to === send.to).indexOf(send) + 1;
  const own = (options.faults ?? []).filter(
    (fault) => seed % 3 > 0 && Object(fault).node !== node && fault.kind !== "partition",
  );
  const fault = pick<Fault>([
    crash(node, { atMs }),
    crash(node, { atMs, restartAtMs: laterMs }),
    pause(node, { atMs, untilMs: laterMs }),
    partition([[node]], { atMs }),
    partition([[node]], { atMs, healAtMs: laterMs }),
  ]);
  const walls = (options.faults ?? []).filter(({ kind }) => kind === "partition" && fault.kind !== kind);
  const loss =
    seed % 4 === 0 && own.every((other) => !("nth" in other)) ? [drop({ from: send.node, to: send.to, nth })] : [];
  const rough = { latencyMs: [1, 2 + endedAtMs / 10] as const, loss: 0.1, duplication: 0.2 };
  return {
    ...options,
    ...(seed % 2 === 1 ? { network: rough } : {}),
    seed,
    faults: [...own, ...walls, fault, ...loss],
    untilMs: 1.5 * (options.untilMs ?? endedAtMs + 1000),
    onFailure: "report",
  };
}

export const faultyRuns = (run: Run, count: number, vary?: Story["vary"]): Run[] =>
  Array.from({ length: count }, (_, seed) => simulate({ ...withRandomFaults(run, seed), ...vary?.(seed) }));

/** Copies of a text in which one number, one name or one word is wrong. */
function alterationsOf(text: string, names: readonly string[], opposites: Story["opposites"]): string[] {
  const swaps = new Map([
    ...names.map((name, index) => [name, names[(index + 1) % names.length]!] as const),
    ...opposites.flatMap(([a, b]) => [[a, b] as const, [b, a] as const]),
  ]);
  return [...text.matchAll(new RegExp(`\\b(?:${[...swaps.keys()].join("|")}|\\d+)\\b`, "g"))].map(
    ({ 0: word, index }) =>
      text.slice(0, index) + (swaps.get(word) ?? Number(word) + 1) + text.slice(index + word.length),
  );
}

/** `believed` are the altered sentences that the oracle has accepted. Some of those are still true. */
export function judge(run: Run, narrator: Narrator, { claims: own, opposites }: Pick<Story, "claims" | "opposites">) {
  const { sentences, stops, errors, end } = narrate(run, narrator);
  const seenAt = observe(run, narrator.names ?? {}, new Map(end.sent().map((one) => [one.id, end.label(one)])));
  const claims = [...own, ...sharedClaims];
  const result = {
    wrong: errors.map((error) => `seed ${run.seed}: ${Object(error).stack}`),
    altered: 0,
    believed: [] as string[],
  };
  for (const sentence of sentences) {
    const { text, step, moment } = sentence;
    const seen = seenAt(step && run.trace.events.indexOf(step.event), moment.event);
    if (!isTrue(text, seen, claims)) result.wrong.push(`seed ${run.seed}, ${seen.at} ms: ${text}`);
    if (!stops.includes(sentence)) continue;
    // The player would hide an exception here behind the raw fields.
    for (const node of run.nodes) narrator.machine?.(node, moment);
    const lies = alterationsOf(text, run.trace.nodes.map(end.name), opposites);
    result.altered += lies.length;
    result.believed.push(...lies.filter((lie) => isTrue(lie, seen, claims)).map((lie) => `${text} → ${lie}`));
  }
  narrator.challenge?.isMet(end);
  return result;
}

/** Every sentence is true, and the oracle rejects nearly all altered ones. */
export function expectTruth(story: Story, runs: readonly Run[], narrator: Narrator): void {
  const results = runs.map((run) => judge(run, narrator, story));
  expect(results.flatMap(({ wrong }) => wrong).slice(0, 12)).toEqual([]);
  const believed = results.flatMap((result) => result.believed);
  const altered = results.reduce((total, result) => total + result.altered, 0);
  expect(believed.length / altered, [...new Set(believed)].slice(0, 12).join("\n")).toBeLessThan(0.05);
}
