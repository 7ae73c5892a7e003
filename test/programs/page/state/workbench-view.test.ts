/** What the workbench shows for each kind of result, and what its controls do. */
// @vitest-environment-options { "ownProcess": "workbench-view" }
import { EditorView, type DecorationSet } from "@codemirror/view";
import { describe, expect, onTestFinished, test } from "vitest";
import {
  all,
  answer,
  cellOf,
  chapter,
  check,
  checkCell,
  drawingOf,
  editor,
  finish,
  fire,
  id,
  movePlayerTo,
  onDay,
  press,
  read,
  recordingOf,
  reportFirst,
  setState,
  server,
  settled,
  show,
  stepOf,
  useBackend,
} from "./exercise-page";
import { fingerprintOf } from "../../../../app/notebook/fingerprint";
import type { ExerciseState } from "../../../../app/page/client/course";
import { openSessions } from "../../../../app/page/state/exercises/exercise-session";
import { preloadedExerciseStates } from "../../../../app/page/state/exercises/grading";
import { route } from "../../../../app/page/state/navigation/route";
import { ticksOf } from "../../../../lib/course/grading/complaints";
import { checkStoppedMessage } from "../../../../lib/course/grading/processes/messages";
import type { CheckResult } from "../../../../lib/course/grading/result";
import type { LabEvidence, Storyboard } from "../../../../lib/course/labs/evidence";
import { failing, frameOf, labResultOf, passing, runOf, stageTitles } from "../../../grading/answers/results";

const atStage = (number: number) => ({ stageTitles, stage: { number, count: 3, title: stageTitles[number - 1]! } });
const cells = [cellOf("rules", "## Stage 2\n\nSurvive\na crash.\n\nAny crash."), checkCell];
const open = (state: Partial<ExerciseState> = {}) => show("workbench", { ...atStage(2), ...state }, cells);
const version = (text: string, stagesPassed: number) => ({ fingerprint: fingerprintOf(text), stagesPassed });
/** The right side, without the chapter's text. */
const pane = () => read(".outcome > :not(div.specification)");
const tabs = () =>
  all(".stage-tabs button").map(
    (tab) => `${tab.getAttribute("aria-label")}${tab.matches('[aria-current="true"]') ? " (open)" : ""}`,
  );
const caretLine = () => editor.state.doc.lineAt(editor.state.selection.main.head).number;

function marks(): string[] {
  const found: string[] = [];
  const { doc } = editor.state;
  for (const set of editor.state.facet(EditorView.decorations) as DecorationSet[])
    set.between(
      0,
      doc.length,
      (from, _to, { spec }) =>
        void found.push(`${doc.lineAt(from).number} ${spec.class} ${spec.attributes["data-label"] ?? ""}`.trim()),
    );
  return found;
}

const x = { text: "x", detail: "e1" };
const storyboard: Storyboard = {
  subject: "position 12",
  steps: 31,
  columns: [
    { title: "A's log", node: "A", headings: ["11", "12"] },
    { title: "rows", node: "db-1" },
  ],
  frames: [
    frameOf(0, "A starts", { cells: [{ boxes: [x, null] }, { boxes: [x] }] }),
    frameOf(3, "A gets Add from db-1", {
      when: "40 ms",
      times: 4,
      message: "n=1",
      actions: [
        { kind: "save", text: "saves", line: 12, calledFrom: 21 },
        { kind: "send", text: "sends", line: 12, calledFrom: 23 },
        { kind: "change", text: "n 0 → 1", line: 23 },
        { kind: "change", text: "2 more changes" },
      ],
      cells: [{ boxes: [{ ...x, isCommitted: true }, null], caption: "leads" }, { boxes: [{ ...x, text: "y" }, x] }],
    }),
    frameOf(14, "A's timer fires", {
      waits: ["Add is delayed", "A is paused"],
      actions: [
        { kind: "send", text: "replies", line: 40 },
        { kind: "error", text: "fails", line: 40, calledFrom: 45 },
        { kind: "crash", text: "crashes", line: 42 },
      ],
      cells: [
        { boxes: [{ ...x, isCommitted: true, isMarked: true }, null] },
        { boxes: [{ text: "y", detail: "e2" }, null] },
      ],
    }),
  ],
};
const evidence: LabEvidence = {
  kind: "violation",
  rule: "nothing is lost",
  situation: "a crash",
  isShrunk: true,
  storyboard,
};
const steps = [
  stepOf(1, [1, 2]),
  stepOf(30, [11, 12], { printed: ["hello"], locals: ["add: n = 1"] }),
  stepOf(50, [31, 32]),
  stepOf(140, [39]),
];
const lost = failing("survives", {
  message: "x is lost (my-sum.ts:42, called from line 53)",
  note: "A note.",
  hint: "Save *first*.",
  seed: 7201,
  replay: "replay();",
  evidence,
  run: runOf({ bundle: drawingOf(1, 30, 50, 140, 150) }),
  stepped: recordingOf(steps, { opening: 2 }),
});
const failedAt = (...checks: CheckResult[]) => labResultOf([[passing("counts", { coverage: "40 runs" })], checks]);

async function openFailure(failure = lost): Promise<void> {
  await open();
  await check(failedAt(failure));
}

test("before a check, it shows the task of the learner's stage, and closes with its address", async () => {
  await open({ best: 12 });
  expect(read(".workbench > :not(style)")).toMatchInlineSnapshot(`
    "dist lab <index.html#/> ‹ Chapter 24 <24-sums.html#cell-check>
    My sum
    12 of 36 points [Hints] [Check]
    my-sum.ts saved [Reset]
    Ctrl-Enter checks · F12 or Ctrl-click goes to a definition, Ctrl-U back · Esc leaves the editor
    [1 Count] [2 Crash] [3 Cost]
    Stage 2: Crash
    Survive
    a crash.
    Any crash.
    The chapter's text, with the rules for all stages
    ## Stage 2
    Survive
    a crash.
    Any crash."
  `);
  await press("3 Cost");
  expect([tabs(), pane()]).toEqual([
    ["Stage 1: Count", "Stage 2: Crash", "Stage 3: Cost (open)"],
    "Stage 3: Cost\nAdd up.",
  ]);
  expect(all("html[data-workbench]")).toHaveLength(1);
  await settled(() => (route.value = { ...route.peek(), workbench: "sum" }));
  expect([all("html[data-workbench]").length, all(".workbench").length]).toEqual([0, 1]);
});

test("in its chapter, a lab is a link with the stage and the points", async () => {
  await show("exercise", { ...atStage(2), best: 12 });
  const link = "Open the workbench <24-sums.html#workbench-my-sum>";
  expect(read(".lab-bar")).toBe(`${link} Stage 2 of 3: Crash 12 of 36 points`);
  server.text = "changed elsewhere";
  server.state = { ...server.state, passed: true, best: 36 };
  await settled(() => openSessions.peek()[0]!.exercise.edit("mine"));
  await settled(openSessions.peek()[0]!.reload);
  expect(read(".lab-bar")).toBe(`${link} ✓ 36 of 36 points not saved`);
});

describe("a failure", () => {
  test("is shown with its rule and storyboard, in its own stage", async () => {
    await open();
    await check({
      ...failedAt(passing("starts"), lost, failing("recovers")),
      typeErrors: ["line 17: no"],
      printed: ["one", "two"],
      startedFrom: 1,
    });
    expect(tabs()).toEqual(["Stage 1: Count, passed", "Stage 2: Crash, failed (open)", "Stage 3: Cost"]);
    expect(pane()).toMatchInlineSnapshot(`
      "Survive
      a crash.
      [Whole specification]
      Broken rule: nothing is lost
      x is lost ( [my-sum.ts:42] , called from [line 53] )
      A note.
      Hint: Save first.
      step | what happened to position 12 | A's log 11 12 | rows |
      0 | [A starts] | x e1 empty | x e1 |
      3 | [A gets Add from db-1 · 40 ms · 4 times] saves [line 12] [from 21] sends [line 12] [from 23] n 0 → 1 [line 23] 2 more changes | x e1 committed empty leads | y e1 x e1 |
      … | Add is delayed |
      … | A is paused |
      14 | [A's timer fires] replies [line 40] fails [line 40] [from 45] crashes [line 42] | x e1 committed empty | y e2 empty |
      A filled box is committed. A blue outline marks a change. |
      2 of 31 steps · seed 7201 · shrunk from “a crash” [Open the whole run]
      ✓ starts 12/12
      ✗ recovers 0/5
      Why?
      TypeScript says
      [line 17] : no
      Your code printed
      one
      two
      24 of 39 points. This answer goes on from the course's solution of stage 1."
    `);
    await press("Whole specification");
    expect(read("section.specification")).toBe("Survive\na crash.\nAny crash.\n[Shorten the specification]");
    await press("1 Count ✓");
    expect([read(".checks"), read(".broken-rule"), marks()]).toEqual(["✓ counts 40 runs 12/12", "", []]);
    await press("line 17");
    expect([caretLine(), marks(), read(".workbench-status")]).toEqual([17, ["17 step-line is-bad"], "Line 17"]);
    await press("2 Crash ✗");
    expect(read(".broken-rule")).toBe("Broken rule: nothing is lost");
  });

  test("outlines the boxes that differ from the row above, and colours each node like its column", async () => {
    await openFailure();
    const boxes = all(".story-frame").map((row) =>
      [...row.querySelectorAll(".story-box")].map(({ className }) => className.replaceAll(/story-box ?|is-/g, "")),
    );
    expect(boxes).toEqual([
      ["", "empty", ""],
      ["committed changed", "empty", "changed", "changed"],
      ["committed marked", "empty", "changed", "empty changed"],
    ]);
    const colours = (selector: string) =>
      all(selector)
        .map((one) => /--n(\d)/.exec(one.getAttribute("style")!)![1])
        .join("");
    expect(["th.story-cell", "td.story-cell", ".story-title b"].map(colours)).toEqual(["12", "121212", "1121"]);
    expect(all(".story-wait td, .story-note td").map((cell) => cell.getAttribute("colSpan"))).toEqual(["3", "3", "4"]);
    expect(read(".story-action.bad span")).toBe("fails\ncrashes");
  });

  test("opens at its last step, and marks the lines of the step that is chosen by key or click", async () => {
    await openFailure();
    const key = (name: string) => fire(all(".storyboard")[0], "keydown", { key: name });
    expect(marks()).toEqual(["39 step-ran", "40 step-line is-bad replies · fails", "42 step-line is-bad crashes"]);
    await key("ArrowDown");
    expect(read(".workbench-status")).toBe("Step 14 of the run: A's timer fires");
    await key("ArrowUp");
    expect(marks()).toEqual([
      "11 step-ran",
      "12 step-line saves · sends",
      "21 step-line saves",
      "23 step-line n 0 → 1",
    ]);
    expect(read(".workbench-status")).toBe(
      "Step 3 of the run: A gets Add from db-1 · Point at a variable for its value.\nmessage: n=1\nprinted hello",
    );
    await fire(all(".story-frame")[0], "click");
    expect(marks()).toEqual(["1 step-ran", "2 step-line"]);
    await key("ArrowDown");
    expect([read(".is-chosen th"), caretLine()]).toEqual(["3 |", 1]);
  });

  test.each([
    ["my-sum.ts:42", 42, 14],
    ["line 53", 53, 14],
    ["line 12", 12, 3],
    ["from 21", 21, 3],
  ])("has a link %s to line %i of the text that was checked, in step %i", async (label, line, step) => {
    await openFailure();
    editor.dispatch({ changes: { from: 0, insert: "// new\n" } });
    await press(label);
    expect([caretLine(), read(".workbench-status b").split(":")[0]]).toEqual([line + 1, `Step ${step} of the run`]);
  });

  test("opens the whole run at the chosen step, and follows its player", async () => {
    await openFailure();
    await press("line 12");
    await press("Open the whole run");
    expect(read(".storyboard, .whole-run, .replay pre")).toBe(
      "(player of the whole run at event 30)\nThe run as text\nA sends\nB receives\nreplay();",
    );
    await settled(() => movePlayerTo(50));
    expect([read(".workbench-status"), marks()]).toEqual(["event 50", ["31 step-ran", "32 step-line"]]);
    await settled(() => movePlayerTo(140));
    await press("Back to the key steps");
    expect([read(".is-chosen th"), read(".whole-run, .replay")]).toEqual(["14 |", ""]);
  });

  test("that is a stall opens at its last progress, and says what repeats", async () => {
    const stall = (fields: Partial<Storyboard>) => ({
      ...lost,
      evidence: { ...evidence, isShrunk: false, storyboard: { ...storyboard, subject: "", columns: [], ...fields } },
    });
    const ending = {
      lastProgress: 13,
      repeats: [frameOf(29, "A asks", { times: 16 })],
      states: [{ node: "B", text: "is down" }],
    };
    await openFailure(stall({ frames: [frameOf(3, "A adds"), frameOf(13, "A saves")], ending }));
    expect(read(".workbench-status b, .storyboard, .story-foot")).toMatchInlineSnapshot(`
      "Step 13 of the run: A saves
      step | what happened |
      3 | [A adds] |
      13 | [A saves] |
      The last progress was in step 13. These steps repeat until the end: |
      29 | [A asks · 16 times] |
      At the end, B is down |
      2 of 31 steps · seed 7201 · found by “a crash” [Open the whole run]"
    `);
    await check(failedAt(stall({ frames: [], ending: { repeats: [], states: [] } })));
    expect(read("tbody, .story-foot span")).toBe("No step made progress. |\nseed 7201 · found by “a crash”");
  });

  test("without a storyboard shows its run or its calls", async () => {
    const { evidence: _evidence, ...plain } = lost;
    await openFailure(plain);
    expect(read(".broken-rule, .player, .story-foot")).toBe(
      "Broken rule: survives\n(player of the whole run at event 50)\nseed 7201",
    );
    await check(failedAt(failing("survives", { run: lost.run!, seed: 0, message: "x".repeat(200) })));
    expect(read(".is-long, .player, .story-foot")).toBe("(player of the whole run at event 150)\nseed 0");
    await check(failedAt(failing("survives", { run: runOf(), message: "x".repeat(201) })));
    expect([read(".failing-calls"), all(".is-long").length]).toEqual(["The run as text\nA sends\nB receives", 1]);
    await check(failedAt(failing("adds", { calls: ["add(1)"] })));
    expect(read(".failure")).toBe("adds is wrong\nThe case, step by step\nadd(1)");
  });

  test.each([
    [answer, "", 2],
    ["older", "Out of date. Your answer has changed since this check.", 0],
  ])("that was stored marks lines only in the text that was checked (%#)", async (checked, remark, markCount) => {
    await open({ last: { at: onDay(11), version: checked, result: failedAt(failing("survives", { evidence })) } });
    expect(pane().split("\n")[0]).toBe(
      "Last checked on 11 May 2031, 14:05. Check again for the whole run and its variables.",
    );
    expect([read(".outdated-note"), marks().length, read(".story-foot button")]).toEqual([remark, markCount, ""]);
    expect(all(".storyboard .story-line").length > 0).toBe(markCount > 0);
  });
});

test("a page that is reloaded during a check says that it goes on, before the server has answered", async () => {
  await open();
  const last = { at: onDay(11), version: answer, result: { ...failedAt(lost), isQuick: true as const } };
  preloadedExerciseStates.set(id, { ...(server.exerciseState() as ExerciseState), last, running: "checking" });
  onTestFinished(() => preloadedExerciseStates.clear());
  const never = () => new Promise(() => {});
  useBackend({ ...server, exerciseState: never, followCheck: never });
  await open();
  expect([read("header button"), read(".first-runs")]).toEqual([
    expect.stringContaining("[Stop]"),
    expect.stringContaining("The remaining runs decide"),
  ]);
  expect(pane()).not.toContain("Check again");
});

test("a check in the terminal replaces the result, and a mere return to the window does not", async () => {
  await openFailure();
  const comeBack = (state: Partial<ExerciseState>) => (setState(state), settled(openSessions.peek()[0]!.reload));
  await comeBack({});
  expect(pane()).not.toContain("Last checked");
  await comeBack({ last: { at: onDay(28), version: answer, result: labResultOf([[failing("counts")]]) } });
  expect([tabs()[0], read(".broken-rule")]).toEqual(["Stage 1: Count, failed (open)", "Broken rule: counts"]);
});

test("after a stage's first pass, the next one is a task, and its failure is shown on request", async () => {
  await open();
  await check(labResultOf([[passing("counts")], [passing("survives")], [failing("is cheap")]]), {
    checked: [version(answer, 2)],
  });
  expect(pane()).toMatchInlineSnapshot(`
    "✓ Stage 2 has passed.
    [Show how your code fails stage 3]
    Next is stage 3: Cost
    Add up.
    24 of 29 points."
  `);
  await press("1 Count ✓");
  expect(pane()).toBe("Add up.\n✓ counts 12/12\n24 of 29 points.");
  await press("3 Cost");
  await press("Show how your code fails stage 3");
  expect([tabs()[2], read(".stage-passed, h2")]).toEqual(["Stage 3: Cost, failed (open)", "Broken rule: is cheap"]);
});

describe("a repair with complaints", () => {
  const complaints = ["the incident", "a burst", "a crowd"].map((goal, index) => ({
    number: index + 1,
    stage: index === 0 ? 1 : 2,
    goal,
    group: [index],
    hints: ["Look."],
    hasCode: index < 2,
    needsNoCode: index === 2,
  }));
  const resultAt = (number: number, news = {}) => {
    const failure = failing("survives", { seed: 1199 + number });
    const result = labResultOf(number === 1 ? [[failure], []] : [[passing("counts")], [failure]]);
    return { ...result, form: "repair" as const, ladder: { ...ticksOf(complaints, result.checks, true), ...news } };
  };
  const stateAt = (number: number): Partial<ExerciseState> => ({
    steps: complaints,
    last: { at: onDay(10), version: answer, result: resultAt(number) },
  });

  test("a settled complaint comes first, and moves the count although the points stay", async () => {
    await open({ ...stateAt(2), best: 2 });
    expect(read(".points, .wins")).toBe("1 of 3 settled");
    await check(resultAt(3, { settledBefore: [1] }));
    expect(read(".points, .wins, h2")).toBe(
      "2 of 3 settled\n✓ Complaint 2 is settled: a burst\nComplaint 3: a crowd\nBroken rule: survives",
    );
    expect(read(".workbench > :not(style) :is(.points, .cell-bar, .complaint, .verdict)")).not.toMatch(/stage|points/i);
    await check(resultAt(2, { settledBefore: [1, 2] }));
    expect(read(".points, .wins, .setback")).toBe("1 of 3 settled\nComplaint 2 was settled, and now it is back.");
  });

  test("the first runs show their failing complaint at once, and give no new tick", async () => {
    await open(stateAt(2));
    await press("Check");
    const result = resultAt(3);
    await reportFirst({ ...result, ladder: ticksOf(complaints, result.checks.slice(1), false) });
    expect(read(".step-ticks button, h2")).toBe("[1✓]\n[2…]\n[3✗]\nComplaint 3: a crowd\nBroken rule: survives");
    expect(read(".specification details:not([open]) > summary")).toContain("The chapter's text");
  });

  test("a reset takes the ticks and the result away", async () => {
    await open(stateAt(3));
    await press("Reset");
    expect(read(".points, .step-ticks button, h2")).toBe("0 of 3 settled\n[1]\n[2]\n[3]\nComplaint 1: the incident");
  });

  test("a complaint that needs no new code says so after its last hint", async () => {
    await open({ ...stateAt(3), hintCount: 1 });
    expect(read(".complaint-help")).not.toContain("no new code");
    await press("Hint 1 of 1");
    expect(read(".complaint-help")).toContain("needs no new code for this complaint");
  });
});

test("the first runs lead to the next task without a tick, and only a new check ends the check", async () => {
  await open();
  await press("Check");
  await reportFirst(labResultOf([[passing("counts")], [failing("survives")]]));
  expect([tabs()[0], read("h2"), read("header button")]).toEqual([
    "Stage 1: Count, no failure yet",
    "Next is stage 2: Crash",
    "[Hints]\n[Stop]\n[Check]",
  ]);
  expect(pane()).not.toContain("✓");
  await settled(() => editor.options.onChange("newer"));
  expect([server.text, server.checks[0]!.signal!.aborted]).toEqual(["newer", false]);
  await press("Check");
  expect(server.checks[0]!.signal!.aborted).toBe(true);
  await finish(
    labResultOf([[failing("counts", { message: checkStoppedMessage })]], { problems: [checkStoppedMessage] }),
  );
  expect([server.checks.map(({ text }) => text), read("h2")]).toEqual([[answer, "newer"], "Next is stage 2: Crash"]);
});

test("a pass says when the answer is no longer the text that was checked", async () => {
  await open();
  await check(labResultOf([[passing("counts")], [passing("survives")], [failing("is cheap")]]), {
    checked: [version(answer, 2)],
  });
  await settled(() => editor.options.onChange("spoilt"));
  expect(pane()).toMatch(/^✓ Stage 2 has passed/);
  expect([read(".outdated-note"), tabs()[0]]).toEqual([
    "Out of date. Your answer has changed since this check.",
    "Stage 1: Count, passed, out of date",
  ]);
});

test("first runs without a failure claim no pass, and all runs then give the points", async () => {
  const measures = [{ name: "delay", value: 31, unit: "ms", par: 40 }];
  const stages = [[passing("counts")], [passing("survives")], [passing("ends"), passing("is cheap", { measures })]];
  await show("workbench", atStage(3), [checkCell, cellOf("end", "## Questions to test yourself")]);
  await press("Check");
  await reportFirst(labResultOf(stages));
  expect(read(".first-runs b, .stage-passed, .next-exercise, .verdict")).toBe("No failure in the first runs.");
  await finish(labResultOf(stages, { difference: "It saves." }), { passed: true });
  expect(pane()).toMatchInlineSnapshot(`
    "✓ All stages have passed.
    Add up.
    [Whole specification]
    (chart)
    delay: 31 ms (par 40, reached)
    ✓ ends 12/12
    ✓ is cheap 12/12
    How the course's solution works It saves.
    48 of 48 points.
    Next step : Questions to test yourself → <24-sums.html#cell-end>"
  `);
  await press("1 Count ✓");
  expect(read(".measures")).toBe("");
});

test("a running check shows its progress and an early verdict, and can be stopped", async () => {
  await openFailure();
  await press("Hints");
  await press("Check");
  const report = (early?: CheckResult) =>
    settled(() =>
      server.checks.at(-1)!.onProgress!({
        share: 0.25,
        stage: 1,
        check: "counts",
        ...(early && { early: { ...early, stage: 2 } }),
      }),
    );
  await report();
  expect([
    read(".check-progress, header button, .workbench-hints, h2"),
    all("progress")[0]!.getAttribute("value"),
    marks(),
  ]).toEqual(["Stage 1: counts\n[Hints]\n[Stop]\n[Checking … (off)]\nBroken rule: nothing is lost", "0.25", []]);
  await settled(() => server.checks.at(-1)!.onProgress!({ share: 0.25, stage: 1, check: "counts", isShrinking: true }));
  expect(read(".check-progress")).toBe("Stage 1: ✗ A run fails. Looking for the smallest one…");
  await report(lost);
  expect([tabs(), marks().length]).toEqual([
    ["Stage 1: Count, passed", "Stage 2: Crash, failed (open)", "Stage 3: Cost"],
    3,
  ]);
  await press("3 Cost");
  expect(pane()).toBe("Stage 2 fails. Checking the other stages…\nAdd up.");
  await press("Stop");
  expect(server.checks[1]!.signal!.aborted).toBe(true);
  await finish(
    labResultOf([[failing("counts", { message: checkStoppedMessage })]], { problems: [checkStoppedMessage] }),
  );
  expect([tabs()[0], read("h2")]).toEqual(["Stage 1: Count, passed", "Broken rule: nothing is lost"]);
  expect(pane()).toMatch(/^The check ended before its last run/);
  await press("Check");
  expect(read(".check-progress")).toBe("");
  await report(passing("survives"));
  expect([tabs()[1], pane()]).toEqual([
    "Stage 2: Crash, no failure yet (open)",
    "Stage 2 has no failure yet. Checking the other stages…\nSurvive\na crash.\nAny crash.",
  ]);
  await settled(() => server.checks[2]!.reject(new Error("no connection")));
  expect(read(".outcome > .bad")).toBe("The check failed: no connection");
});

test("an answer that does not load fails no stage", async () => {
  const message = "line 14: a bracket is missing";
  await open();
  await check(
    labResultOf(
      stageTitles.map((title) => [failing(title, { message })]),
      { problems: [message] },
    ),
    { checked: [version("old", 1)] },
  );
  expect(tabs()).toEqual(["Stage 1: Count", "Stage 2: Crash (open)", "Stage 3: Cost"]);
  expect(read(".outcome .bad, h2, .outcome .small")).toBe("[line 14] : a bracket is missing\nStage 2: Crash");
});

test("the hints and the solution are those of the learner's stage", async () => {
  server.text = "mine";
  server.showSolution.mockReturnValue({
    content: "right",
    difference: "It saves.",
    stage: { number: 2, continued: "continued" },
  });
  await open();
  for (const label of [
    "Hints",
    "Hint 1 of 3 for stage 2",
    "Show the solution for stage 2",
    "Show it",
    "Something wrong here?",
  ])
    await press(label);
  expect(read(".workbench-hints")).toMatchInlineSnapshot(`
    "Hint 1 of 3
    Tip 1.
    [Hint 2 of 3 for stage 2] [Something wrong here?]
    The solution of stage 2, compared with your answer
    (your answer: mine → the solution: right)
    It saves.
    [Go on from this solution] Your file is kept under “Earlier versions”, and your results say where you went on from.
    [Hide the solution]"
  `);
  expect(chapter.reportSubject.peek()).toEqual({ cell: "check", answer: { id, text: "mine" } });
  await press("Go on from this solution");
  expect([server.text, server.backups[0]!.content, read(".solution")]).toEqual(["continued", "mine", ""]);
  await press("Hints");
  expect(read(".workbench-hints")).toBe("");
});

test("earlier versions say what they passed when they were last checked", async () => {
  server.text = "now";
  server.backups = ["now", "unchecked", "good", "bad"].map((content, index) => ({ content, at: onDay(19 - index) }));
  await open({ checked: [version("bad", 0), version("good", 3), version("good", 2), version("now", 1)] });
  await press("Changes since stage 2 passed");
  expect(read(".exercise-bar, .other-version")).toMatchInlineSnapshot(`
    "my-sum.ts saved [Reset]
    Earlier version
    19 May 2031, 14:05 · passed stage 1
    18 May 2031, 14:05
    17 May 2031, 14:05 · passed stage 2
    16 May 2031, 14:05 · passed no stage
    (the earlier version: good → your text: now)
    [Use this version] [Close]"
  `);
  await press("Use this version");
  expect([server.text, read(".exercise-bar, .other-version")]).toEqual([
    "good",
    "my-sum.ts saved [Earlier versions] [Reset]",
  ]);
});

describe("a lab with steps", () => {
  const ladderSteps = [1, 2, 2, 3].map((stage, index) => ({
    number: index + 1,
    stage,
    goal: `Goal ${index + 1}.`,
    hints: [`Tip for step ${index + 1}.`],
    hasCode: stage <= 2,
  }));
  const verdicts = [
    { state: "passed" },
    { state: "failed", seed: 77 },
    { state: "not reached" },
    { state: "passed" },
  ] as const;
  const ladder = { steps: ladderSteps.map((step, index) => ({ ...step, ...verdicts[index]! })), current: 2 };
  const failure = { ...lost, seed: 77, stage: 2 };

  async function openChecked(result = labResultOf([[passing("counts")], [failure]], { ladder })): Promise<void> {
    await open({ steps: ladderSteps });
    await check(result, { checked: [version("new", 1)] });
  }

  test("shows every tick, and then the step to work on with its run", async () => {
    await openChecked();
    expect(all(".step-ticks button").map(({ textContent }) => textContent)).toEqual(["1✓", "2✗", "3–", "4✓"]);
    expect(read(".step-task h2")).toBe("Step 2: Goal 2.");
    expect(all(".story-frame")).toHaveLength(3);
  });

  test("opens at a failed step even if its stage passes", async () => {
    const checks = [[passing("counts")], [passing("survives")], [failing("is cheap")]];
    await openChecked(labResultOf(checks, { ladder: { ...ladder, failure } }));
    expect(read(".broken-rule")).toBe("Broken rule: nothing is lost");
  });

  test("keeps the hints of the furthest step beside those of a step that broke", async () => {
    await openChecked(labResultOf([[passing("counts")], [failure]], { ladder: { ...ladder, furthest: 3 } }));
    const hints = all(".step-task details p").map(({ textContent }) => textContent);
    expect(hints).toEqual(["Tip for step 2.", "Tip for step 3."]);
  });

  test("ends with the points, and then the commands", async () => {
    const ticked = [{ ...ladder.steps[0]!, ending: "Run it." }];
    await openChecked(labResultOf([[passing("counts")], [failure]], { ladder: { steps: ticked }, score: 12 }));
    expect(all(".ladder-ending")[0]!.textContent).toMatch(/earned the 12 points.*Run it/);
  });

  test("has a later stage's hints, but not its code unless that is released", async () => {
    await openChecked();
    await settled(() => (all(".step-ticks button")[3] as HTMLElement).click());
    expect(all(".step-task details p")[0]!.textContent).toBe("Tip for step 4.");
    expect(all(".step-task button")).toEqual([]);
  });

  test("fetches a step's code only after a confirmation", async () => {
    await openChecked();
    server.showSolution.mockClear().mockReturnValue({ content: "- old\n+ new\n" });
    await press("Show this step's code");
    expect(server.showSolution).not.toHaveBeenCalled();
    await press("Show it");
    expect(all(".step-difference ins")[0]!.textContent).toBe("+ new\n");
  });
});
