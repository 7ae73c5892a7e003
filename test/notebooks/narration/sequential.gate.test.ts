/** A narrator of sequential code, made of the shared sentences: what it tells, and what happens when it fails. */
import {
  narrate,
  partition,
  player,
  raftElection,
  raftElectionNarrator,
  clock,
  sequential,
  service,
  simulate,
  tell,
} from "distlab";
import { playerModel } from "../../../lib/draw/player/whole-model";
import type { Narrator } from "distlab";
import type { RunChange } from "../../../lib/explain/what-if/intervention";
import { expect, test } from "vitest";
import { machinesMoment } from "../../../lib/draw/machines/moment";
import type { NarratedModel } from "../../../lib/draw/narration/node-labels";
import { paintNarrated } from "../../../lib/draw/narration/paint";
import { layOutNarrated } from "../../../lib/draw/narration/node-layout";
import { endOfStep } from "../../../lib/base/trace/moments";
import { answerRequest } from "../../../lib/explain/what-if";
import { judge, withRandomFaults } from "./judge";

const account = service({
  state: { balance: 100 },
  requests: { pay: (state, { amount }: { amount: number }) => (state.balance -= amount) },
});
const Ann = sequential({
  retryMs: 60,
  *main(node) {
    yield* account.at("P1").pay({ amount: 30 });
    yield* node.within(100, account.at("P2").pay({ amount: 30 }));
  },
});
const run = simulate({
  protocol: { Ann, P1: account, P2: account },
  network: { latencyMs: 10 },
  faults: [partition([["P2"]], { atMs: 15 })],
  untilMs: 200,
});

const narrator: Narrator<typeof run> = {
  names: { P1: "the bank", P2: "the branch" },
  step: (step) => tell.fault(step) ?? tell.loss(step) ?? tell.call(step),
  ending: (end) => `The branch has £${end.states.P2.balance}. ${tell.waiting(end)}`,
  machine(node, { states, timer }) {
    if (node === "P1" || node === "P2") return [{ text: `£${states[node].balance}`, icon: "disk" }];
    const patience = timer(node, "sleep");
    return [patience && { text: "waits", timer: patience }];
  },
  label: (message, request) => (request ? `£${message.result} left` : undefined),
  challenge: { text: "Make the branch pay.", isMet: ({ states }) => states.P2.balance < 100 },
};

test("a run with a cut cable is told in numbered stops, also without scripts", () => {
  const picture = player(run, { narrator });
  expect(String(picture).split("\n").slice(1)).toEqual([
    "1. (0 ms) Ann sends “pay 30” to the bank.",
    "2. (10 ms) The bank gets “pay 30” from Ann, and answers “£70 left”.",
    "3. (15 ms) The network is cut: it separates the branch from Ann and the bank.",
    "4. (20 ms) Ann gets “£70 left” from the bank, and sends “pay 30” to the branch.",
    "5. (20 ms) The message “pay 30” from Ann to the branch is lost: the link is cut.",
    "6. (80 ms) Ann has had no answer from the branch for 60 ms, so it sends “pay 30” again.",
    "7. (120 ms) Ann has had no answer from the branch for 100 ms, so it stops waiting.",
    "8. (120 ms) The branch has £100.",
  ]);
  expect(picture.toSvg()).toContain(">8.</text>");
  const { stops, facts } = playerModel(run, { narrator }).narration!;
  expect(stops[1]).toMatchObject({ lanes: [1, 0], arrows: [0, 1] });
  expect(facts).toContainEqual({ text: "waits", timer: { setAt: 20, dueAt: 120 } });
});

test("the shared sentences are true in runs with faults, and a narrator that assumes the result is caught", () => {
  const runs = Array.from({ length: 40 }, (_, seed) => simulate(withRandomFaults(run, seed)));
  const wrongOf = (teller: Narrator) =>
    runs.flatMap(
      (one) =>
        judge(one, teller, {
          opposites: [],
          claims: [[/The branch has £(\d+)\./, (_, pounds) => (Object(one.saved["P2"]).balance ?? 100) === +pounds]],
        }).wrong,
    );
  expect(wrongOf(narrator)).toEqual([]);
  expect(wrongOf({ ...narrator, ending: () => "The branch has £100." })).not.toEqual([]);
});

test("a changed run goes on for longer, is told anew, and notices success", () => {
  const [, name] = /data-distlab-player="(\w+)"/.exec(player(run, { narrator }).toMimeBundle()["text/html"] as string)!;
  const changes: RunChange[] = [
    { at: 21, kind: "pause", node: "P1" },
    { at: 50, kind: "heal", cut: 0 },
  ];
  const answer = answerRequest({ player: name!, changes, event: 0, show: true });
  expect(answer).toMatchObject({
    story: ["the bank pauses at 21 ms", "the cut that isolates the branch is repaired at 50 ms"],
    code: expect.stringMatching(/untilMs: 251[^]*untilMs: 250$/),
    model: { narration: { challenge: { isMet: true } } },
  });
});

test("where a narrator throws, the plain caption stands; a malformed one is refused; one that is not drawn is not asked", () => {
  let calls = 0;
  const fail = (): never => {
    throw new Error(`call ${++calls}`);
  };
  const picture = player(run, { narrator: { step: fail, ending: fail, machine: fail, label: fail } });
  expect(calls).toBe(0);
  expect(String(picture)).toMatch(/pay · Ann → P1[^]*The network is cut[^]*The run ends/);
  expect(() => player(run, { narrator: { ...narrator, rules: ["a", "b", "c"] } })).toThrow(/at most two/);
});

/** The first message in the picture of each stop that goes to this lane. */
function paintedTo(lane: number, teller: Narrator<typeof run>) {
  const model = playerModel(run, { narrator: teller }) as NarratedModel;
  return model.narration.stops.map((stop) => {
    const position = { index: stop.step, at: stop.at, isMoving: false };
    const picture = paintNarrated(model, layOutNarrated(model, false), machinesMoment(model, position), position, stop);
    return picture.messages.find(({ point }) => point.arrow.to === lane)?.point;
  });
}

test("a message never moves backwards, and is not drawn as lost before that is told", () => {
  const [, asArrow, asDot] = paintedTo(0, narrator);
  expect(asDot!.share).toBeGreaterThan(asArrow!.share);
  const [sent, lost] = paintedTo(2, narrator).slice(3);
  expect([sent!.state, lost!.state]).toEqual(["on its way", "lost"]);
});

test.each([
  ["messages", { step: () => ({ text: "Paid.", messages: [undefined] }) }],
  ["nodes", { ending: () => ({ text: "Paid.", nodes: "Ann" }) }],
  ["tally.from", { machine: () => [{ text: "votes", tally: { of: 3, needed: 2 } }] }],
])("a narrator's malformed %s is reported, and the run is still drawn", (name, part) => {
  const broken = { ...narrator, ...Object(part) };
  expect(playerModel(run, { narrator: broken }).layout.notes.at(-1)!.text).toContain(name);
  expect(() => paintedTo(0, broken)).not.toThrow();
});

test("fixed stops tell a bare trace", () => {
  const event = run.trace.events.findIndex(({ kind }) => kind === "deliver");
  const model = playerModel(
    { trace: run.trace, protocols: {} },
    { stops: [{ event, text: "P1 pays.", messages: [1] }] },
  );
  expect(model).toMatchObject({
    first: 1,
    picture: "machines",
    narration: { stops: [{ at: 10, lanes: [1], arrows: [0] }] },
  });
});

test("steps include the sends after a lost message, and timers are due when they fire, also on a drifting clock", () => {
  const lossy = simulate({
    protocol: raftElection(),
    network: { loss: 0.6 },
    faults: [clock("A", { driftPpm: 400_000 })],
    untilMs: 1000,
  });
  const firings = narrate(lossy, raftElectionNarrator).steps.filter(({ event }) => event.kind === "timer");
  expect(firings.map(({ node }) => node)).toContain("A");
  for (const { event, fired } of firings) {
    const first = lossy.trace.events.indexOf(event);
    const sends = lossy.trace.events.slice(first, endOfStep(lossy, first) + 1).filter(({ kind }) => kind === "send");
    expect([sends.length, fired?.dueAt]).toEqual([4, event.at]);
  }
});
