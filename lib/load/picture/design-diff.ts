/** How a design's parts differ from those of an earlier run: which boxes to mark, and a sentence. */
import { list } from "../../draw/words";
import { readParts } from "../price-list";
import type { RentedParts } from "../price-list";
import type { ServiceResult } from "../result";
import { groupsOf, keyOf } from "./aggregate-results";
import type { Group } from "./aggregate-results";
import { groupName, many, nouns } from "./words";

const some = (count: number, noun: string): string => (count === 1 ? `a ${noun}` : many(count, noun));

/** A phrase for each option of a group, such as "2 replicas", and if `withDefaults` also such as "no replica". */
function featuresOf(result: ServiceResult, group: Group, name: string, withDefaults: boolean): readonly string[] {
  const parts = readParts(result.parts);
  const { part, isOverseas, machines } = group;
  const region = isOverseas ? { ...parts, ...parts.overseas } : parts;
  const where = isOverseas ? " overseas" : "";
  const balancer = machines[0]!.rule ?? region.web?.balancer ?? "round robin";
  const method = balancer === "round robin" ? "picks the servers in turn (round robin)" : `balances by “${balancer}”`;
  if (part === "proxy") return [`a proxy${where} that ${method}`];
  if (part === "db" && isOverseas) return [some(machines.length, "replica") + where];
  const order: Partial<RentedParts["db"] & RentedParts["queue"]> = region[part] ?? {};
  const { size, maxInFlight, maxLength, dropExpired, replicas = 0, shards = 1, writeQuorum = 1 } = order;
  const lacking = (feature: string): readonly string[] => (withDefaults ? [`no ${feature}`] : []);
  const dropping = `expired requests dropped at ${name}`;
  return [
    some(part === "db" ? 1 : machines.length, size ? `${size} ${nouns[part]}` : nouns[part]) + where,
    shards > 1 ? `${shards} shards` : lacking("shards"),
    replicas > 0 ? some(replicas, "replica") : lacking("replica"),
    writeQuorum > 1 ? `a write quorum of ${writeQuorum}` : lacking("wait for replicas"),
    maxInFlight === undefined ? lacking(`limit at ${name}`) : `a concurrency limit of ${maxInFlight} at ${name}`,
    maxLength === undefined ? lacking("queue limit") : `a queue limit of ${maxLength}`,
    dropExpired ? dropping : lacking(dropping),
  ].flat();
}

interface PartChanges {
  /** The keys of the groups that are new or changed. */
  readonly groups: readonly string[];
  readonly sentence: string;
}

export function changesBetween(before: ServiceResult, result: ServiceResult): PartChanges {
  const earlier = new Map(groupsOf(before).map((group) => [keyOf(group), group]));
  const groups: string[] = [];
  const phrases = groupsOf(result).flatMap((group) => {
    const oldGroup = earlier.get(keyOf(group));
    // Describe the old group by the new one's name, or "the web server" and "the web servers" would count as a change.
    const name = groupName(group);
    const old = oldGroup ? featuresOf(before, oldGroup, name, true) : [];
    const added = featuresOf(result, group, name, oldGroup !== undefined).filter((text) => !old.includes(text));
    if (added.length > 0) groups.push(keyOf(group));
    return added;
  });
  for (const group of groupsOf(before)) {
    const isGone = !result.machines.some((machine) => keyOf(machine) === keyOf(group));
    if (isGone && group.part !== "machine") phrases.push(groupName(group).replace("the", "no"));
  }
  const { zones = 1 } = result.parts;
  if (zones !== (before.parts.zones ?? 1)) phrases.push(many(zones, "zone"));
  return {
    groups,
    sentence: phrases.length > 0 ? `Now with ${list(phrases)}.` : "Now with the change, on the same machines.",
  };
}
