/**
 * Plays random sequences of choices of a route, reading, lookups, checks, steps of the tour and changes of browser. After
 * each step, the first page must agree with a plain model of what the learner has done. ../views-agree.gate.test.ts does the
 * same within one exercise.
 */
// @vitest-environment-options { "ownProcess": "routes-agree" }
import { idOf, newLearner } from "./learner";
import { expect, test } from "vitest";
import { eveningTour } from "../../../../../app/course/evening-tour";
import { createRandom } from "../../../../../lib/sim/random";

const course = Array.from({ length: 20 }, (_, index) => index + 1);
const routes = {
  course: { title: "The whole course", chapters: course },
  service: { title: "A short cut for your service", chapters: [1, 2, 3, 4, 5, 6, 21, 18, 22, 26] },
  raft: { title: "A short cut to Raft", chapters: [14, 15, 24] },
  tour: { title: "One evening", chapters: [1, 5, 6, 8, 14] },
};
const visited = [2, 5, 6, 12, 14, 18, 21, 24, 26];

/** What the learner has done, as lists. It has no clock. */
class Model {
  chosen: keyof typeof routes = "course";
  passed = new Set<number>();
  moves: { readonly chapter: number; readonly isReading: boolean }[] = [];
  /** The index of the tour's current step. */
  step: number | null = null;
  /** The last cell that was read in that step. */
  stepCell = "";

  get lab(): number | undefined {
    return routes[this.chosen].chapters.find((chapter) => chapter >= 24);
  }

  get followed(): keyof typeof routes {
    return this.passed.has(this.lab ?? 0) ? "course" : this.chosen;
  }

  /** The first chapter of the whole course that the short cut leaves to do. */
  get afterLab(): number | undefined {
    return course.find((chapter) => !routes[this.chosen].chapters.includes(chapter) && !this.passed.has(chapter));
  }

  get place(): number | undefined {
    const { chapters } = routes[this.followed];
    const last = this.moves.findLast(
      ({ chapter, isReading }) =>
        (chapters.includes(chapter) || chapter === this.lab) && !(isReading && this.passed.has(chapter)),
    )?.chapter;
    if (last === this.lab && this.followed !== this.chosen) return this.afterLab;
    const later = last === undefined ? [] : chapters.slice(chapters.indexOf(last));
    return [...later, ...chapters].find((chapter) => !this.passed.has(chapter));
  }

  nextAfter(chapter: number): number | undefined {
    if (chapter === this.lab) return this.afterLab;
    const { chapters } = routes[this.followed];
    const isOnRoute = this.followed !== "tour" && chapters.slice(0, -1).includes(chapter);
    return isOnRoute ? chapters[chapters.indexOf(chapter) + 1] : chapter + 1;
  }

  readOnIn(chapter: number): void {
    if (this.chosen !== "tour") this.moves.push({ chapter, isReading: true });
  }

  /** Going to a step, or leaving one, makes all that was done in the tour's chapters part of the tour. */
  goToStep(step: number | null): void {
    if (step === null && this.step === null) return;
    this.moves = this.moves.filter(({ chapter }) => !routes.tour.chapters.includes(chapter));
    this.step = step;
  }
}

test.each([0, 1, 2, 3, 4, 5])(
  "the first page, Next and the tour follow a learner's random steps (seed %i)",
  async (seed) => {
    const random = createRandom(seed);
    const learner = newLearner();
    const model = new Model();
    let lastRead: string | undefined;
    /** Opening a step's chapter without an anchor shows the last position, and that may be in the step. */
    const noteCell = (chapter: string, cell: string): void => {
      lastRead = chapter;
      const stop = eveningTour.stops[model.step ?? -1];
      const isInStep = [stop?.id, `${stop?.id}-middle`, Object.values(stop?.target ?? {})[0]].includes(cell);
      if (stop?.chapter === chapter && isInStep) model.stepCell = cell;
    };
    const open = async (chapter: number): Promise<string> => {
      const cell = await learner.open(`${idOf(chapter)}.html`);
      noteCell(idOf(chapter), cell);
      return cell;
    };
    const steps = {
      async choose() {
        const name = random.pick(["course", "service", "raft"] as const);
        await learner.choose(name);
        model.goToStep(null);
        model.chosen = name;
      },
      open,
      async "read on"(chapter: number) {
        learner.readTo((await open(chapter)) === "middle" ? "last" : "middle");
        model.readOnIn(chapter);
      },
      async "look up"(chapter: number) {
        await learner.lookUp(idOf(chapter));
        lastRead = idOf(chapter);
      },
      async check(chapter: number) {
        const passed = random.pick([true, false]);
        await learner.check(idOf(chapter), passed);
        if (passed) model.passed.add(chapter);
        model.moves.push({ chapter, isReading: false });
      },
      async next(chapter: number) {
        if (model.chosen === "tour" && routes.tour.chapters.includes(chapter)) return;
        await open(chapter);
        learner.showPager();
        const next = model.nextAfter(chapter)!;
        expect(learner.click(".to-next"), `Next in chapter ${chapter} ${story()}`).toBe(`${idOf(next)}.html`);
        if (chapter === model.lab) model.chosen = "course";
        await open(next);
        model.readOnIn(next);
      },
      async "begin a step"() {
        const step = random.pick([1, 2, 3, 5]);
        const { id, chapter } = eveningTour.stops[step]!;
        await learner.beginStep(step);
        learner.readTo(`${id}-middle`);
        model.goToStep(step);
        model.chosen = "tour";
        noteCell(chapter, `${id}-middle`);
      },
      async "continue the tour"() {
        if (model.step === null) return;
        const { chapter } = eveningTour.stops[model.step]!;
        expect(await learner.continueTour(), `the step's place ${story()}`).toBe(model.stepCell);
        lastRead = chapter;
      },
      "switch browsers": learner.switchBrowser,
    };

    const played: string[] = [];
    const story = (): string => `after ${played.join(", ")}`;
    await learner.choose("course");
    for (let count = 0; count < 30; count++) {
      const name = random.pick(["choose", "look up", "check", ...Object.keys(steps)]) as keyof typeof steps;
      const stepChapter = Number.parseInt(eveningTour.stops[model.step ?? -1]?.chapter ?? "");
      const chapter = random.pick([true, false]) && stepChapter ? stepChapter : random.pick(visited);
      played.push(`${name} (${chapter})`);
      await steps[name](chapter);
      const place = model.step === null ? idOf(model.place!) : eveningTour.stops[model.step]!.chapter;
      expect(await learner.home(), story()).toMatchObject({
        route: routes[model.followed].title,
        place: model.step === null ? `${place}.html` : "index.html#evening",
        lastRead: lastRead === undefined || lastRead === place ? undefined : `${lastRead}.html`,
      });
    }
  },
);
