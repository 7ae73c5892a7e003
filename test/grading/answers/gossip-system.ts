/** A small gossiping system as an answer, loaded both natively and into a realm. */
import { runInThisContext } from "node:vm";
import { test } from "vitest";
import { crash, grading, simulate } from "distlab";
import type { AnyProtocol, Data, SimulateOptions } from "distlab";
import { compilerOf } from "../../../lib/course/grading/compiler/bundle";
import { compileAnswer } from "../../../lib/course/grading/compiler/compile";
import type { Program } from "../../../lib/course/grading/compiler/compile";
import { realmAnswer, withTimeLimit } from "../../../lib/course/grading/realm/realm";

export function load(source: string) {
  const made = compileAnswer(compilerOf(process.cwd()), { source, name: "answer.ts", exports: ["server", "view"] });
  if (made.kind === "refused") throw new Error(made.problems.join());
  const program = runInThisContext(made.script) as Program;
  program.grant(Infinity);
  const own = program.run() as { server(peers: string[]): AnyProtocol; view(state: Data): Data };
  const answer = realmAnswer(made.script);
  const system = grading.systemFrom(answer, "server", [["A", "B", "C"]], { view: "view" });
  return { native: own.server(["A", "B", "C"]), nativeView: own.view, system, answer };
}

/** Under one limit, as in a check: a limit for each step takes much longer than the step. */
export const inCheck = (name: string, run: () => void) => test(name, () => withTimeLimit(600_000, run));

export const gossip = (onTimer = "") => `
const server = (peers) => ({
  name: "gossip",
  start(self, saved, out) {
    out.setTimer("tell", [10, 30]);
    return { self, log: saved === null ? [] : [...saved.log], told: {}, rounds: 0 };
  },
  onTimer(state, timer, out) {
    state.rounds += 1;
    const to = out.choose(peers);
    ${onTimer}
    state.told[to] = state.rounds;
    out.send(to, { kind: "News", entry: { by: state.self, round: state.rounds, coin: out.choose([0, 1]) } });
    out.setTimer("tell", [10, 30]);
  },
  onMessage(state, message, from, out) {
    state.log.push(message.entry);
    if (state.log.length > 6) state.log.splice(0, 3);
    out.save({ log: state.log });
  },
});
const view = (state) => ({ log: state.log, told: state.told });`;

const faults = [crash("B", { atMs: 100, restartAtMs: 130 }), crash("C", { event: 5, effects: 1, restartAfterMs: 5 })];
export const run = (protocol: AnyProtocol, seed = 1, more: Partial<SimulateOptions> = {}) =>
  simulate({ protocol, nodes: 3, seed, untilMs: 400, faults, onFailure: "report", ...more });
