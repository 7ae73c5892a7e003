/** A small exercise with stages, for the tests of everything that handles one: a server that counts, through a crash. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

export const id = "05-two-generals/tally";

export const stub = `/**
 * A tally.
 *
 * Count what the client adds.
 */
export function server(): object {
  return { name: "tally", start: () => ({}), onMessage: () => {} };
}
`;

const answer = (start: string, more: string): string => `import type { Protocol } from "distlab";

type Message = { kind: "Add" | "Sum"; amount: number };

export function server(): Protocol<{ sum: number }, Message, never, number> {
  return {
    name: "tally",
    start: ${start},
    onMessage(state, message, from, out) {
      const next = state.sum + message.amount;
      console.log("the sum becomes", next);
      state.sum = next;${more}
      out.send(from, { kind: "Sum", amount: state.sum });
    },
  };
}
`;

/** Passes the first stage only. */
export const forgetful = answer("() => ({ sum: 0 })", "");
export const solution = answer("(_self, saved) => ({ sum: saved ?? 0 })", "\n      out.save(state.sum);");
export const wasteful = solution.replace("out.save(", 'out.send(from, { kind: "Add", amount: 0 });\n      out.save(');

export const checks = `import { always, crash, grading, simulate } from "distlab";

const ann = {
  name: "client",
  start: (_self, _saved, out) => (out.setTimer("add", [100, 100]), { added: 0, sum: 0 }),
  onTimer(state, _timer, out) {
    state.added += 1;
    out.send("A", { kind: "Add", amount: 1 });
    if (state.added < 3) out.setTimer("add", [100, 100]);
  },
  onMessage: (state, { kind, amount }) => void (kind === "Sum" && (state.sum = amount)),
};

const run = (A, seed, faults) => simulate({ protocol: { A, ann }, seed, faults, onFailure: "report" });

function check(name, points, faultsOf) {
  const judge = (system, seed) => {
    const { states, failure, counts } = run(system.protocol, seed, faultsOf(seed));
    const passed = failure === undefined && states.ann.sum === 3;
    const message = failure?.message ?? "ann is told " + states.ann.sum + " after adding 3";
    const shown = () => grading.failingSimulation(run(system.withStates, seed, faultsOf(seed)), message);
    return { passed, message, shown, sent: counts.sent };
  };
  const outcome = ({ passed, message, shown }, seed) => {
    const found = shown();
    const wrongAt = found.traced.trace.events.findIndex(({ kind }) => kind === "deliver");
    return { passed, message, run: { ...found, wrongAt }, seed, keep: seed };
  };
  return {
    name,
    kind: "seeds",
    points,
    hint: "What does the server know after the last event?",
    again: (answer, seed) => outcome(judge(grading.systemFrom(answer, "server", []), seed), seed),
    run(answer, { seedOffset, isQuick, seed: only, onProgress }) {
      const system = grading.systemFrom(answer, "server", []);
      if (only !== undefined) return outcome(judge(system, only), only);
      const total = isQuick ? 3 : 200;
      let sent = 0;
      for (let done = 1; done <= total; done++) {
        const found = judge(system, seedOffset + done);
        if (!found.passed) return outcome(found, seedOffset + done);
        sent += found.sent;
        onProgress?.(done, total);
      }
      const measures = [{ name: "messages per addition", value: sent / total / 3, unit: "messages", par: 2 }];
      return { passed: true, message: "as expected", coverage: total + " seeds", ...(points === 5 && { measures }) };
    },
  };
}

const crashes = (every) => (seed) => (seed % every === 0 ? [crash("A", { atMs: 150, restartAtMs: 160 })] : []);

export default grading.staged({
  exports: ["server"],
  difference: "The solution saves the sum alone.",
  stages: [
    { title: "Count", hints: ["Add.", "Add, and reply."], checks: [check("the sum is right", 2, () => [])] },
    { title: "Crash", hints: ["Save.", "Save the sum."], checks: [check("the sum survives a rare crash", 3, crashes(50))] },
    { title: "Cost", hints: ["Send less.", "Send once."], checks: [check("the sum survives any crash", 5, crashes(1))] },
  ],
});
`;

/** Adds the exercise to a copy of the course. */
export function addTally(root: string): void {
  const files = {
    [`test/exercises/${id}.ts`]: stub,
    [`test/exercises/${id}.checks.ts`]: checks,
    [`solutions/${id}.ts`]: solution,
    [`solutions/${id}.stage-1.ts`]: forgetful,
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
}
