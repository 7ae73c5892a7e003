/** Judges `17-two-and-three-phase-commit/participant`: each rule by itself, then every run with a crash of the participant. */
import { grading, twoPhaseCommitWith } from "distlab";
import type { Data, ParticipantOut, ParticipantPhase, ParticipantRules, ParticipantState } from "distlab";

type Participant = { phase: ParticipantPhase };

function asked(answer: grading.Answer, phase: ParticipantPhase, canCommit = true) {
  const rule = answer.handler<ParticipantRules["asked"]>("asked");
  return grading.attempt(rule, { phase } as Participant, (out) => [canCommit, "C", out]);
}

function told(answer: grading.Answer, phase: ParticipantPhase, outcome: "commit" | "abort") {
  const rule = answer.handler<ParticipantRules["told"]>("told");
  return grading.attempt(rule, { phase } as Participant, (out) => [outcome, "C", out]);
}

function waited(answer: grading.Answer, phase: ParticipantPhase) {
  const rule = answer.handler<ParticipantRules["waited"]>("waited");
  return grading.attempt(rule, { phase } as Participant, (out) => ["C", out]);
}

type Tried = ReturnType<typeof asked>;

/** Whether the coordinator hears this. Other messages do no harm, but for a vote that says something else. */
const says = ({ sent }: Tried, wanted: "Acknowledgement" | "Inquiry"): boolean =>
  sent.some(({ message }) => (message as { kind: string }).kind === wanted);

/** What is on disk by the time of the first message; `nothing` if nothing is. */
function savedBeforeSaying({ effects }: Tried): string {
  const first = effects.findIndex(({ kind }) => kind === "send");
  const saves = effects.slice(0, first === -1 ? effects.length : first).filter(({ kind }) => kind === "save");
  const last = saves.at(-1) as { saved?: { record?: string } } | undefined;
  return last?.saved?.record ?? "nothing";
}

/** The votes among them. Other messages do no harm. */
const votes = ({ sent }: Tried): Data =>
  sent.flatMap(({ message }) =>
    (message as { kind: string }).kind === "Vote" ? [(message as { yes: boolean }).yes] : [],
  );

/** What is on disk after an abort before any yes. An empty disk says the same: after a crash it leads to an abort. */
function savedAfterLeaving({ saved }: Tried): string {
  const last = saved.at(-1) as { record?: string } | undefined;
  return last?.record ?? "abort";
}

/** The learner's participant in the library's two-phase commit, which looks after the timers. */
function commitWith(answer: grading.Answer) {
  const rules = {
    asked: answer.handler<ParticipantRules["asked"]>("asked"),
    told: answer.handler<ParticipantRules["told"]>("told"),
    waited: answer.handler<ParticipantRules["waited"]>("waited"),
  };
  return twoPhaseCommitWith({
    prepare(state: ParticipantState, yes, out, { coordinator, retryMs }) {
      rules.asked(state, yes, coordinator, out as unknown as ParticipantOut);
      out.cancelTimer("prepare");
      if (state.phase === "prepared") out.setTimer("inquire", [retryMs, retryMs]);
    },
    decision(state, outcome, out, { coordinator }) {
      rules.told(state, outcome, coordinator, out as unknown as ParticipantOut);
      out.cancelTimer("prepare");
      out.cancelTimer("inquire");
    },
    participantTimeout(state, _timer, out, { coordinator, retryMs }) {
      rules.waited(state, coordinator, out as unknown as ParticipantOut);
      if (state.phase === "prepared") out.setTimer("inquire", [retryMs, retryMs]);
    },
    participantRecovery(record, out, { retryMs }) {
      const phase = answer.call("restarted", record) as ParticipantPhase;
      if (phase === "prepared") out.setTimer("inquire", [retryMs, retryMs]);
      return phase;
    },
  });
}

export default grading.exercise({
  kind: "write",
  stateless: true,
  exports: ["asked", "told", "waited", "restarted"],
  hints: [
    "For each message that you send, ask: what will the coordinator do because of it? Will the participant still know after a crash what it said?",
    "With its yes, a participant gives up the right to abort. Before that, it may abort at any time.",
    "After an acknowledgement the coordinator may forget the transaction. So save the outcome before you acknowledge it.",
    'Change the phase, save it, and only then send. A participant that has voted repeats its vote if it is asked again. After a yes, `waited` does nothing but send an Inquiry. Acknowledge every outcome, even a repeated one. After a crash with nothing saved, the phase is "abort".',
  ],
  difference:
    "The reference solution also saves an abort if the participant has not voted yes, although an empty disk would mean the same. And after a commit it does not reply to a coordinator that asks for a vote again.",
  checks: [
    grading.example({
      name: "a yes still holds after a crash",
      points: 2,
      hint: "Suppose the participant crashes right after its vote. What does it know after the restart?",
      run(answer) {
        const tried = asked(answer, "working");
        grading.expectEqual(votes(tried), [true], "the votes that it sends when it is asked and can commit");
        grading.expectEqual(
          [tried.state.phase, savedBeforeSaying(tried)],
          ["prepared", "prepared"],
          "its phase, and what was saved when it sent its yes",
        );
      },
    }),
    grading.example({
      name: "a no is an abort at once",
      points: 1,
      hint: "Can the transaction still commit after this vote?",
      run(answer) {
        const no = asked(answer, "working", false);
        grading.expectEqual(
          [votes(no), no.state.phase, savedAfterLeaving(no)],
          [[false], "abort", "abort"],
          "its votes, its phase and what it has saved, when it cannot commit",
        );
      },
    }),
    grading.example({
      name: "a participant that is asked again votes according to its phase",
      points: 1,
      hint: "What has this participant already said or decided before it is asked again?",
      run(answer) {
        for (const canCommit of [false, true]) {
          const when = `when it is asked again and canCommit is ${canCommit}`;
          const yes = asked(answer, "prepared", canCommit);
          grading.expectEqual(
            [votes(yes), yes.state.phase],
            [[true], "prepared"],
            `votes and phase after a yes, ${when}`,
          );
          const no = asked(answer, "abort", canCommit);
          grading.expectEqual(
            [votes(no), no.state.phase],
            [[false], "abort"],
            `votes and phase after an abort, ${when}`,
          );
          const done = asked(answer, "commit", canCommit);
          const keeps = done.state.phase === "commit" && !(votes(done) as boolean[]).includes(false);
          grading.expectTrue(keeps, `after a commit it votes no or changes its phase, ${when}`);
          const { record } = (done.saved.at(-1) ?? { record: "commit" }) as { record: string };
          grading.expectEqual(record, "commit", `what is saved after a commit, ${when}`);
        }
      },
    }),
    grading.example({
      name: "a participant that waits too long aborts if it has not voted; after a yes it only asks for the outcome",
      points: 1,
      hint: "In this phase, can the other nodes have committed?",
      run(answer) {
        const free = waited(answer, "working");
        grading.expectEqual(
          [free.state.phase, savedAfterLeaving(free)],
          ["abort", "abort"],
          "its phase and what it has saved, when it waited and was never asked",
        );
        const bound = waited(answer, "prepared");
        grading.expectEqual(
          [bound.state.phase, says(bound, "Inquiry"), (votes(bound) as boolean[]).includes(false)],
          ["prepared", true, false],
          "its phase, whether it sends an Inquiry, and whether it votes no, when it waited after a yes",
        );
      },
    }),
    grading.example({
      name: "waiting does not change an outcome that is known",
      points: 1,
      hint: "Is there anything left to decide in this phase?",
      run(answer) {
        grading.expectTrue(waited(answer, "prepared").sent.length > 0, "it does nothing when it waits after a yes");
        for (const outcome of ["commit", "abort"] as const) {
          const { state, saved } = waited(answer, outcome);
          const onDisk = (saved.at(-1) as { record?: string } | undefined)?.record ?? outcome;
          grading.expectEqual(
            [state.phase, onDisk],
            [outcome, outcome],
            `its phase and what is saved, when it waits after ${outcome}`,
          );
        }
      },
    }),
    grading.example({
      name: "the outcome is acknowledged every time, and still known after a crash",
      points: 2,
      hint: "What does the coordinator need to hear, and what would the participant know if it crashed right after saying it?",
      run(answer) {
        for (const outcome of ["commit", "abort"] as const) {
          const tried = told(answer, "prepared", outcome);
          grading.expectEqual(
            [tried.state.phase, savedBeforeSaying(tried), says(tried, "Acknowledgement")],
            [outcome, outcome, true],
            `its phase, what was saved before its reply, and whether it acknowledges, when it is told "${outcome}"`,
          );
          const again = told(answer, outcome, outcome);
          grading.expectEqual(
            [again.state.phase, says(again, "Acknowledgement")],
            [outcome, true],
            `its phase, and whether it acknowledges, when it is told "${outcome}" again`,
          );
        }
        const early = told(answer, "working", "abort");
        grading.expectEqual(
          [early.state.phase, says(early, "Acknowledgement")],
          ["abort", true],
          'its phase, and whether it acknowledges, when it is told "abort" before it was asked to vote',
        );
      },
    }),
    grading.example({
      name: "after a crash it continues from what it saved",
      points: 1,
      hint: "With this record on its disk, what may the participant have told the coordinator before the crash?",
      run: (answer) =>
        grading.expectEqual(
          ["nothing", "prepared", "commit", "abort"].map((record) => answer.call("restarted", record)),
          ["abort", "prepared", "commit", "abort"],
          'its phases after a crash, with "nothing", "prepared", "commit" and "abort" saved',
        ),
    }),
    grading.exhaustive({
      name: "in every run with a crash, no two nodes decide differently, and every node can still decide in the end",
      points: 3,
      hint: "The crash can come between any two effects of one rule. At that moment, what has been sent, and what has been saved?",
      explore: (answer) => ({
        protocol: commitWith(answer)({ participants: 2, votes: { P1: "either" } }),
        time: "asynchronous",
        firings: 1,
        faults: { crashes: { P1: 1 }, restarts: { P1: 1 } },
      }),
    }),
  ],
});
