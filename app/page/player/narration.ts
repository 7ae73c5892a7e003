/**
 * `PlayerStory` is what a narrated player adds around its drawing: the rules and the sentence above it (`head`), and Back,
 * Next and *Try it* below it (`foot`). A "stop" is a moment at which the player waits and shows a sentence. `PlayerStory`
 * tracks the current stop, and paces the playback to the next one.
 */
import { splitAtBrokenRule, splitAtNames, type Stop } from "../../../lib/draw/narration/model";
import type { PlayerModel } from "../../../lib/draw/player/model";
import { html } from "../../../lib/draw/player/view/dom";
import { setLive } from "../../../lib/draw/player/view/aria-live";
import { machineColour } from "../../../lib/draw/narration/value-colours";
import { StopButtons } from "./back-next-buttons";
import { storyStyle } from "./narration-style";
import { setText, TryIt } from "./try-it-button";

interface StoryActions {
  move(direction: 1 | -1): void;
  toggleDetails(): void;
  /** Undoes the reader's changes, and goes to the stop with this index. */
  beginTask(stop: number): void;
  keepGoing(): void;
  /** Whether the reader can change the run. */
  readonly isChangeable: boolean;
}

/**
 * The playback time to the next stop: `told` from when the first of that stop's messages is sent, and at most `routine`
 * for the time before that.
 */
const playbackSeconds = { told: 0.9, routine: 1.2 } as const;

/** Playback to a stop. Each leg plays the run's time from `from` to `until` in `seconds` of real time. */
interface Journey {
  readonly to: Stop;
  readonly legs: readonly { readonly from: number; readonly until: number; readonly seconds: number }[];
  elapsed: number;
}

export class PlayerStory {
  readonly head: HTMLElement;
  readonly foot: HTMLElement;
  readonly #buttons = new StopButtons((direction) =>
    direction > 0 && this.#canKeepGoing ? this.actions.keepGoing() : this.actions.move(direction),
  );
  /** The stop at which the player waits; undefined between two stops. */
  stop: Stop | undefined;
  journey: Journey | undefined;
  /** Whether the diagram, the single steps and the raw states are shown. */
  showsDetails = false;
  readonly #detailsButton = html("button", { type: "button", class: "dln-details" });
  readonly #sentence = html("p", { class: "dln-sentence", "data-speaks": "polite", "aria-atomic": "true" });
  readonly tryIt: TryIt;
  /** All sentences. They are printed, and on the screen they reserve the room of the longest. */
  readonly #all = html("ol", { class: "dln-all" });
  #model: PlayerModel;
  #index = 0;

  constructor(
    original: PlayerModel,
    private readonly actions: StoryActions,
  ) {
    this.#model = original;
    const rules: HTMLElement[] = original.narration!.rules.map((rule) => html("p", {}, rule));
    if (rules.length > 0)
      rules.unshift(
        html(
          "strong",
          { class: "dln-edited" },
          "The code has been edited, so these original rules may no longer hold:",
        ),
      );
    this.head = html(
      "div",
      { class: "dln-head" },
      html("style", {}, storyStyle),
      html("div", { class: "dln-rules" }, ...rules),
      html("div", { class: "dln-words" }, this.#sentence, this.#all),
    );
    this.tryIt = new TryIt(original, () => actions.beginTask(original.narration!.challenge!.stop ?? 0));
    const { back, next, place } = this.#buttons;
    this.foot = html(
      "div",
      { class: "dln-foot" },
      html("div", { class: "dln-buttons" }, back, next, place, this.#detailsButton),
      ...(actions.isChangeable ? [this.tryIt.element, html("slot", { name: "change" }, this.tryIt.hint)] : []),
    );
    this.#detailsButton.addEventListener("click", () => actions.toggleDetails());
  }

  get stops(): readonly Stop[] {
    return this.#model.narration?.stops ?? [];
  }

  get #canKeepGoing(): boolean {
    return this.actions.isChangeable && this.#model.narration?.isUnsettled === true && !this.neighbour(1);
  }

  /** The stop before or after the player's position. */
  neighbour(direction: 1 | -1): Stop | undefined {
    const { stops, stop } = this;
    if (stop) return stops[stops.indexOf(stop) + direction];
    if (direction < 0) return stops.findLast((other) => other.step <= this.#index && other !== this.journey?.to);
    return this.journey?.to ?? stops.find(({ step }) => step > this.#index);
  }

  /** Starts a `journey` to a stop. Returns false, and starts none, if no time passes in the run until then. */
  setOut(to: Stop): boolean {
    const { steps, layout } = this.#model;
    const from = steps[this.#index]!.at;
    const until = steps[to.step]!.at;
    if (until <= from) return false;
    const sendTimes = to.arrows.map((arrow) => steps[layout.arrows[arrow]!.sent]?.at ?? from);
    const firstSend = Math.max(from, Math.min(until, ...sendTimes));
    const legs = [
      { from, until: firstSend, seconds: playbackSeconds.routine * Math.sqrt((firstSend - from) / (until - from)) },
      { from: firstSend, until, seconds: firstSend < until ? playbackSeconds.told : 0 },
    ];
    this.journey = { to, legs, elapsed: 0 };
    return true;
  }

  /** Advances `journey` by `seconds` of real time, and returns the run's time; undefined on arrival. */
  travel(seconds: number): number | undefined {
    let remaining = (this.journey!.elapsed += seconds);
    for (const leg of this.journey!.legs) {
      if (remaining < leg.seconds) return leg.from + ((leg.until - leg.from) * remaining) / leg.seconds;
      remaining -= leg.seconds;
    }
    return undefined;
  }

  /** Follows the player to a step, or to a height `y` of the diagram after it. */
  show(model: PlayerModel, index: number, y: number): void {
    const isOtherRun = model !== this.#model || this.#all.childElementCount === 0;
    [this.#model, this.#index] = [model, index];
    const { stops } = this;
    if (isOtherRun) this.#all.replaceChildren(...stops.map((stop) => html("li", {}, ...this.#wordsOf(stop))));
    const step = model.steps[index]!;
    const here = this.journey || Math.abs(y - step.y) > 1e-6 ? [] : stops.filter((stop) => stop.step === index);
    const stop = (this.stop = here.find((other) => other === this.stop) ?? here[0]);
    for (const [place, item] of [...this.#all.children].entries())
      item.classList.toggle("is-pictured", stops[place] === stop);
    this.#sentence.classList.toggle("is-between", stop === undefined);
    if (!this.journey && this.#sentence.textContent !== (stop ?? step).text) {
      // Among the details, the toolbar announces the single steps.
      setLive(this.#sentence, stop !== undefined);
      this.#sentence.replaceChildren(...(stop ? this.#wordsOf(stop) : [step.text]));
    }
    const at = Math.round((stop ?? step).at);
    this.#buttons.show({
      index: stop ? stops.indexOf(stop) : -1,
      count: stops.length,
      time: model.time === "ms" ? `at ${at} ms` : `step ${at}`,
      hasPrevious: this.neighbour(-1) !== undefined,
      hasNext: this.neighbour(1) !== undefined || this.#canKeepGoing,
    });
    setText(this.#buttons.next, this.#canKeepGoing ? "Keep going" : "Next");
    setText(this.#detailsButton, this.showsDetails ? "Hide details" : "Show details");
    this.#detailsButton.title = "The diagram, single steps and raw states";
    if (this.actions.isChangeable) this.tryIt.show(model, stop !== undefined && stop === stops.at(-1));
  }

  #wordsOf(stop: Stop): readonly (Node | string)[] {
    const { narration } = this.#model;
    const [facts, rule] = splitAtBrokenRule(stop);
    const words = splitAtNames(facts, narration!.names).map(({ text: part, lane }) =>
      stop.lanes.includes(lane)
        ? html("b", { style: `color:var(--dl-${machineColour(this.#model, lane)})` }, part)
        : part,
    );
    return rule === "" ? words : [...words, html("b", { style: "color:var(--dl-bad)" }, rule)];
  }
}
