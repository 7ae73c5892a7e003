/** A narrated run under a reader's changes: it settles, skips only impossible faults, and survives a moved slider. */
import { crash, drop, pause, player, restart, sequential, service, simulate, tell } from "distlab";
import { withChanges } from "../../../../lib/explain/what-if/changes";
import type { Fault, Narrator, Run } from "distlab";
import type { RunChange } from "../../../../lib/explain/what-if/intervention";
import { expect, test } from "vitest";
import { checksumOf } from "../../../../app/page/model/share-link";
import { answerRequest, type ChangedRun } from "../../../../lib/explain/what-if";

const counter = service({ state: { count: 0 }, requests: { add: (state) => ++state.count } });

function runOf({ retryMs = 120, latencyMs = 10, faults = [] as Fault[] } = {}): Run {
  const Ann = sequential({ retryMs, main: () => counter.at("B").add() });
  return simulate({ protocol: { Ann, B: counter }, network: { latencyMs }, faults, untilMs: 50 });
}

const impatient: Narrator = {
  step: tell.call,
  label: (_, request) => (request ? "added" : undefined),
  ending: (end) => tell.waiting(end) || `B counts ${Object(end.states["B"]).count}.`,
  challenge: { text: "Count twice.", actions: ["drop"], isMet: ({ states }) => Object(states["B"]).count > 1 },
};
const nameOf = (run: Run, narrator: Narrator = { ...impatient, pending: tell.pending }): string =>
  /data-distlab-player="(\w+)"/.exec(player(run, { narrator }).toMimeBundle()["text/html"] as string)![1]!;
const changed = (name: string, ...changes: RunChange[]) =>
  answerRequest({ player: name, changes, event: 0, show: true }) as ChangedRun;
const endingOf = ({ model: { narration } }: ChangedRun) => [narration!.stops.at(-1)!.text, narration!.isUnsettled];
const lostReply = { at: 11, kind: "drop", message: 2 } as const;
const waits = "Ann still waits for an answer from B.";

test("a run goes on until it has settled, and its link has the checksum of the run that did not", () => {
  const [short, settled] = [changed(nameOf(runOf(), impatient), lostReply), changed(nameOf(runOf()), lostReply)];
  expect([endingOf(short)[0], endingOf(settled)]).toEqual([waits, ["B counts 2.", undefined]]);
  expect(checksumOf(settled)).toBe(checksumOf(short));
  expect(settled.story).toEqual(["“added” from B to Ann is lost at 11 ms"]);
});

test("at the bound a story still waits and can be kept going, whereas a hopeless wait gets its reason", () => {
  const name = nameOf(runOf({ retryMs: 300 }));
  expect(endingOf(changed(name, lostReply))).toEqual([`This is not over yet. ${waits}`, true]);
  const longer = answerRequest({
    player: name,
    changes: [lostReply],
    event: 0,
    change: { kind: "wait" },
  }) as ChangedRun;
  expect(endingOf(longer)).toEqual(["B counts 2.", undefined]);
  expect(endingOf(changed(name, { at: 1, kind: "crash", node: "B" }))).toEqual([`${waits} B is down.`, undefined]);
  expect(endingOf(changed(name, { at: 1, kind: "crash", node: "B", forMs: 900 }))[1]).toBe(true);
});

test("a task is earned only by one of its actions, in a run that did not meet it anyway", () => {
  const challenges = [
    changed(nameOf(runOf()), lostReply),
    changed(nameOf(runOf()), { at: 1, kind: "duplicate", message: 1 }),
    changed(nameOf(runOf({ retryMs: 15 })), lostReply),
  ].map(({ model }) => model.narration!.challenge);
  expect(challenges).toMatchObject([true, false, false].map((isEarned) => ({ isMet: true, isEarned })));
});

test.each([
  ["pause 30, resume 40", [pause("B", { atMs: 30, untilMs: 40 })]],
  ["crash 30, start 40", [crash("B", { atMs: 30, restartAtMs: 40 })]],
  ["crash 30, start 45", [crash("B", { atMs: 30 }), restart("B", { atMs: 45 })]],
])("the run's own “%s” is skipped only while the reader keeps the node down", (own, faults) => {
  const faultsAfter = (...changes: RunChange[]): string =>
    withChanges(runOf({ faults }), changes)
      .run.trace.events.flatMap(({ kind, at }) => (at > 20 ? `${kind} ${at}` : []))
      .join(", ");
  const down = { at: 21, kind: "crash", node: "B" } as const;
  expect(faultsAfter(down)).toBe("crash 21");
  expect(faultsAfter(down, { at: 35, kind: "restart", node: "B" })).toBe("crash 21, start 35");
  expect(faultsAfter(down, { at: 25, kind: "restart", node: "B" })).toBe(`crash 21, start 25, ${own}`);
  expect(faultsAfter({ ...down, forMs: 4 })).toBe(`crash 21, start 25, ${own}`);
});

test("a link that counted a skipped pause among the faults still repairs its cut", () => {
  const { story } = withChanges(runOf({ faults: [pause("B", { atMs: 30, untilMs: 40 })] }), [
    { at: 1, kind: "crash", node: "B" },
    { at: 2, kind: "cut", from: ["Ann"], to: ["B"] },
    { at: 3, kind: "heal", cut: 2 },
  ]);
  expect(story.at(-1)).toBe("the cut from Ann to B is repaired at 3 ms");
});

test("a cut is still repaired in a run that has another number of faults", () => {
  const changes: RunChange[] = [
    { at: 2, kind: "cut", from: ["Ann"], to: ["B"] },
    { at: 3, kind: "heal", cut: 0 },
  ];
  const paused = nameOf(runOf({ faults: [pause("B", { atMs: 30, untilMs: 40 })] }));
  expect(answerRequest({ player: paused, event: 0, carry: { player: nameOf(runOf()), changes } })).toMatchObject({
    leftOut: [],
    run: { changes: [changes[0], { ...changes[1], cut: 1 }] },
  });
});

test("a lost message is found again in a slower run, and reported where it is not sent", () => {
  const carry = { player: nameOf(runOf()), changes: [lostReply] };
  const carriedTo = (run: Run) => answerRequest({ player: nameOf(run), event: 0, carry });
  expect(carriedTo(runOf({ latencyMs: 20 }))).toMatchObject({
    leftOut: [],
    run: { changes: [{ ...lostReply, at: 21 }] },
  });
  expect(carriedTo(runOf({ faults: [drop({ from: "Ann", to: "B", nth: 1 })] }))).toEqual({
    kind: "carried",
    leftOut: [0],
  });
});
