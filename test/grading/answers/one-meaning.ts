/** Generates programs with ordinary habits, and compares what they do in the simulator, the checker and the grader's realm. */
import { runInThisContext } from "node:vm";
import { expect } from "vitest";
import { always, explore, grading, playSchedule } from "distlab";
import type { AnyProtocol, Data, Move } from "distlab";
import { compilerOf } from "../../../lib/course/grading/compiler/bundle";
import { compileAnswer } from "../../../lib/course/grading/compiler/compile";
import { realmAnswer } from "../../../lib/course/grading/realm/realm";
import { canonical } from "../../../lib/base/data/data";
import { snapshots } from "../../../lib/base/trace/replay";
import { picker } from "../../support/picker";

const restores = [
  "saved ?? fresh",
  "{ ...fresh, ...saved }",
  "{ ...fresh, rows: saved?.rows ?? [] }",
  "{ ...fresh, rows: [...(saved?.rows ?? [])] }",
];
const atBoot = [
  "",
  "",
  "state.count += 1;",
  "state.rows.reverse();",
  "state.rows.push({ n: 0 });",
  "state.recent = state.rows;",
];
const habits = [
  "state.count += message.row.n;",
  "state.rows.push({ ...message.row });",
  "state.rows.push({ n: state.count });",
  "state.rows.push(message.row);",
  "state.rows = [...state.rows, { n: 9 }];",
  "state.last = message.row;",
  "state.last = { ...message.row };",
  "state.last.n += 1;",
  "for (const row of state.rows) row.n += 1;",
  "state.recent = state.rows;",
  "state.recent = state.rows.slice(-1);",
  "state.rows.sort((a, b) => b.n - a.n);",
];
const turns = [1, 2, 3];

function programOf(seed: number): string {
  const pick = picker(seed);
  return `() => ({
    name: "server",
    start(self, saved) {
      const fresh = { count: 0, rows: [], recent: [], last: { n: 0 } };
      const state = ${pick(restores)};
      ${pick(atBoot)}
      return state;
    },
    onMessage(state, message, from, out) {
      ${turns.map((n) => `if (message.row.n === ${n}) { ${pick(habits)} ${pick(habits)} }`).join("\n      ")}
      out.save(state);
    },
  })`;
}

const client: AnyProtocol = {
  name: "client",
  start(_self, _saved, out) {
    for (const n of turns) out.send("server", { kind: "Add", row: { n } });
    return {};
  },
  onMessage() {},
};

/** Every run with one crash: the messages before it arrive, some are lost while the node is down, and the rest arrive. */
const deliveries = turns.map((nth): Move => ({ kind: "deliver", from: "client", to: "server", nth }));
const schedules = [0, ...turns].flatMap((before) =>
  [0, ...turns]
    .slice(0, turns.length - before + 1)
    .map((lost) =>
      deliveries.toSpliced(before, lost, { kind: "crash", node: "server" }, { kind: "restart", node: "server" }),
    ),
);

/** The states that the server goes through under each schedule. They end with "fails" if a handler does. */
function played(server: AnyProtocol): string[][] {
  return schedules.map((moves) => {
    const states: string[] = [];
    const properties = [always("is noted", (world) => states.push(canonical(world.state("server"))) > 0)];
    const play = (length: number) =>
      playSchedule({ protocol: { client, server }, properties }, { moves: moves.slice(0, length) });
    for (let length = 0; length < moves.length; length++)
      if (play(length).violation) return [...new Set(states), "fails"];
    const run = play(moves.length);
    if (run.violation) return [...new Set(states), "fails"];
    // The drawings replay the trace.
    expect(canonical(snapshots(run).at(-1)!.state)).toBe(states.at(-1));
    return [...new Set(states)];
  });
}

const summaryOf = (states: readonly string[]): Data =>
  states.includes("fails") ? "fails" : [...new Set(states)].toSorted();

function explored(server: AnyProtocol) {
  const states: string[] = [];
  const { failure, remarks } = explore({
    protocol: { client, server },
    network: "ordered",
    faults: { crashes: { server: 1 }, restarts: { server: 1 } },
    properties: [always("is noted", (world) => states.push(canonical(world.state("server"))) > 0)],
    onFailure: "report",
  });
  return {
    summary: failure ? "fails" : summaryOf(states),
    warns: remarks.some((text) => text.includes("runs were left out")),
  };
}

export function compare(firstSeed: number, count: number): void {
  const programs = Array.from({ length: count }, (_, index) => programOf(firstSeed + index));
  const source = `const server = (index) => [${programs.join()}][index]();`;
  const compiled = compileAnswer(compilerOf(process.cwd()), { source, name: "answer.ts", exports: ["server"] });
  if (compiled.kind === "refused") throw new Error(compiled.problems.join());
  const answer = realmAnswer(compiled.script);
  let warnings = 0;
  for (const [index, program] of programs.entries()) {
    const native = runInThisContext(`"use strict"; (${program})()`) as AnyProtocol;
    const simulated = played(native);
    const { summary, warns } = explored(native);
    if (warns) warnings += 1;
    else expect.soft(summary, `the checker:\n${program}`).toEqual(summaryOf(simulated.flat()));
    if (!/[( ]message\.row[);]/.test(program))
      expect.soft(simulated.flat(), `it keeps no message:\n${program}`).not.toContain("fails");
    expect
      .soft(played(grading.systemFrom(answer, "server", [index]).withStates), `a lab:\n${program}`)
      .toEqual(simulated);
    // An exercise's handlers get a copy of the state for each step, as the checker's do.
    const inExercise = played(grading.protocolFrom(answer, "server", [index]));
    if (warns) expect.soft(summaryOf(inExercise.flat()), `an exercise:\n${program}`).toEqual(summary);
    else if (summary !== "fails") expect.soft(inExercise, `an exercise:\n${program}`).toEqual(simulated);
    else expect.soft(inExercise.flat(), `an exercise:\n${program}`).toContain("fails");
  }
  expect(warnings, "a warning must not excuse most programs").toBeLessThan(count * 0.6);
}
