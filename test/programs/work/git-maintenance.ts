/** Turns off git's automatic maintenance, for which each commit and each fetch would start one more process. */
import { vi } from "vitest";

/** A hook for `beforeEach`. @returns its clean-up */
export function disableGitMaintenance(): () => void {
  const settings = { GIT_CONFIG_COUNT: "1", GIT_CONFIG_KEY_0: "maintenance.auto", GIT_CONFIG_VALUE_0: "false" };
  for (const [name, value] of Object.entries(settings)) vi.stubEnv(name, value);
  return () => void vi.unstubAllEnvs();
}
