/** `judgeChallenge`: the judges of chapter 25, for any servers that speak a challenge's messages. */
import { checkBoolean, checkCount, checkOneOf, OptionError, optionNames, refuseUnknown } from "../../options/errors";
import type { AnyProtocol } from "../../protocol";
import { broadcast } from "./broadcast";
import type { Challenge, ChallengeConfig, ChallengeScore, Servers } from "./challenge";
import { counter } from "./counter";
import { explain } from "./explain";
import type { ChallengeRun } from "./explain";
import { log } from "./log";
import { play, sceneOf, scoreText } from "./play";
import type { Finding } from "./play";
import { uniqueIds } from "./unique-ids";

/** The four challenges. */
export type ChallengeName = "unique-ids" | "broadcast" | "counter" | "log";

export const challenges: { readonly [Name in ChallengeName]: Challenge } = {
  "unique-ids": uniqueIds,
  broadcast,
  counter,
  log,
};

/** Which runs a level's judge makes. */
export interface ChallengeOptions {
  /** Only this level, from 1 to 4. Default: one after the other, up to the first that fails. */
  readonly level?: number;
  /** Whether all runs are made, and not only the first few. Default true. */
  readonly thorough?: boolean;
  /** Gives other runs of the same kinds. Default 0. */
  readonly seedFrom?: number;
  /** Makes only the run that a report names. Its `run` is then there even if it passes. */
  readonly seed?: number;
  /** Whether a failing run is shrunk and told. Default true. */
  readonly shrink?: boolean;
  readonly onProgress?: (done: number, total: number) => void;
}

/** The verdict on one level. */
export interface LevelReport {
  readonly level: number;
  readonly title: string;
  /** Whether no mistake was found, which does not prove that there is none. */
  readonly passed: boolean;
  /** What went wrong, or what was tried. */
  readonly sentence: string;
  /** What kind of failure it is. */
  readonly kind?: Finding["kind"];
  /** Of a failure: what kind of run found it, and the seed that makes that run again. */
  readonly situation?: string;
  readonly seed?: number;
  readonly run?: ChallengeRun;
  readonly scores: readonly ChallengeScore[];
}

/** The verdicts, level by level. It prints itself. */
export class ChallengeReport {
  constructor(readonly levels: readonly LevelReport[]) {}

  get passed(): boolean {
    return this.failure === undefined;
  }

  /** The level that failed. */
  get failure(): LevelReport | undefined {
    return this.levels.find(({ passed }) => !passed);
  }

  toString(): string {
    const lines = this.levels.flatMap(({ level, title, passed, sentence, situation, seed, run }) => [
      `${passed ? "✓" : "✗"} Level ${level}. ${title}: ${sentence}`,
      ...(passed ? [] : [`  Found when ${situation} (seed ${seed}).`, ...(run?.shrunk?.lines ?? [])]),
    ]);
    return lines.join("\n");
  }

  /** What `console.log` and a notebook's cell print. */
  [Symbol.for("nodejs.util.inspect.custom")](): string {
    return this.toString();
  }
}

const known = optionNames<ChallengeOptions>({
  level: true,
  thorough: true,
  seedFrom: true,
  seed: true,
  shrink: true,
  onProgress: true,
});

/**
 * Judges servers by the specification in chapter 25, from their answers alone and with a fixed number of runs. The same
 * servers always get the same report.
 * @param server returns the protocol that all servers run
 * @throws OptionError before anything runs
 * @example
 * const counting = sequential({
 *   state: () => ({ last: 0 }),
 *   requests: { generate: (_request: {}, node) => node.local((state) => ++state.last) },
 * });
 * judgeChallenge("unique-ids", () => counting).failure?.sentence; // → "A and B both hand out the id 1"
 */
export function judgeChallenge(
  name: ChallengeName,
  server: (config: ChallengeConfig) => { start(...given: never[]): unknown },
  options: ChallengeOptions = {},
): ChallengeReport {
  checkOneOf("name", name, Object.keys(challenges));
  if (typeof server !== "function") throw new OptionError("server", server, "a function that returns a protocol");
  refuseUnknown("", options, known);
  const { level, thorough = true, shrink = true, seedFrom = 0, seed = 0 } = options;
  const numbers = challenges[name].levels.map((_, place) => place + 1);
  if (level !== undefined && !numbers.includes(level))
    throw new OptionError("level", level, `from 1 to ${numbers.length}`);
  checkBoolean("thorough", thorough);
  checkBoolean("shrink", shrink);
  checkCount("seedFrom", seedFrom, 0);
  checkCount("seed", seed, 0);
  const servers: Servers = (config) => {
    const protocol = server(config) as AnyProtocol;
    return { protocol, withStates: protocol };
  };
  const reports: LevelReport[] = [];
  for (const number of level === undefined ? numbers : [level]) {
    if (reports.every(({ passed }) => passed)) reports.push(judgeLevel(challenges[name], number, servers, options));
  }
  return new ChallengeReport(reports);
}

/** A seed's last digit says which kind of run it is, so a seed alone makes its run again. */
export function judgeLevel(
  challenge: Challenge,
  level: number,
  servers: Servers,
  options: ChallengeOptions,
): LevelReport {
  const { title, trials } = challenge.levels[level - 1]!;
  const { thorough = true, shrink = true, seedFrom = 0, seed: only, onProgress } = options;
  const planned = trials.flatMap(({ runs }, digit) =>
    Array.from({ length: runs[thorough ? 1 : 0] }, (_, count) => 10 * (seedFrom + count + 1) + digit),
  );
  const seeds = only === undefined ? planned : [only];
  const made = new Map<number, ReturnType<Servers>>();
  let scores: readonly ChallengeScore[] = [];
  for (const [done, seed] of seeds.entries()) {
    const trial = trials[(seed % 10) % trials.length]!;
    const scene = sceneOf(challenge, trial, seed);
    if (!made.has(trial.servers)) made.set(trial.servers, servers({ servers: scene.cast.servers }));
    const system = made.get(trial.servers)!;
    const played = play(scene, system.protocol);
    const { finding } = played;
    scores = played.scores;
    onProgress?.(done + 1, seeds.length);
    if (finding === undefined && only === undefined) continue;
    const run = shrink ? explain(scene, system, played) : undefined;
    const sentence = run?.sentence ?? finding?.sentence ?? "nothing goes wrong in this run";
    return {
      level,
      title,
      passed: !finding,
      sentence,
      situation: trial.title,
      seed,
      scores,
      ...(finding && { kind: finding.kind }),
      ...(run && { run }),
    };
  }
  const tried = `no mistake in ${seeds.length} run${seeds.length === 1 ? "" : "s"}`;
  return { level, title, passed: true, sentence: [tried, ...scores.map(scoreText)].join("; "), scores };
}
