/** `npm run nemesis`: performs one or more fault injection runs, and reports each result. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import type { Cluster } from "./cluster";
import { removeRunFolder, runFolder } from "./temporary-folders";
import { runNemesis } from "./nemesis";
import type { NemesisResult } from "./nemesis";
import { judgementText } from "./verdict";

const help = `Usage: npm run nemesis -- [options]

Runs a replicated key-value store as real processes under load, kills, pauses
and cuts them off at random, mends everything, and judges what the clients
were told: is it linearizable, and is everything there that was acknowledged?

  --seed N          what is done is drawn from it (default: 1)
  --seconds S       how long (default: 15)
  --runs N          so many runs, with seeds from --seed on (default: 1)
  --clients N       (default: 8)
  --nodes N         servers (default: 5)
  --protocol NAME   (default: raft; raft-commits-early is broken, and caught)
  --until-caught    for a broken protocol: runs until one finds it out, and fails
                    where none of them does
  --full-trace      keep every message too, for the merged trace
  --keep            leave the files in place
  --quiet           only the outcome of each run
  --json            print [{seed, holds, acknowledged, open, journal, lost, blows, failures}]

Where DISTLAB_TEST_REPORT names a file, how many runs passed and failed is
written there, as the tests write theirs.

Exit codes: 0 nothing is wrong · 1 a violation, a loss or a failure
            2 wrong usage · 130 interrupted`;

const options = {
  seed: { type: "string", default: "1" },
  seconds: { type: "string", default: "15" },
  runs: { type: "string", default: "1" },
  clients: { type: "string", default: "8" },
  nodes: { type: "string", default: "5" },
  protocol: { type: "string", default: "raft" },
  "until-caught": { type: "boolean", default: false },
  "full-trace": { type: "boolean", default: false },
  keep: { type: "boolean", default: false },
  quiet: { type: "boolean", default: false },
  json: { type: "boolean", default: false },
  help: { type: "boolean", short: "h", default: false },
} as const;

function parseOptions(args: readonly string[]) {
  const { values } = parseArgs({ args: [...args], options });
  const integerOption = (name: "seed" | "seconds" | "runs" | "clients" | "nodes", max: number): number => {
    const value = Number(values[name]);
    if (Number.isInteger(value) && value >= 1 && value <= max) return value;
    throw new RangeError(`--${name} is ${values[name]}; it must be a whole number from 1 to ${max}`);
  };
  return {
    ...values,
    seed: integerOption("seed", 1_000_000_000),
    seconds: integerOption("seconds", 3600),
    runs: integerOption("runs", 1000),
    clients: integerOption("clients", 100),
    nodes: integerOption("nodes", 9),
  };
}

type ParsedOptions = ReturnType<typeof parseOptions>;

/** @returns the exit code; never rejects */
export async function main(args: readonly string[], root: string): Promise<number> {
  let settings: ParsedOptions;
  try {
    settings = parseOptions(args);
  } catch (error) {
    console.error(`error: ${(error as Error).message}\n\n${help}`);
    return 2;
  }
  if (settings.help) {
    console.log(help);
    return 0;
  }
  return new NemesisRunner(settings, root).run();
}

/** A run's outcome. `failed` means a process error or an unfinished check, not a violation by the protocol. */
type Outcome = "holds" | "violated" | "failed";
type TestCounts = { readonly passed: number; readonly failed: number };

class NemesisRunner {
  private cluster: Cluster | undefined;
  private interrupted = false;
  private readonly results: (NemesisResult & { readonly seed: number })[] = [];

  constructor(
    private readonly settings: ParsedOptions,
    private readonly root: string,
  ) {}

  async run(): Promise<number> {
    const { seed, runs, json } = this.settings;
    for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.on(signal, () => void this.interrupt());
    const { passed, failed } = await (this.settings["until-caught"] ? this.runUntilCaught() : this.runAllSeeds());
    if (json) console.log(JSON.stringify(this.results.map(asJson), null, 2));
    else if (runs > 1) console.log(`${passed} passed, ${failed} failed (seeds ${seed} to ${seed + runs - 1})`);
    // Write no report after an interrupt: a partial one would look complete.
    if (this.interrupted) return 130;
    const reportPath = process.env["DISTLAB_TEST_REPORT"];
    if (reportPath !== undefined) {
      writeFileSync(reportPath, JSON.stringify({ numPassedTests: passed, numFailedTests: failed, testResults: [] }));
    }
    return failed === 0 ? 0 : 1;
  }

  /** Runs every seed, and counts each as one test. */
  private async runAllSeeds(): Promise<TestCounts> {
    const { seed, runs } = this.settings;
    const count = { passed: 0, failed: 0 };
    for (let run = 0; run < runs && !this.interrupted; run++) {
      count[(await this.runSeed(seed + run)) === "holds" ? "passed" : "failed"] += 1;
    }
    return count;
  }

  /** Runs seeds until one finds a violation, and counts them as one test. A process error is not a violation. */
  private async runUntilCaught(): Promise<TestCounts> {
    const { seed, runs, protocol } = this.settings;
    for (let run = 0; run < runs && !this.interrupted; run++) {
      if ((await this.runSeed(seed + run)) === "violated") return { passed: 1, failed: 0 };
    }
    if (!this.interrupted) console.error(`FAILED: ${protocol} was not caught in ${runs} runs`);
    return { passed: 0, failed: 1 };
  }

  private async interrupt(): Promise<void> {
    if (this.interrupted) process.exit(130);
    this.interrupted = true;
    await this.cluster?.end(false);
  }

  private async runSeed(seed: number): Promise<Outcome> {
    const { root, settings } = this;
    const { protocol, nodes, seconds, clients, quiet, json, keep } = settings;
    const folder = runFolder(root, `nemesis-${seed}`);
    const print = (text: string): void => (json ? console.error(text) : console.log(text));
    try {
      const result = await runNemesis({
        protocol,
        nodes,
        seed,
        seconds,
        clients,
        folder,
        entry: join(root, "app/dist/cluster/process.js"),
        trace: settings["full-trace"] ? "all" : "history",
        onLog: (message) => (quiet ? undefined : print(`  ${message}`)),
        onCluster: (cluster) => (this.cluster = cluster),
      });
      this.results.push({ ...result, seed });
      print(`seed ${seed}: ${outcomeText(result)}`);
      return outcomeOf(result);
    } catch (error) {
      if (!this.interrupted) print(`seed ${seed}: FAILED: ${(error as Error).message}`);
      return "failed";
    } finally {
      if (keep) print(`  files: ${folder}`);
      else await removeRunFolder(folder);
    }
  }
}

function outcomeOf({ judgement, failures }: NemesisResult): Outcome {
  const { verdict, lostEntries, holds } = judgement;
  if (failures.length > 0) return "failed";
  if (holds) return "holds";
  // A check that timed out has not shown a violation.
  return verdict.verdict === "violation" || lostEntries.length > 0 ? "violated" : "failed";
}

function outcomeText({ judgement, faultCounts: faults, failures }: NemesisResult): string {
  const faultCounts = Object.entries(faults).map(([kind, count]) => `${kind} ${count}`);
  const failureLines = failures.map((failure) => `\nFAILED: ${failure}`).join("");
  return `${faultCounts.join(", ")}\n${judgementText(judgement)}${failureLines}`.replaceAll("\n", "\n  ");
}

function asJson({ seed, judgement, faultCounts: faults, failures }: NemesisResult & { readonly seed: number }): object {
  const { holds, acknowledged, unanswered, journalEntries, lostEntries, verdict } = judgement;
  return {
    seed,
    holds,
    verdict: verdict.verdict,
    acknowledged,
    open: unanswered,
    journal: journalEntries,
    lost: lostEntries,
    blows: faults,
    failures,
  };
}
