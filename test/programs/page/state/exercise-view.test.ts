/** What an exercise in a chapter shows for each kind of result, and what its controls do. */
// @vitest-environment-options { "ownProcess": "exercise-view" }
import { describe, expect, test } from "vitest";
import {
  all,
  announced,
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
  onDay,
  press,
  read,
  recordingOf,
  scrollBy,
  server,
  settled,
  show,
  stepOf,
} from "./exercise-page";
import { chapterOf, setLoadedCourse } from "../../../../app/page/state/course/course";
import { presenting } from "../../../../app/page/state/navigation/presenting";
import type { CheckResult } from "../../../../lib/course/grading/result";
import { failing, passing, resultOf, runOf } from "../../../grading/answers/results";

const drawn = runOf({ size: 14, bundle: drawingOf(10, 20, 30) });
const type = (text: string) => settled(() => editor.options.onChange(text));
const unfold = (selector: string) => fire(Object.assign(all(selector)[0]!, { open: true }), "toggle");

async function showResult(...result: Parameters<typeof resultOf>): Promise<void> {
  await show("exercise");
  await check(resultOf(...result));
}

describe("a result", () => {
  test("opens its first failure with the hints, and the others on request", async () => {
    const checks = [
      passing("starts", { coverage: "40 runs", note: "A remark." }),
      failing("adds", { expected: "3", happened: "2", note: "A note.", hint: "Carry.", calls: ["add(1)", "add(2)"] }),
      failing("ends", { points: 2, message: "expected 4, got 5", expected: "4", happened: "5" }),
      failing("is short", { unchecked: true, message: "was not checked" }),
      failing("is fast", { unjudged: true }),
    ];
    await showResult(checks, { typeErrors: ["line 3: no"], printed: ["one", "two"] });
    expect(read(".exercise")).toMatchInlineSnapshot(`
      "Before you start: the exact rules
      Add up.
      exercises/24-sums/my-sum.ts saved [Reset]
      [Check] 0 of 36 points
      14 of 32 points · 1 of 5 checks passed
      ✗ adds 0/5
      adds is wrong
      expected
      3
      happened
      2
      A note.
      The case, step by step
      add(1)
      add(2)
      Hint: Carry.
      [Hint 1 of 3]
      ✗ ends 2/5
      Why?
      is short · not checked
      is fast · stopped
      Passed checks (1)
      ✓ starts 40 runs 12/12
      A remark.
      TypeScript says
      line 3: no
      Your code printed
      one
      two
      [Show the solution] [Something wrong here?]"
    `);
    expect(
      all(".check-mark").map((mark) => `${mark.closest("li")!.className} ${mark.getAttribute("aria-label")}`),
    ).toEqual(["check is-wrong failed", "check is-wrong failed", "check is-right passed"]);
    expect(announced).toEqual(["Checking.", "14 of 32 points. adds: adds is wrong"]);
    await unfold(".check .why");
    expect(read(".check .why")).toBe("Why?\nexpected 4, got 5");
  });

  test("keeps a headline with its story, or with a later check's run, whose pictures are folded", async () => {
    const checks = [failing("adds"), failing("pays", { run: drawn, note: "A note.", replay: "replay();" })];
    const harm = {
      kind: "broken promise",
      sentence: "Ann pays twice.",
      lines: ["Ann asks.", "She asks again.", "She looks."],
      mark: { line: 1, text: "Too late." },
      bundle: drawingOf(1),
      figureBundle: { "text/plain": "the logs" },
    } as const;
    await showResult(checks, { harm });
    expect(read(".result")).not.toContain("drawing");
    await unfold(".harm .why");
    expect(read(".result")).toMatchInlineSnapshot(`
      "0 of 10 points · 0 of 2 checks passed
      What your code does to its users
      Ann pays twice.
      Ann asks.
      She asks again. Too late.
      She looks.
      [Hint 1 of 3]
      Watch this run
      (drawing of events 1)
      At the end
      (drawing of the logs)
      ✗ adds 0/5
      adds is wrong
      ✗ pays 0/5
      Why?"
    `);
    await check(resultOf(checks));
    await unfold(".harm .why");
    expect(read(".result")).toMatchInlineSnapshot(`
      "0 of 10 points · 0 of 2 checks passed
      ✗ adds 0/5
      adds is wrong
      [Hint 1 of 3]
      What your code does to its users
      pays is wrong
      Found by the check “ pays ”.
      Watch this run
      A note.
      The smallest run that shows the problem · 14 events
      (drawing of events 10, 20, 30)
      Code to replay this run
      replay();
      [Insert below] [Copy]
      ✗ pays 0/5"
    `);
    await press("Insert below");
    expect(chapter.document.insertCode).toHaveBeenCalledExactlyOnceWith("check", "replay();");
    const copied: string[] = [];
    Object.assign(navigator, { clipboard: { writeText: (text: string) => copied.push(text) } });
    await press("Copy");
    expect([copied, read(".replay .soft")]).toEqual([["replay();"], "Copied."]);
  });

  const recorded = (...events: number[]) =>
    recordingOf(
      events.map((event) => stepOf(event, [1], event === 30 ? { printed: ["hi"] } : {})),
      { opening: 1 },
    );
  const smallest = "The smallest run that shows the problem";
  test.each<[Partial<CheckResult>, string]>([
    [{ run: runOf({ size: 0 }) }, "Fails at start-up\n1. A sends\n2. B receives"],
    [{ run: runOf({ size: 0, lines: [] }), kind: "schedule" }, "Your schedule, replayed · 0 events"],
    [
      { run: runOf({ size: 1, isLaidOut: true }), kind: "example", replay: "replay();" },
      "The run that shows the problem · 1 event\nA sends\nB receives",
    ],
    [{ run: drawn, replay: "replay();" }, `${smallest} · 14 events\n(drawing of events 10, 20, 30)\nreplay();`],
    [
      { run: drawn, stepped: recorded(10, 20, 30) },
      `${smallest} · 14 events\n(player of the whole run at event 20)\nYour code printed in this run\nevent 30\n> hi\nWhat your code printed in all checks`,
    ],
    [
      { run: drawn, stepped: recorded(15, 20) },
      `${smallest} · 14 events\nThe run's events, next to your code\n(code of event 20)\n(drawing of events 10, 20, 30)`,
    ],
    [{ run: runOf(), stepped: recorded(10, 20) }, `${smallest} · 2 events\n(code of event 20)`],
    [
      { calls: ["add(1)"], stepped: { ...recorded(10, 20), kind: "retold" } },
      "The case, step by step\n(code of event 20)",
    ],
    [
      { calls: ["paid, but the reply is lost"], stepped: { ...recorded(10, 20), kind: "calls" } },
      "The case, step by step\npaid, but the reply is lost\nThe lines that ran",
    ],
    [{ stepped: { ...recorded(10, 20), kind: "sample" } }, "Some of this check's calls\n(code of event 20)"],
  ])("shows a failing run or case in the best form that it has (%#)", async (fields, text) => {
    await showResult([failing("adds", fields)]);
    expect(read(".harm, .failure p, .failure pre, .why summary")).toBe(`adds is wrong\n${text}`);
  });

  test("shows a case of one step as its call, and its lines on request", async () => {
    const step = stepOf(1, [1], { given: ["n = 1"], effects: ["saves"], printed: ["hi"] });
    await showResult([failing("adds", { stepped: recordingOf([step], { kind: "calls", opening: 0 }) })]);
    expect(read(".failing-calls")).toBe("The call\nn = 1\nevent 1 ✗\nsaves\n> hi");
    expect(read(".stepped-case")).toBe("");
    await unfold(".failure .why");
    expect(read(".stepped-case")).toContain("(code of event 1)");
  });

  test("shows the code in a check's name as code", async () => {
    await showResult([failing("adds to `sum`")]);
    expect(read(".check-name code")).toBe("sum");
  });

  test("is stepped through: the buttons skip steps without code, and the keys do not", async () => {
    const steps = [
      stepOf(1, [1], { effects: ["saves"], printed: ["hi"] }),
      stepOf(2, [1]),
      stepOf(3, []),
      stepOf(4, [1], { given: ["n = 1", "m = 2"], wrong: "expected 3" }),
      stepOf(5, [], { wrong: "" }),
    ];
    await showResult([failing("adds", { stepped: recordingOf(steps, { kind: "calls", opening: 3, isPart: true }) })]);
    expect(read(".stepped-case")).toMatchInlineSnapshot(`
      "The case, step by step
      Step 4 of 5 (earlier steps are left out) [Step back] [Step forward (off)]
      [event 1 saves printed hi]
      [event 2]
      [event 3]
      [event 4 ✗ expected 3]
      [event 5 ✗ the check fails here]
      (code of event 4)
      Before this step: n = 1
      m = 2"
    `);
    expect(read(".is-idle")).toBe("[event 3]");
    const moves = [
      ["Step forward", 4],
      ["Step back", 2],
      ["Step back", 1],
      ["ArrowUp", 1],
      ["Step forward", 2],
      ["Step forward", 4],
      ["ArrowLeft", 3],
      ["ArrowUp", 2],
      ["End", 5],
      ["ArrowDown", 5],
      ["Home", 1],
      ["ArrowRight", 2],
      ["ArrowDown", 3],
      ["x", 3],
      ["event 2", 2],
    ] as const;
    for (const [move, event] of moves) {
      await (move.includes(" ") ? press(move) : fire(all(".stepped-case ol")[0], "keydown", { key: move }));
      expect(read("[aria-current] .step-title, .step-code p:first-child"), move).toBe(
        `event ${event}\n(code of event ${event})`,
      );
    }
  });

  test("shows its first failure without points while it runs, and keeps it in sight when another one leads", async () => {
    await show("exercise");
    await press("Check");
    await settled(() => server.checks.at(-1)!.onFirstResult!(resultOf([failing("adds")])));
    expect(read(".check-bar button, .first-failure, .result")).toBe(
      "[Checking … (off)]\n✗ adds\nadds is wrong\nThe other checks are still running.",
    );
    await finish(resultOf([failing("adds"), failing("ends")], { focus: "ends" }));
    expect(read(".first-failure, .check-name, .failure-preview")).toBe("ends\nadds\nadds is wrong");
  });

  test("keeps its first failure in sight below a thrown error, unless it is that error", async () => {
    const slip = { kind: "error", message: "TypeError: no rows" } as const;
    const thrown = failing("ends", { message: "receive threw TypeError: no rows" });
    await showResult([failing("adds"), thrown], { slip });
    expect(read(".failure-preview")).toBe("adds is wrong");
    await press("Check");
    await finish(resultOf([passing("adds"), thrown], { slip }));
    expect(read(".failure-preview")).toBe("");
  });

  test("says that all holds, that a protocol was broken, or why nothing was checked", async () => {
    await showResult(
      [passing("adds"), passing("is cheap", { measures: [{ name: "messages", value: 3, unit: "", par: 3 }] })],
      { difference: "It folds." },
    );
    expect(read(".verdict.is-right, .measures, .difference")).toBe(
      "24 of 24 points · everything holds\n(chart)\nmessages: 3 (par 3, reached)\nHow the course's solution works It folds.",
    );
    await check(resultOf([passing("is short"), passing("breaks it", { kind: "schedule" })]));
    expect(read(".verdict")).toBe("24 of 24 points · You did it");
    await check(resultOf([failing("adds", { message: "no export" })], { problems: ["no export"] }));
    expect([read(".result"), announced.at(-1)]).toEqual([
      "0 of 5 points · 0 of 1 checks passed\nno export\nadds · not checked",
      "0 of 5 points. no export",
    ]);
  });

  test("says when the answer is no longer the text that was checked", async () => {
    await showResult([passing("adds")]);
    expect(read("section > .soft")).toBe("");
    await type("spoilt");
    expect(read("section > :first-child")).toBe("Out of date. Your answer has changed since this check.");
    await type(answer);
    expect(read("section > .soft, .outdated-note")).toBe("");
  });

  test("calls the points the best ones while the answer is not the text that earned them", async () => {
    await show("exercise", { best: 17, bestText: answer });
    expect(read(".points")).toBe("17 of 36 points");
    await type("spoilt");
    expect(read(".points")).toBe("best: 17 of 36 points");
    await type(answer);
    expect(read(".points")).toBe("17 of 36 points");
  });

  test("of an earlier visit has its date, until the next check", async () => {
    const result = resultOf([passing("starts"), failing("adds")]);
    await show("exercise", { best: 17, last: { at: onDay(11), version: answer, result } });
    expect(read(".points, section > .soft")).toBe(
      "best: 17 of 36 points\nLast checked on 11 May 2031, 14:05.\nFailing runs are not kept here. Press “Check” to see them again.",
    );
    await type("newer");
    expect(read("section > p")).toMatch(/^Out of date\. Your answer .*\nLast checked on 11 May 2031, 14:05\./);
    await check({ ...result, score: 17 });
    expect(read(".points, section > .soft")).toBe("17 of 36 points");
  });
});

describe("a check", () => {
  test.each(["Shift-Enter", "Mod-Enter", "Ctrl-Enter"])(
    "by %s saves first, runs once, and says why it failed",
    async (name) => {
      await show("exercise");
      await settled(() => {
        editor.options.onChange("just typed");
        editor.options.keys!.find(({ key }) => key === name)!.run!(editor as never);
      });
      await press("Checking …");
      expect(server.checks).toMatchObject([{ text: "just typed" }]);
      await settled(() => server.checks[0]!.reject(new Error("no connection")));
      expect([read(".bad"), announced.at(-1)]).toEqual(Array(2).fill("The check failed: no connection"));
      expect(scrollBy).toHaveBeenCalledExactlyOnceWith({ top: -500, behavior: "instant" });
    },
  );

  test.each([
    ["new", 1],
    ["checked", 0],
    ["stub", 0],
  ])("follows a run of its cell, without scrolling, if the answer is new: %s", async (text, count) => {
    server.text = text;
    await show("exercise", { last: { at: onDay(11), version: "checked", result: resultOf([]) } });
    expect(server.checks).toHaveLength(0);
    await settled(() => (chapter.runner.runs.value = new Map([["check", { kind: "done" }]])));
    expect(server.checks).toHaveLength(count);
    if (count > 0) await finish(resultOf([]));
    expect(scrollBy).not.toHaveBeenCalled();
  });
});

test("type errors are underlined at their line and column, but not in another text", async () => {
  server.text = "one\ntwo\nand three";
  server.typeErrors.mockReturnValueOnce([{ from: 12, to: 17, line: 3, message: "no" }]);
  await show("exercise");
  await type("what the editor no longer has");
  expect(editor.underlined).toEqual([{ line: 3, column: 5, message: "no" }]);
});

test("hints open one by one, and the solution only when one insists or has passed", async () => {
  server.text = "/** The task. */\nmine";
  server.showSolution
    .mockRejectedValueOnce(new Error("no connection"))
    .mockReturnValue({ content: "/**\n * The idea.\n */\nright", difference: "It folds." });
  await show("exercise", { hints: ["Tip 1."] });
  for (const label of ["Hint 2 of 3", "Hint 3 of 3", "Something wrong here?", "Show the solution", "Not yet"])
    await press(label);
  expect(announced).toEqual(["Hint 2: Tip 2.", "Hint 3: Tip 3."]);
  expect(chapter.reportSubject.peek()).toEqual({ cell: "check", answer: { id, text: server.text } });
  expect(server.showSolution).not.toHaveBeenCalled();
  for (const label of ["Show the solution", "Show it"]) await press(label);
  expect(read(".bad")).toBe("no connection");
  await check(resultOf([passing("adds")]), { passed: true });
  await press("Compare with the solution");
  expect(read(".help, .solution")).toMatchInlineSnapshot(`
    "Hint 1 of 3
    Tip 1.
    Hint 2 of 3
    Tip 2.
    Hint 3 of 3
    Tip 3.
    [Something wrong here?]
    The solution, compared with your answer
    The idea.
    (your answer: mine → the solution: right)
    It folds.
    [Hide the solution]"
  `);
  await press("Hide the solution");
  await check(resultOf([passing("adds")]), { hasSolution: false });
  expect(read(".help button, .solution")).toBe("[Something wrong here?]");
});

test.each([
  ["Show my answer", answer],
  ["Start again", "stub"],
])("a presentation hides the teacher's answer, result and hints: %s", async (choice, text) => {
  presenting.value = true;
  await show("exercise", {
    hints: ["Tip 1.", "Tip 2."],
    last: { at: onDay(11), version: answer, result: resultOf([]) },
  });
  expect([read("button"), all(".exercise-editor").length]).toEqual(["[Start again]\n[Show my answer]", 0]);
  for (const label of [choice, "Hint 1 of 3"]) await press(label);
  expect([server.text, read(".result, .hints p"), server.state.hints!.length]).toEqual([text, "Tip 1.", 2]);
  await type("in class");
  for (const label of ["Hint 2 of 3", "Hint 3 of 3"]) await press(label);
  expect(read(".hints p")).toBe("Tip 1.\nTip 2.\nTip 3.");
  for (const isOn of [false, true]) await settled(() => (presenting.value = isOn));
  expect(all(".exercise-editor")).toHaveLength(0);
});

test("a prediction is made with buttons, which write its file", async () => {
  const fileOf = (choice: string, percent: number, reason: string) =>
    `export const prediction = "${choice}";\nexport const confidence = ${percent};\nexport const because = "${reason}";`;
  Object.assign(server, { text: fileOf("", 0, ""), task: "How many?\n\nSet `prediction` below." });
  await show("exercise", { choices: ["one", "two", "ten", "all"] });
  for (const label of ["two", "25% (a guess)"]) await press(label);
  await fire(Object.assign(all("input")[0]!, { value: "one may fail" }), "input");
  expect([server.text, read('.task, [aria-pressed="true"]')]).toEqual([
    fileOf("two", 25, "one may fail"),
    "How many?\n[two]\n[25% (a guess)]",
  ]);
  await fire(all("input")[0], "keydown", { key: "Enter", isComposing: true });
  expect(server.checks).toHaveLength(0);
  await fire(all("input")[0], "keydown", { key: "Enter" });
  await finish(
    resultOf([passing("predicts")], { prediction: { chosen: "two", right: "ten" }, difference: "Nine fail." }),
  );
  expect(read(".verdict.bad, .difference")).toBe(
    "Your prediction was wrong, which costs no points. You chose “two”, and the answer is “ten”.\nNine fail.",
  );
  await check(resultOf([passing("predicts")], { prediction: { chosen: "ten", right: "ten" } }));
  expect([read(".verdict.is-right"), announced.at(-1)]).toEqual([
    "Your prediction was right.",
    "Passed: 12 of 12 points. Your prediction was right.",
  ]);
  await press("Edit the file");
  await type("unreadable");
  expect(read(".exercise-bar button, .prediction-form")).toBe("[Reset]");
  await type(fileOf("all", 61, ""));
  await press("Use buttons");
  expect(read('[aria-pressed="true"]')).toBe("[all]\n[61%]");
});

test.each([
  ["Keep my text", "mine", "theirs"],
  ["Use the saved file", "theirs", "mine"],
])("a conflict stops a check, and “%s” keeps the other text", async (choice, chosen, other) => {
  await show("exercise");
  server.text = "theirs";
  await type("mine");
  await press("Check");
  expect([server.checks, read(".run-note, .diff")]).toEqual([
    [],
    "not saved: choose a version\n(your text: mine → the saved file: theirs)",
  ]);
  for (const label of [choice, "Earlier versions"]) await press(label);
  expect([server.text, read(".diff")]).toEqual([chosen, `(the earlier version: ${other} → your text: ${chosen})`]);
});

test("earlier versions open at the newest that differs, and any can be used", async () => {
  server.text = "now";
  server.backups = ["now", "older", "oldest"].map((content, index) => ({ content, at: onDay(19 - index) }));
  server.answerBackups.mockRejectedValueOnce(new Error("no connection"));
  await show("exercise");
  await press("Earlier versions");
  expect(read(".bad")).toBe("The earlier versions cannot be read: no connection.");
  for (const label of ["Earlier versions", "Close", "Earlier versions"]) await press(label);
  expect(read(".bad, .diff")).toBe("(the earlier version: older → your text: now)");
  await fire(Object.defineProperty(all("select")[0]!, "value", { value: "2", writable: true }), "change");
  for (const label of ["Use this version", "Reset", "Undo reset"]) await press(label);
  expect([server.text, read(".exercise-bar button")]).toEqual(["oldest", "[Earlier versions]\n[Reset]"]);
  expect(server.backups.map(({ content }) => content)).not.toContain("stub");
});

test.each([
  [
    ["## More", "### A product", 'await check("24-sums/product");', "### Last", 'await check("24-sums/last");'],
    "exercise : Multiply → <24-sums.html#section-a-product>",
  ],
  [["## Summary", "## Questions to test yourself"], "step : Questions to test yourself → <24-sums.html#cell-1>"],
  [["## Summary"], "chapter : 25-after → <25-after.html>"],
])("before %j, the link leads to the next %s", async (sources, link) => {
  const exercises = [
    { id, best: 0 },
    { id: "24-sums/product", title: "Multiply", best: 3 },
  ];
  const chapters = ["23-before", "24-sums", "25-after"].map((name) => ({
    id: name,
    title: name,
    predictions: [],
    exercises,
  }));
  setLoadedCourse({ chapters } as never);
  await show("exercise", { best: 14 }, [checkCell, ...sources.map((source, index) => cellOf(String(index), source))]);
  expect(read(".next-exercise")).toBe(`Next ${link}`);
  expect(chapterOf("24-sums")!.exercises.map(({ best }) => best)).toEqual([14, 3]);
});
