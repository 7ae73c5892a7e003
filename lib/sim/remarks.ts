/** Warnings that a finished run may prove less than it seems to. */
import { nothingHappens, remarksOnProperties, remarksOnProtocols } from "../options/remarks";
import type { CheckedOptions } from "./options";
import type { Run } from "./run";

/** The warnings about a run and its code. `isChecked` says whether properties or other checks were applied to it. */
export function remarksOnRun(run: Run, isChecked: boolean): readonly string[] {
  const { counts, options, protocols, timeStopped, violation, failure } = run;
  const isIdle = counts.delivered + counts.lost + counts.timers === 0 && !violation && !failure;
  return [
    ...(timeStopped === undefined ? [] : [timeStopped]),
    ...remarksOnProtocols(Object.values(protocols), isChecked),
    ...remarksOnProperties(options.properties ?? []),
    ...(isChecked && isIdle ? [nothingHappens] : []),
    ...(isChecked && !isIdle && !violation && !failure && timeStopped === undefined ? remarksOnEnding(run) : []),
  ];
}

/** Warns if the run was cut off by `maxEvents`, or ended before its first fault. */
function remarksOnEnding({ why, endedAtMs, options: { faults = [] } }: Run): readonly string[] {
  if (why === "events") return ["The limit maxEvents ended a run early, so later events were not checked."];
  const isTooShort = faults.length > 0 && faults.every((fault) => "atMs" in fault && fault.atMs > endedAtMs);
  return isTooShort ? ["No fault began before the run ended. Let it run longer, or schedule the faults earlier."] : [];
}

const noFaultRemark = "No fault was injected by the function given as faults. What such a function returns is ignored.";
const unorderedLinksRemark =
  "The contract card assumes ordered links, but this network may reorder. Add network: { ordered: true }.";

/**
 * Warns if a function given as `faults` injected none, or if a violation may be due to reordering that the protocol's
 * contract rules out.
 */
export function remarksOnAdversary(
  run: Run,
  { adversary, properties, network, protocols }: CheckedOptions,
): readonly string[] {
  if (!adversary || properties.length === 0 || run.failure) return [];
  if (!run.violation) return run.options.faults?.length === 0 ? [noFaultRemark] : [];
  // A function that wraps `adversary()` lacks its `keepsOrder` property, so the links are not ordered automatically.
  const needsOrder = Object.values(protocols).some(({ contract }) => contract?.links?.reordering === false);
  return needsOrder && !adversary.keepsOrder && network.ordered === undefined ? [unorderedLinksRemark] : [];
}
