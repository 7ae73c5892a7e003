/** What two-generals.test.ts and two-generals.gate.test.ts both use. */
import type { GeneralState, Run } from "distlab";

export function decisions(run: Run): readonly string[] {
  return Object.values(run.states).map((state) => (state as GeneralState).decision);
}
