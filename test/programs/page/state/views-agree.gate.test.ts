/**
 * Plays random sequences of edits, checks, stops, resets, restores, hints, loads and reloads on each form of exercise.
 * After each step, all views must agree with each other, and with a plain model of what the learner has earned.
 */
// @vitest-environment-options { "ownProcess": "views-agree" }
import { expect, test, vi } from "vitest";
import { id, openPage, settled, useBackend } from "./exercise-page";
import type { CheckRequest, ExerciseState, RecordedResult } from "../../../../app/course/api-types";
import { openSessions } from "../../../../app/page/state/exercises/exercise-session";
import { Answers, exercisePath } from "../../../../app/work/answers";
import { Attempts } from "../../../../app/work/attempts";
import { standingIn } from "../../../../app/work/course-map";
import { mergeRecords } from "../../../../app/work/merge-records";
import { MemoryStore } from "../../../../app/work/text-store";
import { hasStages } from "../../../../lib/course/grading/forms";
import { checkStoppedMessage } from "../../../../lib/course/grading/processes/messages";
import type { ExerciseForm, ExerciseResult } from "../../../../lib/course/grading/result";
import { createRandom } from "../../../../lib/sim/random";
import { exerciseOf, judge, levelOf, numbers, stub } from "./levels";

/** A check that goes on when the test says so. */
interface HeldCheck {
  readonly text: string;
  readonly request: CheckRequest;
  readonly end: (result: ExerciseResult) => void;
}

/** One copy of a learner's work, behind the interface that the page uses. */
function openWork(form: ExerciseForm, store = new MemoryStore()) {
  const answers = new Answers(store, async () => stub);
  let result: Promise<RecordedResult> | null = null;
  const attempts = new Attempts<CheckRequest>(store, answers, {
    metadata: async () => exerciseOf(form),
    solution: async () => null,
    check: (_id, text, request) =>
      new Promise<ExerciseResult>((end) => {
        work.held = { text, request, end };
        request.signal?.addEventListener("abort", () => end(judge(form, text, { problems: [checkStoppedMessage] })));
      }).finally(() => (work.held = null)),
  });
  const work = {
    store,
    answers,
    attempts,
    held: null as HeldCheck | null,
    loadExercise: () => answers.read(id),
    saveExercise: (_id: string, text: string, base: string) => answers.save(id, text, base),
    resetExercise: () => answers.reset(id),
    backUpAnswer: (_id: string, text: string) => answers.backUp(id, text),
    exerciseState: () => attempts.state(id, result && "checking"),
    checkExercise: (_id: string, request: CheckRequest) =>
      (result = attempts.check(id, request).finally(() => (result = null))),
    followCheck(_id: string, { signal }: CheckRequest) {
      const { held } = work;
      signal?.addEventListener("abort", () => held?.end(judge(form, held.text, { problems: [checkStoppedMessage] })));
      return result;
    },
    openHint: () => attempts.hint(id).then(work.exerciseState),
    typeErrors: () => [],
  };
  return work;
}

type Work = ReturnType<typeof openWork>;

/** As a saved file does it: the answer, unless it is the stub, and the records. */
async function copyWork(from: Work, to: Work): Promise<void> {
  const { content, pristine } = await from.answers.read(id);
  if (!pristine) await to.store.write(exercisePath(id), content);
  await mergeRecords(from.store, to.store, new Set(pristine ? [] : [exercisePath(id)]));
}

async function newPage(form: ExerciseForm) {
  const container = document.createElement("div");
  let close!: () => void;
  await settled(() => (close = openPage(hasStages({ form }) ? "workbench" : "exercise", container)));
  const textsOf = (selector: string) => [...container.querySelectorAll(selector)].map((one) => one.textContent.trim());
  const view = () => ({
    points: textsOf(".points"),
    stages: textsOf(".stage-tabs b"),
    steps: textsOf(".step-ticks button"),
    place: textsOf(".complaint > h2:first-child, .step-task h2, .stage-tabs [aria-current='true'] span"),
    hints: textsOf("ol.hints p"),
    failure: textsOf(".broken-rule, .is-wrong .check-name, .outcome p.bad"),
    isChanged: textsOf(".outdated-note").length > 0,
  });
  return { session: openSessions.peek().at(-1)!, view, close };
}

/** What must not depend on where the work is opened. */
const comparable = ({ running: _running, ...state }: ExerciseState) => state;

const forms = ["plain", "prediction", "lab", "repair", "design"] as const;
const seedCount = 2;
const cases = forms.flatMap((form, index) =>
  Array.from({ length: seedCount }, (_, seed) => [form, 5 * seed + index] as const),
);

test.each(cases)("all views of a %s exercise agree (seed %i)", async (form, seed) => {
  const random = createRandom(seed);
  const isStaged = hasStages({ form });
  const work = openWork(form);
  useBackend(work);
  let page = await newPage(form);
  const newText = (): string => `${random.pick(["0", "1", "1", "2", "2", "3", "x"])} ${random.pick(["a", "b"])}`;

  /** `ticks` is the most ticks that any view may show, and with `isExact` it must show that many. */
  const model = { best: 0, ticks: 0, isExact: true, isOvertaken: false, wasReset: false };
  /** The texts that have a verdict, and whether that is of all their runs. */
  const judged = new Map<string, "first runs" | "whole">();
  const noteVerdict = (text: string): void => {
    if (!text.startsWith("x")) judged.set(text, "whole");
    model.best = Math.max(model.best, levelOf(text));
    if (!model.isOvertaken && !text.startsWith("x")) Object.assign(model, { ticks: levelOf(text), isExact: true });
  };
  const steps = {
    async edit() {
      const { held } = work;
      await settled(() => page.session.exercise.edit(newText()));
      expect(work.held, "typing does not end a check").toBe(held);
    },
    async check() {
      const { held } = work;
      // Without stages a check is not stopped, and a second one waits for it.
      if (held && !isStaged) return;
      await settled(() => page.session.check());
      if (work.held !== held) Object.assign(model, { isOvertaken: false, wasReset: false });
    },
    async "first runs"() {
      const { held } = work;
      if (!held || !isStaged || held.text.startsWith("x")) return;
      model.isExact = false;
      if (!judged.has(held.text)) judged.set(held.text, "first runs");
      await settled(() => held.request.onFirstResult!(judge(form, held.text, { isQuick: true })));
      // A page that only follows the check polls the server for this.
      await settled(page.session.reload);
    },
    async finish() {
      const { held } = work;
      if (!held) return;
      noteVerdict(held.text);
      await settled(() => held.end(judge(form, held.text)));
      if ((await work.answers.read(id)).content !== held.text) model.isExact &&= !model.wasReset;
      else if (!model.isOvertaken && !held.text.startsWith("x"))
        expect(page.view().isChanged, "this very text was checked").toBe(false);
    },
    stop: () => settled(() => isStaged && page.session.grading.stop()),
    async reset() {
      if ((await work.answers.read(id)).pristine) return;
      Object.assign(model, { wasReset: true, isExact: false });
      await settled(() => page.session.exercise.reset());
    },
    "undo reset": () => settled(() => page.session.exercise.undoReset()),
    "best version": () =>
      settled(() => page.session.exercise.replaceText(page.session.grading.state.peek()!.bestText ?? "0 a")),
    async restore() {
      const text = random.pick(["0 a", ...judged.keys()]);
      const { exercise, reload } = page.session;
      const inOtherEditor = () => work.store.write(exercisePath(id), text).then(reload);
      await settled(random.pick([() => exercise.edit(text), () => exercise.replaceText(text), inOtherEditor]));
    },
    hint: () => settled(() => page.session.grading.openHint()),
    async load() {
      const other = openWork(form);
      const text = `${random.pick(numbers)} from elsewhere`;
      await other.answers.replace(id, text);
      const checked = other.attempts.check(id, {});
      await vi.waitUntil(() => other.held, { interval: 1 }).then(({ end }) => end(judge(form, text)));
      await checked;
      await copyWork(other, work);
      model.isOvertaken = false;
      noteVerdict(text);
      model.isOvertaken = true;
      await settled(page.session.reload);
    },
    async reload() {
      await settled(page.close);
      page = await newPage(form);
    },
  };
  const often = [
    "edit",
    "edit",
    "check",
    "check",
    "check",
    "first runs",
    "finish",
    "finish",
    "restore",
    "restore",
  ] as const;
  const names = [...often, ...(Object.keys(steps) as (keyof typeof steps)[])];

  const played: string[] = [];
  for (let count = 0; count < 30; count++) {
    const name = random.pick(names);
    const before = await work.answers.read(id);
    await steps[name]();
    const { content, pristine } = await work.answers.read(id);
    // A text has its own ticks, and they stay while it is edited, even if a check of another text ends meanwhile.
    const verdict = pristine ? undefined : judged.get(content);
    if (verdict) Object.assign(model, { ticks: levelOf(content), isExact: verdict === "whole" });
    else if (judged.has(before.content) && !before.pristine && !pristine)
      model.isOvertaken ||= work.held?.text !== before.content;
    played.push(`${name} (${content})`);
    const story = `after ${played.join(", ")}`;
    const state = await work.exerciseState();
    const view = page.view();

    const reloaded = await newPage(form);
    expect(reloaded.view(), `a reloaded page ${story}`).toEqual(view);
    await settled(reloaded.close);

    const secondBrowser = openWork(form);
    await copyWork(work, secondBrowser);
    expect(comparable(await secondBrowser.exerciseState()), `a second browser ${story}`).toEqual(comparable(state));

    // The first page, `list` and `next` print this.
    const listed = await standingIn((await work.attempts.all())[id], { id, points: 3 }, work.answers);
    const { best, stage, complaint, changedSinceBest, hints } = state;
    expect([listed.best, listed.passed, listed.changedSinceBest], `the first page ${story}`).toEqual([
      best,
      model.best === 3,
      changedSinceBest,
    ]);
    if (complaint) expect(listed.complaints?.settled ?? 0, `the first page ${story}`).toBe(complaint.settled);
    else expect(listed.stage ?? 1, `the first page ${story}`).toBe(stage?.number ?? 1);

    // `hint` prints `hints`, under the heading of `complaint`.
    const isAtComplaint = complaint !== undefined && view.place.length > 0;
    if (isAtComplaint) expect(view.place, story).toEqual([`Complaint ${complaint.number}: goal ${complaint.number}`]);
    if (isAtComplaint || !isStaged)
      expect(view.hints, `the hints ${story}`).toEqual(view.hints.length > 0 || complaint?.settled !== 3 ? hints : []);

    const loads = !content.startsWith("x");
    if (loads && judged.has(content)) {
      const failure = levelOf(content) < 3 ? `check ${levelOf(content) + 1}` : undefined;
      expect([view.isChanged, state.last?.version, state.failure?.name], `its own verdict ${story}`).toEqual([
        false,
        work.store.versionOf(content),
        failure,
      ]);
    } else if (loads && state.last && (isStaged || !work.held))
      expect(view.isChanged, `another text's verdict ${story}`).toBe(true);

    expect([best, levelOf(state.bestText ?? "")], `the points ${story}`).toEqual([model.best, model.best]);
    const ticks = (form === "repair" ? view.steps : view.stages).filter((tick) => tick.includes("✓")).length;
    if (complaint && !state.passed) expect(view.points, story).toEqual([`${ticks} of 3 settled`]);
    expect(ticks, `the ticks ${story}`).toBeLessThanOrEqual(pristine ? 0 : model.ticks);
    if (isStaged && model.isExact && !pristine) expect(ticks, `the ticks ${story}`).toBe(model.ticks);
  }
  await settled(page.close);
});
