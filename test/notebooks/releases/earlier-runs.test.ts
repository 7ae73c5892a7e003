/**
 * The schedules that format 3 has stored still play, and go as they went. They count messages and effects, so a rule
 * that sends one message more or fewer can break them. The samples were made by that release's code.
 */
import { readFileSync } from "node:fs";
import * as distlab from "distlab";
import type { AnyProtocol, Data, Schedule } from "distlab";
import { expect, test } from "vitest";
import { snapshots } from "../../../lib/base/trace/replay";
import { evaluate } from "../../support/evaluate";

interface StoredSchedule {
  readonly name: string;
  /** An expression that makes the protocol. */
  readonly protocol: string;
  /** The run shows a fault that these guards now prevent. */
  readonly without?: readonly string[];
  readonly schedule: Schedule;
  /** What each client was told, in order, and how each node was shown in the end. */
  readonly returned: Data;
  readonly views: Data;
}

function weakened(nodes: object, guards: readonly string[]): { readonly [node: string]: AnyProtocol } {
  return Object.fromEntries(Object.entries(nodes).map(([node, one]) => [node, distlab.withoutGuards(one, guards)]));
}

const schedules: StoredSchedule[] = JSON.parse(
  readFileSync(new URL("../../formats/3/schedules.json", import.meta.url), "utf8"),
);

test.each(schedules)("the schedule of $name", (stored) => {
  const made = evaluate(`return ${stored.protocol}`) as AnyProtocol;
  const protocol = stored.without ? weakened(made, stored.without) : made;
  const run = distlab.playSchedule({ protocol, properties: [] }, stored.schedule);
  const returned = run.trace.events.flatMap((event) => (event.kind === "complete" ? [[event.node, event.result]] : []));
  // The words for a decision are not in the samples.
  const viewOf = (node: string, state: Data) => ({ ...run.protocols[node]!.view!(state), decision: undefined });
  const views = snapshots(run).map(({ node, state }) => [node, state && viewOf(node, state)]);
  expect([returned, Object.fromEntries(views)]).toEqual([stored.returned, stored.views]);
});
