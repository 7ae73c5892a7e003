/** Judges `17-two-and-three-phase-commit/three-phase-termination`: each rule by itself, then every run with three crashes. */
import { grading, threePhaseCommitWith, threePhaseRules } from "distlab";
import type { CommitPhase, SilenceStep } from "distlab";

const members = ["C", "P1", "P2", "P3"];

function silence(answer: grading.Answer, self: string, phase: CommitPhase, leader: string): SilenceStep {
  return answer.call("silence", self, phase, leader, members) as unknown as SilenceStep;
}

const terminate = (answer: grading.Answer, ...phases: CommitPhase[]) =>
  answer.call("terminate", phases) as "commit" | "abort" | "precommit";

/** What a decision comes to: where no node is uncertain, "precommit" has nothing to do before it commits. */
const effect = (decision: "commit" | "abort" | "precommit", phases: readonly CommitPhase[]) =>
  decision === "precommit" && !phases.includes("uncertain") ? "commit" : decision;

/** Phases that nodes may have at the same time: a precommit excludes an abort, and no commit comes before it. */
const worlds: readonly (readonly CommitPhase[])[] = [
  ["uncertain", "working", "abort"],
  ["uncertain", "precommitted"],
  ["precommitted", "commit"],
];

/** The learner's rules in the library's three-phase commit. The library's own rule then asks the next leader, or takes over. */
function commitWith(answer: grading.Answer) {
  return threePhaseCommitWith({
    terminate: (phases) => terminate(answer, ...phases),
    silence(state, out, config) {
      const leader = config.members[state.leader] ?? config.members.at(-1)!;
      const step = answer.call("silence", state.self, state.phase, leader, [
        ...config.members,
      ]) as unknown as SilenceStep;
      if (step.kind === "decide") {
        state.phase = step.outcome;
        out.save({ record: step.outcome });
        return;
      }
      state.leader = config.members.indexOf(step.kind === "ask" ? step.next : state.self) - 1;
      threePhaseRules.silence(state, out, config);
    },
  });
}

export default grading.exercise({
  kind: "write",
  stateless: true,
  exports: ["silence", "terminate"],
  hints: [
    {
      text: "Go through the phases. If one node is in this phase, which outcome can no node have reached, not even a crashed one?",
      checks: ["one node's phase", "every combination"],
    },
    {
      text: "A precommitted node must not commit alone: an uncertain node would decide without knowing of the precommit.",
      checks: ["with precommitted", "up to three"],
    },
    { text: "If the next node in line is silent too, the node after it takes over.", checks: ["any leader"] },
    '`silence`: the node after `leader` in `members` takes over, and the others ask it. `terminate`: follow a known commit or abort; otherwise "precommit" if any node is precommitted, and "abort" if none is.',
    {
      text: "Every node must choose the same successor without a message. They all know the order of `members`.",
      checks: ["coordinator is silent"],
    },
  ],
  difference: "In the reference solution, a node that has not voted yet aborts alone. It needs no new leader for that.",
  checks: [
    grading.example({
      name: "all nodes agree on who leads when the coordinator is silent",
      points: 2,
      hint: "Whose turn is it to lead when C is silent?",
      run(answer) {
        const steps = [
          silence(answer, "P1", "uncertain", "C"),
          silence(answer, "P3", "uncertain", "C"),
          silence(answer, "P2", "precommitted", "C"),
          silence(answer, "P1", "precommitted", "C"),
        ];
        grading.expectEqual(
          steps,
          [{ kind: "take over" }, { kind: "ask", next: "P1" }, { kind: "ask", next: "P1" }, { kind: "take over" }],
          "what uncertain P1, uncertain P3, precommitted P2 and precommitted P1 do when C is silent",
        );
      },
    }),
    grading.generated({
      name: "all nodes agree on who leads when any leader is silent",
      points: 2,
      hint: "Whose turn is it to lead when this node is silent?",
      input(random): [string, CommitPhase, string, string[]] {
        const all = [...grading.anyNames(random, 3 + random.index(4))];
        const leader = random.index(all.length - 1);
        const self = leader + 1 + random.index(all.length - leader - 1);
        return [all[self]!, random.pick(["uncertain", "precommitted"]), all[leader]!, all];
      },
      expected(self, _phase, leader, all) {
        const next = all[all.indexOf(leader) + 1]!;
        return next === self ? { kind: "take over" } : { kind: "ask", next };
      },
      call(answer, [self, phase, leader, all]) {
        const step = answer.call("silence", self, phase, leader, all) as SilenceStep | null;
        // The last node in line has no one to ask or to tell. It may decide at once what it would decide as the leader.
        const isAlone = all.indexOf(leader) === all.length - 2;
        const alone = phase === "precommitted" ? "commit" : "abort";
        return isAlone && step?.kind === "decide" && step.outcome === alone ? { kind: "take over" } : step;
      },
      describe: ([self, phase, leader, all]) =>
        `members ${all.join(", ")}: ${self} is ${phase}, and ${leader} is silent`,
    }),
    grading.example({
      name: "one node's phase can decide for all",
      points: 2,
      hint: "With these phases among the living nodes, which outcome can a crashed node have reached?",
      run(answer) {
        const committed: readonly CommitPhase[] = ["commit", "precommitted"];
        grading.expectEqual(
          [
            terminate(answer, "uncertain", "abort", "uncertain"),
            effect(terminate(answer, ...committed), committed),
            effect(terminate(answer, ...committed.toReversed()), committed),
          ],
          ["abort", "commit", "commit"],
          "the decisions when one node has aborted, and when one has committed",
        );
        grading.expectEqual(
          [
            terminate(answer, "uncertain", "uncertain"),
            terminate(answer, "uncertain", "working"),
            terminate(answer, "uncertain"),
          ],
          ["abort", "abort", "abort"],
          "the decisions when no node is precommitted",
        );
      },
    }),
    grading.example({
      name: "with precommitted nodes, the decision is safe even if the new leader crashes",
      points: 2,
      hint: "Suppose the leader acts on your decision and crashes half-way. What do the remaining nodes decide?",
      run(answer) {
        const found = [
          terminate(answer, "uncertain", "uncertain", "precommitted"),
          terminate(answer, "precommitted", "uncertain", "uncertain"),
        ];
        grading.expectEqual(found, ["precommit", "precommit"], "the decisions when one of three nodes is precommitted");
        const all = terminate(answer, "precommitted", "precommitted");
        grading.expectTrue(all !== "abort", "it aborts when all living nodes are precommitted");
      },
    }),
    grading.example({
      name: "the decision is right for every combination of phases of up to five nodes",
      points: 1,
      hint: "With these phases among the living nodes, which outcome can a crashed node have reached?",
      run(answer) {
        let tried = 0;
        for (const world of worlds) {
          for (let length = 1; length <= 5; length++) {
            for (let code = 0; code < world.length ** length; code++) {
              const phases = Array.from(
                { length },
                (_, place) => world[Math.floor(code / world.length ** place) % world.length]!,
              );
              const found = effect(terminate(answer, ...phases), phases);
              const expected = effect(threePhaseRules.terminate(phases), phases);
              grading.expectEqual(found, expected, `the decision for ${phases.join(", ")}`);
              tried += 1;
            }
          }
        }
        return `${tried} cases`;
      },
    }),
    grading.exhaustive({
      name: "up to three of four nodes crash: the others always decide, and never differently from any other node",
      points: 4,
      hint: "Read the run backwards. What did the last node that decided know, and what did it not know?",
      explore: (answer) => ({
        protocol: commitWith(answer)({ participants: 3, votes: { P3: "either" } }),
        faults: { crashes: 3 },
      }),
    }),
  ],
});
