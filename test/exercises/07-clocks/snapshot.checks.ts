/** Judges `07-clocks/snapshot`: each rule by itself, then every order of arrival on links that keep their order. */
import { chandyLamportWith, grading } from "distlab";
import type { ChandyLamportConfig, ChandyLamportOptions, ChandyLamportState, SnapshotAnswer } from "distlab";

const config: ChandyLamportConfig = {
  members: ["A", "B", "C"],
  money: 100,
  amount: 10,
  payments: 5,
  payEveryMs: [5, 15],
  initiators: ["A"],
  recordAtMs: 50,
};

const branch = (money: number): ChandyLamportState => ({ self: "A", money, paymentsLeft: 0, recorded: null });

const recordIt = (answer: grading.Answer, state: ChandyLamportState) =>
  grading.attempt(answer.handler<SnapshotAnswer["record"]>("record"), state, (out) => [out, config]);
const mark = (answer: grading.Answer, state: ChandyLamportState, from: string) =>
  grading.attempt(answer.handler<SnapshotAnswer["marker"]>("marker"), state, (out) => [from, out, config]);
const pay = (answer: grading.Answer, state: ChandyLamportState, amount: number, from: string): ChandyLamportState =>
  grading.attempt(answer.handler<SnapshotAnswer["payment"]>("payment"), state, (out) => [amount, from, out]).state;

/** The payments in transit from `from`, as the snapshot has them. */
const onItsWay = (state: ChandyLamportState, from: string): number =>
  (state.recorded?.links?.[from] ?? []).reduce((sum, amount) => sum + amount, 0);

/** The branch after it has recorded, which it must have done for the other rules to be tried. */
function recorded(answer: grading.Answer, money: number): ChandyLamportState {
  const { state } = recordIt(answer, branch(money));
  grading.expectTrue(state.recorded !== null, "after record, state.recorded is still null");
  return state;
}

function everyOrder(answer: grading.Answer, options: ChandyLamportOptions) {
  const bank = chandyLamportWith({
    record: answer.handler<SnapshotAnswer["record"]>("record"),
    marker: answer.handler<SnapshotAnswer["marker"]>("marker"),
    payment: answer.handler<SnapshotAnswer["payment"]>("payment"),
  })({ money: 1, amount: 1, ...options });
  const { safety, liveness } = bank.contract!;
  return { protocol: bank, properties: [...safety, ...liveness], network: "ordered" as const };
}

export default grading.exercise({
  kind: "write",
  stateless: true,
  exports: ["record", "marker", "payment"],
  hints: [
    {
      text: "`record` stores the present `state.money` and waits for a marker from every other branch. It sends its own markers at once.",
      checks: ["records its money"],
    },
    {
      text: "A link delivers messages in the order in which they were sent. If a payment arrives ahead of the sender's marker, it was sent before the sender recorded its money, so the recorded amount does not include it. A payment that arrives after the marker is still included in the amount that the sender recorded.",
      checks: ["in transit", "after one marker", "two branches", "three branches"],
    },
    {
      text: "`payment` always raises `state.money`. If this branch has recorded its state and is still waiting for the sender's marker, also append the amount to the sender's list in `links`.",
      checks: ["before the snapshot", "in transit"],
    },
    "`record` sets `state.recorded` to `{ money, links, awaiting }` and sends a marker to every other branch. `marker` removes only its sender from `awaiting`, and sends nothing.",
  ],
  difference:
    "The reference solution keeps each payment in transit. Their sum would be enough to check the total, but the list also shows which payments they were.",
  checks: [
    grading.example({
      name: "the branch records its money and sends each other branch one marker",
      points: 2,
      hint: "What does the task ask a branch to store and to send when it records?",
      run(answer) {
        const { state, sent } = recordIt(answer, branch(70));
        grading.expectEqual(state.recorded?.money ?? null, 70, "recorded.money of A, which has 70");
        grading.expectEqual([...(state.recorded?.awaiting ?? [])].toSorted(), ["B", "C"], "recorded.awaiting");
        grading.expectEqual(sent.map(({ to }) => to).toSorted(), ["B", "C"], "the branches to which A sends a message");
        const kinds = [...new Set(sent.map(({ message }) => (message as { kind?: string } | null)?.kind ?? null))];
        grading.expectEqual(kinds, ["Marker"], "the kinds of these messages");
        grading.expectEqual(state.money, 70, "state.money of A after record");
      },
    }),
    grading.example({
      name: "before the snapshot, a payment only changes the money",
      points: 1,
      hint: "No snapshot has begun at this branch. What has the payment changed?",
      run(answer) {
        const paid = pay(answer, branch(70), 10, "B");
        grading.expectEqual(
          [paid.money, paid.recorded],
          [80, null],
          "state.money and state.recorded of A, which had 70 and gets 10",
        );
      },
    }),
    grading.example({
      name: "payments in transit are recorded",
      points: 2,
      hint: "Which of these payments were in transit when A recorded? Follow each of them through your state.",
      run(answer) {
        const once = pay(answer, recorded(answer, 70), 10, "B");
        const twice = pay(answer, pay(answer, pay(answer, once, 5, "B"), 7, "C"), 10, "B");
        grading.expectEqual(twice.money, 102, "state.money of A, which had 70 and got 10, 5, 7 and 10");
        grading.expectEqual(twice.recorded!.money, 70, "recorded.money after these payments");
        grading.expectEqual(
          onItsWay(twice, "B"),
          25,
          "the sum of recorded.links.B after B paid 10 and 5, C paid 7, and B paid 10",
        );
        grading.expectEqual(onItsWay(twice, "C"), 7, "the sum of recorded.links.C");
        const poor = pay(answer, recorded(answer, 0), 10, "B");
        const what = "recorded.money and the sum of recorded.links.B of A, which had 0 and then gets 10";
        grading.expectEqual([poor.recorded?.money ?? null, onItsWay(poor, "B")], [0, 10], what);
      },
      largeCase(answer) {
        let state = recorded(answer, 70);
        for (let count = 0; count < 300; count++) state = pay(answer, state, 1, "B");
        grading.expectEqual(
          onItsWay(state, "B"),
          300,
          "the money in transit from B, after 300 payments of 1 before B's marker",
        );
      },
    }),
    grading.example({
      name: "after one marker, each payment is still counted exactly once",
      points: 1,
      hint: "Which links are still open after B's marker, and over which link does each payment come?",
      run(answer) {
        const marked = mark(answer, recorded(answer, 70), "B");
        grading.expectEqual(
          marked.sent.length,
          0,
          "the number of messages that A sends when B's marker arrives after its own record",
        );
        grading.expectEqual(marked.state.recorded!.awaiting, ["C"], "recorded.awaiting");
        const paid = pay(answer, pay(answer, marked.state, 10, "B"), 7, "C");
        grading.expectEqual(paid.money, 87, "state.money of A, which had 70 and got 10 and 7");
        grading.expectEqual(
          onItsWay(paid, "B"),
          0,
          "the sum of recorded.links.B, after a payment of 10 that followed B's marker",
        );
        grading.expectEqual(
          onItsWay(paid, "C"),
          7,
          "the sum of recorded.links.C, after a payment of 7 before C's marker",
        );
      },
    }),
    grading.exhaustive({
      name: "two branches that both begin, with two payments each, in every order",
      points: 3,
      hint: "Add up all recorded money in the run. Which payment is counted twice, or not at all? If the snapshot is never complete, which branch is still in `awaiting`?",
      explore: (answer) => everyOrder(answer, { members: 2, payments: 2, initiators: ["A", "B"] }),
    }),
    grading.exhaustive({
      name: "three branches with one payment each, in every order",
      points: 3,
      hint: "For each branch in the run: when did it record, and which of its links are open at each payment?",
      explore: (answer) => everyOrder(answer, { members: 3, payments: 1 }),
    }),
  ],
});
