/** The player's toolbar: play, step, scrub and speed, each with an accessible label. */
import { element } from "../../element";
import { html, svgElement } from "./dom";
import { setLive } from "./aria-live";

/** The toolbar's callbacks. */
export interface Actions {
  /** Starts or pauses playback. */
  play(): void;
  /** Moves by this many steps; backwards if negative. */
  step(by: number): void;
  goTo(index: number): void;
  /** Sets the playback speed; 1 is normal. */
  speed(factor: number): void;
}

const iconPaths = {
  begin: "M2 2h2v10H2zM12 2v10L5 7z",
  back: "M10.5 2v10L3 7z",
  play: "M3 1.5v11L12.5 7z",
  pause: "M3 2h3v10H3zM8 2h3v10H8z",
  forward: "M3.5 2v10L11 7z",
  end: "M10 2h2v10h-2zM2 2v10l7-5z",
} as const;

function icon(name: keyof typeof iconPaths): SVGElement {
  return svgElement(
    element("svg", { viewBox: "0 0 14 14", "aria-hidden": "true" }, element("path", { d: iconPaths[name] })),
  );
}

function button(name: keyof typeof iconPaths, label: string, shortcut: string, onPress: () => void): HTMLButtonElement {
  const buttonElement = html(
    "button",
    { type: "button", "aria-label": label, title: `${label} (${shortcut})` },
    icon(name),
  );
  buttonElement.addEventListener("click", onPress);
  return buttonElement;
}

export class Controls {
  readonly element: HTMLElement;
  private readonly play: HTMLButtonElement;
  private readonly toBegin: HTMLButtonElement;
  private readonly back: HTMLButtonElement;
  private readonly forward: HTMLButtonElement;
  private readonly toEnd: HTMLButtonElement;
  /** The slider that selects a step. */
  protected readonly scrub: HTMLInputElement;
  private readonly time = html("span");
  /** The current step's title. */
  private readonly words = html("strong");
  /** The live region with the current step's time and title. */
  protected readonly now: HTMLElement;

  constructor(
    /** The number of steps on the slider. */
    protected steps: number,
    actions: Actions,
    /** An extra element, shown beside the speed menu. */
    extraControl?: HTMLElement,
  ) {
    this.toBegin = button("begin", "To the beginning", "Home", () => actions.goTo(0));
    this.back = button("back", "Step back", "←", () => actions.step(-1));
    this.play = button("play", "Play", "space", () => actions.play());
    this.play.classList.add("dlp-play");
    this.forward = button("forward", "Step forward", "→", () => actions.step(1));
    this.toEnd = button("end", "To the end", "End", () => actions.goTo(this.steps - 1));
    this.scrub = html("input", { type: "range", min: 0, max: steps - 1, step: 1, "aria-label": "Moment" });
    this.scrub.addEventListener("input", () => actions.goTo(Number(this.scrub.value)));
    const speed = html(
      "select",
      { "aria-label": "Speed", title: "Speed" },
      ...[0.25, 0.5, 1, 2, 4].map((factor) =>
        html("option", { value: factor }, `${factor === 0.25 ? "¼" : factor === 0.5 ? "½" : factor} ×`),
      ),
    );
    speed.value = "1";
    speed.addEventListener("change", () => actions.speed(Number(speed.value)));
    this.now = html("p", { class: "dlp-now", "data-speaks": "polite" }, this.time, this.words);
    this.element = html(
      "div",
      { class: "dlp-bar" },
      this.toBegin,
      this.back,
      this.play,
      this.forward,
      this.toEnd,
      this.scrub,
      speed,
      ...(extraControl ? [extraControl] : []),
      this.now,
    );
  }

  /** Updates the toolbar for the step at `index`. */
  show(index: number, time: string, title: string, isFailure: boolean): void {
    this.scrub.value = String(index);
    this.scrub.setAttribute("aria-valuetext", `${time}, ${title}`);
    this.time.textContent = time;
    this.words.textContent = title;
    this.words.classList.toggle("bad", isFailure);
    const focused = this.element.querySelector<HTMLButtonElement>("button:focus");
    this.back.disabled = this.toBegin.disabled = index <= 0;
    this.forward.disabled = this.toEnd.disabled = index >= this.steps - 1;
    // A disabled button gets no key events, so move the focus.
    if (focused?.disabled) this.scrub.focus({ preventScroll: true });
  }

  /** Updates the play button. The live region is off during playback, or a screen reader would never stop. */
  showPlaying(playing: boolean): void {
    const label = playing ? "Pause" : "Play";
    if (this.play.getAttribute("aria-label") === label) return;
    this.play.replaceChildren(icon(playing ? "pause" : "play"));
    this.play.setAttribute("aria-label", label);
    this.play.title = `${label} (space)`;
    setLive(this.now, !playing);
  }
}
