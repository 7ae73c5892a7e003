/** Explains a miss by control runs. A suspect is named only if the same run without it meets the target. */
import { list } from "../draw/words";
import type { ServiceDesign } from "../service/design";
import type { ServiceResult } from "../service/result";
import type { Overrides } from "../service/run/counterfactuals";
import { runService } from "../service/simulate";
import type { BriefScene } from "./requirements";
import type { Suspect } from "./evidence";
import { degradations, suspectsOf } from "./possible-causes";
import { firstMiss, targetsOf } from "./targets";
import type { Target } from "./targets";
import { asSentence } from "./text";
import type { SceneVerdict } from "./verdict";

type Explanation = Pick<SceneVerdict, "sentence" | "control" | "cause">;

/** Each suspect costs at most two runs. */
const suspectsMax = 8;

/** Plays the scene without these suspects. Gives nothing if the changed design cannot run. */
function controlRun(
  design: ServiceDesign,
  { scene, storedWithinMs }: BriefScene,
  seed: number,
  suspects: readonly Suspect[],
): ServiceResult | undefined {
  const parts = suspects.reduce((changed, { changeParts }) => changeParts?.(changed) ?? changed, design.parts);
  const scenario = suspects.reduce((changed, { changeScenario }) => changeScenario?.(changed) ?? changed, scene);
  const moreCores = suspects.flatMap(({ overrides }) => overrides?.moreCores ?? []);
  const noWork = suspects.flatMap(({ overrides }) => overrides?.noWork ?? []);
  const noTimeouts = suspects.flatMap(({ overrides }) => overrides?.noTimeouts ?? []);
  const noRepeats = suspects.flatMap(({ overrides }) => overrides?.noRepeats ?? []);
  const overrides: Overrides = Object.assign({}, ...suspects.map((suspect) => suspect.overrides), {
    moreCores,
    noWork,
    noTimeouts,
    noRepeats,
  });
  try {
    return runService({ ...design, parts }, { ...scenario, seed }, { overrides, storedWithinMs });
  } catch (error) {
    // It may have too many machines, or its handler may fail on a reply that the real run never gave.
    if (error instanceof Error && /^(?:Answer|Option|Range|Type)?Error$/.test(error.name)) return undefined;
    throw error;
  }
}

/** @param hidden causes that show only once the `visible` ones are removed */
function worded(miss: Target, visible: readonly Suspect[], hidden: readonly Suspect[]): Explanation {
  const facts = (suspects: readonly Suspect[]): string =>
    suspects
      .toSorted((left, right) => (left.second ?? 0) - (right.second ?? 0))
      .map(({ fact }) => fact)
      .join(", and ");
  const controls = (suspects: readonly Suspect[]): string => list(suspects.map(({ control }) => control));
  const { part, second, line } = visible[0]!;
  const cause = { ...(part && { part }), ...(second !== undefined && { second }), ...(line && { line }) };
  const ending = "the same run meets this target.";
  if (hidden.length === 0) {
    const sentence = asSentence(`${facts(visible)}, so ${miss.miss}`);
    return { sentence, control: `With ${controls(visible)}, ${ending}`, cause };
  }
  const next = `A run with ${controls(visible)} reaches a second limit: ${facts(hidden)}.`;
  const sentence = `${asSentence(facts(visible))} ${asSentence(miss.miss)}`;
  return { sentence, control: `${next} With ${controls(hidden)} as well, ${ending}`, cause };
}

/** Finds one cause, or else a set of which none can be left out. Without either, it gives the figures alone. */
export function explain(design: ServiceDesign, brief: BriefScene, run: ServiceResult, miss: Target): Explanation {
  const runs = new Map<string, ServiceResult | undefined>([["", run]]);
  const runWithout = (suspects: readonly Suspect[]): ServiceResult | undefined => {
    const key = suspects.map(({ part, control }) => `${part} ${control}`).join();
    if (!runs.has(key)) runs.set(key, controlRun(design, brief, run.seed, suspects));
    return runs.get(key);
  };
  const cures = (suspects: readonly Suspect[]): boolean => {
    const control = runWithout(suspects);
    return control !== undefined && targetsOf(control, brief).some(({ name, isMet }) => name === miss.name && isMet);
  };
  const faults = miss.rule === "cost" ? [] : degradations(run, brief.scene).slice(0, suspectsMax);
  const confirmed = (first: readonly Suspect[], second: readonly Suspect[]): Explanation => {
    let words = worded(miss, first, second);
    const fault = faults.find((one) => !first.includes(one) && cures([one]));
    if (fault) words = { ...words, sentence: `${asSentence(fault.fact)} ${words.sentence}` };
    const missed = new Set(targetsOf(run, brief).flatMap(({ name, isMet }) => (isMet ? [] : [name])));
    const left = firstMiss(targetsOf(runWithout([...first, ...second])!, brief).filter(({ name }) => missed.has(name)));
    return left ? { ...words, control: `${words.control} It still misses another: ${left.miss}.` } : words;
  };
  const figuresAlone = { sentence: asSentence(miss.miss) };
  const all = [...suspectsOf(run, brief.scene, miss).slice(0, suspectsMax), ...faults];
  const single = all.find((suspect) => cures([suspect]));
  if (single) return confirmed([single], []);
  const visible = all.filter(({ isTriedAlone }) => !isTriedAlone);
  const relieved = runWithout(visible);
  if (!relieved) return figuresAlone;
  const isNew = ({ control }: Suspect): boolean => all.every((known) => known.control !== control);
  const hidden = cures(visible) ? [] : suspectsOf(relieved, brief.scene, miss).filter(isNew).slice(0, suspectsMax);
  let needed = [...visible, ...hidden];
  if (!cures(needed)) return figuresAlone;
  for (const suspect of needed.toReversed()) {
    const others = needed.filter((other) => other !== suspect);
    if (cures(others)) needed = others;
  }
  const first = needed.filter((suspect) => visible.includes(suspect));
  if (first.length === needed.length) return confirmed(first, []);
  // The hidden causes are described as they show in the run that the sentence speaks of.
  const halfway = first.length > 0 ? runWithout(first) : undefined;
  const isNeeded = (seen: Suspect): boolean => isNew(seen) && needed.some(({ control }) => control === seen.control);
  const second = halfway ? suspectsOf(halfway, brief.scene, miss).filter(isNeeded) : [];
  return cures([...first, ...second]) ? confirmed(first, second) : figuresAlone;
}
