/** From a run that fails to the run that is shown: as short as it gets, and with the servers' own states. */
import type { AnyProtocol } from "../../protocol";
import { shrinkRun } from "../../seeds";
import type { ShrinkOptions, ShrunkFailure } from "../../seeds";
import { ownFields } from "../../sequential/own-fields";
import { simulate } from "../../sim";
import type { SimulateOptions } from "../../sim";
import { viewOf } from "../../trace/replay";
import type { Traced } from "../../trace/replay";
import { auditOf } from "./audit";
import { afterTheDeadline, settleMs } from "./challenge";
import type { Servers } from "./challenge";
import { simulationOf } from "./play";
import type { Played, Scene } from "./play";

/** A run of a challenge that `spaceTime` and `player` draw. */
export interface ChallengeRun {
  readonly traced: Traced;
  readonly sentence: string;
  /** Of a run that was shrunk: its steps in words, how many there are, and the event at which it first goes wrong. */
  readonly shrunk?: { readonly lines: readonly string[]; readonly size: number; readonly wrongAt: number };
}

const movesMax = 60_000;
/** Of a flood, the beginning says enough. */
const floodEventsShown = 300;
const calmStepsShown = 25;

/** Undefined where a figure is all that is wrong. */
export function explain(
  scene: Scene,
  servers: ReturnType<Servers>,
  { run, finding }: Played,
): ChallengeRun | undefined {
  if (finding?.kind === "over par") return undefined;
  const again = (server: AnyProtocol): SimulateOptions => ({
    ...simulationOf(scene, server),
    faults: run.options.faults ?? [],
    untilMs: (finding?.atMs ?? run.endedAtMs) + 0.001,
    ...(finding?.kind === "flood" ? { maxEvents: floodEventsShown } : {}),
  });
  const shown = again({ view: (state) => viewOf(servers.withStates, ownFields(state)), ...servers.withStates });
  if (finding?.kind === "wrong" || finding?.kind === "stall") {
    const { property, isSettled } = auditOf(scene.challenge, scene.cast);
    const stall = { afterMs: scene.trial.calmAtMs, withinMs: settleMs, until: isSettled };
    const rules: ShrinkOptions = { properties: [property], ...(finding.kind === "stall" ? { stall } : {}) };
    const small = shrinkRun(again(servers.protocol), { ...rules, movesMax });
    const told = small && shrinkRun(shown, { ...rules, schedule: small.schedule, movesMax: 0 });
    if (told) return toldRun(told, scene);
  }
  return { traced: simulate(shown), sentence: finding?.sentence ?? "nothing goes wrong in this run" };
}

function toldRun(
  { kind, property, sentence, run, lines, size, wrongEvent }: ShrunkFailure,
  { cast }: Scene,
): ChallengeRun {
  const steps = lines.slice(lines.findIndex((line) => /^\s*(?:\d+\.|\(|There|Here|From)/.test(line)));
  if (kind !== "stall") {
    return {
      traced: run,
      sentence: sentence.replace(`${property}: `, ""),
      shrunk: { lines: steps, size, wrongAt: wrongEvent },
    };
  }
  // Clients go on asking until the deadline. That is no symptom, and it would fill the text and the picture.
  const ofClient = new RegExp(
    `^\\s*(?:\\d+\\. \\[[^\\]]+\\] )?(?:${cast.clients.join("|")})(?:'s timer| receives|: client)`,
  );
  const entries = steps.join("\n").split(/\n(?=\s*\d+\. |  \S|    [^\s:][^:\n]*: )/);
  const events = run.trace.events.slice(0, run.steps[size + calmStepsShown]?.firstEvent);
  return {
    traced: { protocols: run.protocols, trace: { ...run.trace, events } },
    sentence: afterTheDeadline(sentence.replace(/ for \d+ s: .*/s, "")),
    shrunk: {
      lines: entries.filter((entry) => !ofClient.test(entry)).flatMap((entry) => entry.split("\n")),
      size,
      wrongAt: wrongEvent,
    },
  };
}
