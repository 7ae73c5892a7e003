/** Chapter 14 with a short election in a player without a narrator, for the tests of the diagram and its controls. */
import { readFileSync, writeFileSync } from "node:fs";
import type { Drawing } from "distlab";
import { evaluate } from "../../support/evaluate";
import type { CourseFolder } from "./course";

const imports = `import { crash, partition, player, predict, raftElection } from "distlab";
import { show, simulate, spaceTime } from "distlab";
`;
const code = `const cluster = raftElection({ members: 5, electionTimeoutMs: [150, 300], firstLeader: "A" });
const leaderCrashes = [crash("A", { atMs: 200 })];
const election = simulate({ protocol: cluster, seed: 7, untilMs: 400, faults: leaderCrashes });
show(player(election, { outcome: whoLeads }));`;

export function withPlainElection(course: CourseFolder): CourseFolder {
  const outputs: object[] = [];
  const show = (drawing: Drawing) =>
    outputs.push({ output_type: "display_data", data: drawing.toMimeBundle(), metadata: {} });
  // The outcome is no part of the output.
  evaluate(code, { show, whoLeads: undefined });
  const replaceCell = (): void => {
    const path = course.notebook("14-raft-election");
    const notebook = JSON.parse(readFileSync(path, "utf8")) as { cells: { id: string }[] };
    Object.assign(
      notebook.cells.find(({ id }) => id === "player")!,
      { source: `${imports}\n${code}`, outputs },
    );
    writeFileSync(path, JSON.stringify(notebook));
  };
  replaceCell();
  return {
    ...course,
    restore() {
      course.restore();
      replaceCell();
    },
  };
}
