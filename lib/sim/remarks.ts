/** Why a finished run may show less than it seems to. */
import { nothingHappens, remarksOnProperties, remarksOnProtocols } from "../options/remarks";
import type { Run } from "./run";

/** @param isChecked whether a verdict depends on the run */
export function remarksOnRun(run: Run, isChecked: boolean): readonly string[] {
  const { counts, options, protocols, timeStopped, violation, failure } = run;
  const isIdle = counts.delivered + counts.lost + counts.timers === 0 && !violation && !failure;
  return [
    ...(timeStopped === undefined ? [] : [timeStopped]),
    ...remarksOnProtocols(Object.values(protocols), isChecked),
    ...remarksOnProperties(options.properties ?? []),
    ...(isChecked && isIdle ? [nothingHappens] : []),
  ];
}
