/** `distlab read`: print the file of one of the course's protocols. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Command } from "commander";
import { isProtocolFile, protocolName, summaryOf } from "../../../lib/lines/names";
import { libraryFolder } from "../../course/paths";
import type { Context } from "../context";
import { UsageError } from "../errors";
import { nearest } from "../suggest";

export function define(command: Command, context: Context): void {
  command
    .argument("[protocol]", "the protocol to print, such as raft; omit it to list all protocols")
    .action((typed: string | undefined) => read(typed, context));
}

/** Converts a typed name to kebab case: `raftElection` becomes `raft-election`. */
const asName = (typed: string): string =>
  typed
    .replace(/\.ts$/, "")
    .replaceAll(/(?<=[a-z])(?=[A-Z])/g, "-")
    .toLowerCase();

function read(typed: string | undefined, { out }: Context): void {
  const folder = join(libraryFolder(), "protocols");
  const paths = readdirSync(folder, { recursive: true }).map((path) => String(path).replaceAll("\\", "/"));
  const pathsByName = new Map(paths.filter(isProtocolFile).map((path) => [protocolName(path), path]));
  const names = [...pathsByName.keys()].toSorted();
  const textOf = (name: string): string => readFileSync(join(folder, pathsByName.get(name)!), "utf8");
  if (typed === undefined) {
    const width = Math.max(...names.map((name) => name.length));
    for (const name of names) out.line(`${name.padEnd(width)}  ${out.style("dim", summaryOf(textOf(name)))}`);
    return;
  }
  const wanted = names.find((name) => [name, asName(pathsByName.get(name)!)].includes(asName(typed)));
  if (wanted !== undefined) return out.write(textOf(wanted));
  const meant = nearest(asName(typed), names);
  const guess = meant === undefined ? "" : `Did you mean ${meant}? `;
  throw new UsageError(
    `there is no protocol ${JSON.stringify(typed)}`,
    `${guess}The protocols are ${names.join(", ")}.`,
  );
}
