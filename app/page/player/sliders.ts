/** Below the machines: sliders that change the load and the latency from the moment that is shown. */
import { html } from "../../../lib/draw/player/view/dom";
import type { Scalings } from "../../../lib/trace/replay";
import type { ScaleIntervention } from "../../../lib/what-if/intervention";

type Kind = ScaleIntervention["kind"];

/**
 * Applies a change, and resolves when it has been applied or refused.
 * @param top the slider's top edge in the viewport
 */
export type OnScale = (change: ScaleIntervention, top: number) => Promise<void>;

const kinds = {
  load: { name: "Load", title: "How often new work arrives", factors: [0.25, 0.5, 0.75, 1, 1.5, 2, 4] },
  latency: { name: "Latency", title: "How long a message takes", factors: [0.25, 0.5, 0.75, 1, 2, 4, 8] },
} as const;

/** The debounce delay, so that several arrow key presses make one change. */
const restMs = 300;

const wordsOf = (factor: number): string => (factor === 1 ? "normal" : `${factor} ×`);

class Slider {
  readonly element: HTMLElement;
  readonly input: HTMLInputElement;
  readonly #words = html("span", { "aria-hidden": "true" });
  /** The run's factor at the current time. */
  #factor = 1;
  /** True while the reader drags or waits for the kernel. The slider then does not follow the run. */
  #isHeld = false;
  /** The slider's top edge in the viewport when it was last moved. */
  #top = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly kind: Kind,
    private readonly onScale: OnScale,
  ) {
    const { name, title, factors } = kinds[kind];
    this.input = html("input", { type: "range", min: 0, max: factors.length - 1, "aria-label": name });
    this.element = html("label", { title }, name, this.input, this.#words);
    this.input.addEventListener("input", () => {
      this.#isHeld = true;
      this.#top = this.input.getBoundingClientRect().top;
      clearTimeout(this.#timer);
      this.#say(this.#chosen);
    });
    // Dragging away and back fires no `change` event, so listen for `pointerup` too.
    for (const type of ["change", "pointerup"]) {
      this.input.addEventListener(type, () => {
        clearTimeout(this.#timer);
        if (this.#isHeld) this.#timer = setTimeout(() => void this.#commit(), restMs);
      });
    }
    this.input.addEventListener("keydown", (event) => {
      // These keys would move the player, or leave it.
      if (/^(?:Arrow|Home|End|Page)/.test(event.key)) event.stopPropagation();
    });
  }

  get #chosen(): number {
    return kinds[this.kind].factors[Number(this.input.value)]!;
  }

  async #commit(): Promise<void> {
    const factor = this.#chosen;
    // The other slider's change may have run the cell meanwhile, which takes this slider out of the page.
    if (factor !== this.#factor) await this.onScale({ kind: this.kind, factor }, this.#top);
    // The reader may have moved it again meanwhile.
    if (factor !== this.#chosen) return;
    this.#isHeld = false;
    requestAnimationFrame(() => this.show(this.#factor));
  }

  show(factor: number): void {
    this.#factor = factor;
    if (this.#isHeld) return;
    const distances = kinds[this.kind].factors.map((one) => Math.abs(Math.log(one / factor)));
    this.input.value = String(distances.indexOf(Math.min(...distances)));
    this.#say(factor);
  }

  #say(factor: number): void {
    this.#words.textContent = wordsOf(factor);
    this.input.setAttribute("aria-valuetext", factor === 1 ? "normal" : `${factor} times as high`);
  }
}

export class Sliders {
  readonly element = html("div", { class: "dlm-sliders", role: "group", "aria-label": "From this moment on" });
  readonly #sliders = new Map<Kind, Slider>();

  /** @param onScale missing where there is no kernel: then there are no sliders */
  constructor(onScale: OnScale | undefined) {
    if (onScale) for (const kind of ["load", "latency"] as const) this.#sliders.set(kind, new Slider(kind, onScale));
    const sliders = [...this.#sliders.values()].map(({ element }) => element);
    this.element.append(html("span", { "aria-hidden": "true" }, "From this moment on:"), ...sliders);
  }

  /** @param nextAt the time of the next step; the sliders show the last change before it */
  show(scalings: Scalings | undefined, nextAt: number): void {
    for (const [kind, slider] of this.#sliders) {
      slider.element.hidden = scalings?.[kind] === undefined;
      slider.show(scalings?.[kind]?.findLast(([atMs]) => atMs < nextAt)?.[1] ?? 1);
    }
    this.element.hidden = [...this.#sliders.values()].every(({ element }) => element.hidden);
  }

  /** Scrolls so that the slider stays under the pointer when the change's result appears above the player. */
  keep(kind: Kind, top: number): void {
    const { input } = this.#sliders.get(kind)!;
    const moved = input.getBoundingClientRect().top - top;
    // Further than that, the reader has scrolled away.
    if (Math.abs(moved) < innerHeight / 2) scrollBy({ top: moved, behavior: "instant" });
    if (document.activeElement === document.body) input.focus({ preventScroll: true });
  }
}
