/** What same-trace.test.ts and same-trace.gate.test.ts both use. */
import { createHash } from "node:crypto";
import { simulate } from "../../../lib/sim";
import type { Run } from "../../../lib/sim";
import { lazy } from "../../support/lazy";
import { randomOptions } from "./random-options";

export const runs = lazy(() => Array.from({ length: 200 }, (_, number) => simulate(randomOptions(number))));

export function hashOf({ trace, history, states, saved, counts, why }: Run): string {
  const text = JSON.stringify([trace, history, states, saved, counts, why]);
  return createHash("sha256").update(text).digest("hex").slice(0, 16);
}
