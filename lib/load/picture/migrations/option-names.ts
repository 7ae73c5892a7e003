/** `withCurrentNames` brings a service's result, as a notebook's output has stored it, to the present form. */
import type { ServiceResult } from "../../result";

/** The options of parts, by the names that they have in the stored outputs of release 0.4.0. */
const currentNames = new Map([
  ["places", "maxInFlight"],
  ["dropsLate", "dropExpired"],
  ["copiesToConfirm", "writeQuorum"],
]);

export function withCurrentNames(result: ServiceResult): ServiceResult {
  const renamed = (part: string, options: unknown): unknown => {
    if (typeof options !== "object" || options === null) return options;
    const nameOf = (name: string): string =>
      part === "queue" && name === "places" ? "maxLength" : (currentNames.get(name) ?? name);
    return Object.fromEntries(Object.entries(options).map(([name, value]) => [nameOf(name), value]));
  };
  return { ...result, parts: JSON.parse(JSON.stringify(result.parts), renamed) };
}
