/**
 * The page's subclass of the library's player. It tracks which run and step are shown, and navigates between them. A
 * "side" is the original run ("before") or the run with the reader's changes ("after"). A "band" is a range of
 * repetitive steps, folded into one. A long run is loaded from the kernel one "part" at a time (part-loader.ts). The
 * drawing is in panes.ts, and the elements around it are in shell.ts.
 */
import { find, searchedOf } from "../../../lib/draw/player/find";
import type { PlayerModel, Step } from "../../../lib/draw/player/model";
import { stepAtHeight, timeOf } from "../../../lib/draw/player/playback";
import { notesOf, Player } from "../../../lib/draw/player/view/mount";
import { Panel } from "../../../lib/draw/player/view/panel";
import type { OtherPart } from "../../../lib/what-if/messages";
import type { Destination, Place, Scaled, Side } from "../state/what-if";
import type { Band } from "./folding";
import { PageControls } from "./page-controls";
import type { PageDiagram } from "./page-diagram";
import { Panes } from "./panes";
import { PartLoader, type Wanted } from "./part-loader";
import { PictureSwitch } from "./picture-switch";
import { otherThan, stepOf, type LongRuns, type PageAdditions, type Runs } from "./runs";
import { Shell } from "./shell";
import { placeMarks, shareOf, sliderValue, type Marked } from "./slider-places";
import { StepFigure } from "./step-figure";
import { thingAt, type ThingAt } from "./things";

export { loadMachines } from "./picture-switch";

export class PagePlayer extends Player {
  declare protected diagram: PageDiagram;
  declare protected controls: PageControls;
  private runs: Runs;
  private side: Side = "before";
  /** The event to return to, if it lies beyond the first loaded part of a long run. */
  private away: number | undefined;
  /** The furthest event that the reader has seen, in a run whose outcome is to be predicted. */
  private seen = 0;
  /** The events at which the line selected in the code panel ran. */
  private marked: readonly Marked[] = [];
  private readonly panes: Panes;
  private readonly shell: Shell;
  private readonly figure = new StepFigure();
  private readonly parts = new PartLoader({
    long: () => this.runs.long,
    showPart: (part, request) => this.showPart(part, request),
    showPlaying: (isPlaying) => this.controls.showPlaying(isPlaying),
    play: () => this.play(),
  });
  private readonly pictures: PictureSwitch;
  private readonly sizes = new ResizeObserver(() => requestAnimationFrame(() => this.refit()));

  /** @param savedState the state of a previous player of the same run, to restore */
  constructor(
    container: HTMLElement,
    private readonly original: PlayerModel,
    private readonly page: PageAdditions,
    savedState?: Place,
  ) {
    super(container, original);
    this.runs = { models: { before: original } };
    this.panes = new Panes(new Set(savedState?.opened), (side, ...click) => {
      this.turnTo(side);
      this.touch(...click);
    });
    this.controls = new PageControls(
      {
        ...this.actions(),
        goTo: (at) => (this.length === undefined ? this.goTo(at) : this.goToEvent(at, false)),
        here: () => this.here(),
        goToEvent: (event) => this.goToEvent(event),
        goToOpening: () => this.goToEvent(original.steps[original.first]!.event),
        find: async (query) =>
          (this.length === undefined ? null : await this.runs.long!.find(this.side, query)) ??
          find(searchedOf(this.unfolded), query),
        hide: () => this.redraw(),
      },
      page.control,
    );
    this.pictures = new PictureSwitch(original, savedState?.showsMachines ?? original.picture === "machines", {
      pause: () => this.pause(),
      redraw: () => this.redraw(true),
      onThing: page.onThing && ((hit, point) => this.touchMachines(hit, point)),
      onScale: page.onScale && ((change, top) => this.scale(change, top)),
    });
    this.controls.menu.append(this.pictures.element);
    this.controls.openMenu(savedState?.isMenuOpen === true);
    this.shell = new Shell(this.root, this.body, this.panes.element, this.controls, {
      drawn: () => this.model,
      unfolded: () => this.unfolded,
      onSliderResize: () => this.showLandmarks(),
      onCode: page.onCode,
    });
    if (savedState?.isQuiet !== false) this.shell.quieten();
    page.control?.addEventListener("click", () => this.pause());
    this.untouched = savedState?.untouched ?? this.untouched;
    this.draw();
    this.arrive(stepOf(this.model, savedState?.event ?? original.steps[this.index]!.event), true);
    if (savedState) this.resume(savedState);
    this.sizes.observe(this.root);
  }

  override destroy(): void {
    this.sizes.disconnect();
    this.parts.cancel();
    super.destroy();
  }

  /** The model of the current run, or of its loaded part, with no steps folded. */
  private get unfolded(): PlayerModel {
    return this.runs.models[this.side]!;
  }

  /** The run's total number of events, if only a part is drawn. The slider then counts events instead of steps. */
  private get length(): number | undefined {
    return this.unfolded.beyond && this.runs.long?.events[this.side];
  }

  /** The index of the first trace event of the current step. */
  get event(): number {
    return this.model.steps[this.index]!.event;
  }

  /** The range of trace events in the current step. */
  here(): { readonly first: number; readonly last: number } {
    const isBand = this.panes.bandAt(this.index) !== undefined;
    const next = this.model.steps[this.index + 1]?.event;
    const { beyond } = this.model;
    // The end of a part's last step is unknown. Its first event is close enough, since a step has few events.
    const last = next !== undefined ? next - 1 : beyond?.later ? this.event : Infinity;
    return { first: this.event, last: isBand ? this.event : last };
  }

  /** Replaces the player's runs, after a change or an undo, and shows the run on `side`. */
  showRuns(runs: Runs, side: Side): void {
    // When the changes are undone, return to the point of the first change.
    const divergesAt = this.runs.compared?.partsAt ?? 0;
    const isCommon = ({ at }: Step): boolean => at < divergesAt || (at === divergesAt && this.model.time === "steps");
    const lastCommonEvent = this.unfolded.steps.findLast(isCommon)?.event ?? 0;
    this.pause();
    this.shell.wake();
    this.parts.cancel();
    [this.runs, this.side] = [runs, side];
    const { steps, first } = this.unfolded;
    const step = runs.compared ? steps[first]! : steps[stepOf(this.unfolded, lastCommonEvent)]!;
    this.away = !runs.compared && lastCommonEvent > step.event ? lastCommonEvent : undefined;
    this.panes.pinned = step.at;
    this.untouched = this.unfolded.whole === true;
    this.draw();
    this.arrive(stepOf(this.model, step.event), false);
    this.diagram.centre(this.y);
    void this.controls.search(false);
  }

  /** Enables navigation through the whole of a long run. */
  lengthen(source: LongRuns): void {
    if (this.runs.compared) return;
    this.runs = { ...this.runs, long: source };
    this.redraw();
    if (this.away !== undefined && this.index === this.model.steps.length - 1) this.goToEvent(this.away);
  }

  /** Switches between the original and the changed run, staying at the same time. */
  turnTo(side: Side): void {
    if (side === this.side) return;
    // Cancel any pending load: when a part of the current run arrived, it would switch the player back.
    this.parts.cancel();
    this.pause();
    const { events } = this.runs.long ?? {};
    // The other run ended before the loaded part begins, so load that run's last part.
    if (!this.runs.models[side]) return events && this.parts.request(side, events[side]! - 1);
    const { y } = this;
    const top = this.diagram.element.scrollTop;
    this.side = side;
    this.page.onSide?.(side);
    this.draw();
    this.diagram.element.scrollTop = top;
    [this.index, this.y] = [Math.max(0, stepAtHeight(this.model, y)), y];
    this.show(false);
    void this.controls.search(false);
  }

  /** Jumps to the end, to a time, or to an event of either run. */
  go(destination: Destination): void {
    if (destination === "end") return this.goToEvent((this.length ?? Infinity) - 1);
    if (typeof destination === "number") return void this.goToTime(destination);
    if (!this.runs.models[destination.run]) return this.parts.request(destination.run, destination.event);
    this.turnTo(destination.run);
    this.goToEvent(destination.event);
    if (!this.parts.wanted) this.diagram.centre(this.y);
  }

  private async goToTime(at: number): Promise<void> {
    const { steps } = this.unfolded;
    const isLoaded = this.length === undefined || (steps[0]!.at <= at && at <= steps.at(-1)!.at);
    const matches = isLoaded ? null : await this.runs.long!.find(this.side, `${at} ms`);
    this.goToEvent(matches?.events.at(-1) ?? (steps.findLast((step) => step.at <= at) ?? steps[0]!).event);
  }

  /**
   * Opens or closes the slot for the what-if choices.
   * @param redraws false to skip the redraw, if `showRuns` follows at once
   */
  showOffer(isOpen: boolean, redraws = true): void {
    this.shell.showSlot("offer", isOpen);
    if (redraws) this.refit();
  }

  /** Opens or closes the slot for the code panel. */
  showCode(isOpen: boolean, redraws = true): void {
    this.shell.showSlot("code", isOpen);
    if (redraws) this.refit();
  }

  /** Marks these events in the diagram and on the slider, replacing the previous marks. */
  markEvents(events: readonly Marked[]): void {
    this.marked = events;
    this.showMarked();
  }

  private showMarked(): void {
    const { steps, shares: fractions } = placeMarks(this.marked, this.model, this.unfolded, this.length);
    this.diagram.markSteps(steps);
    this.controls.showMarked(fractions);
  }

  get isInPage(): boolean {
    return this.root.isConnected;
  }

  /** The bottom edge of the drawing and its slots, in viewport coordinates. */
  get bottom(): number {
    return this.shell.bottom;
  }

  focus(): void {
    this.root.focus({ preventScroll: true });
  }

  private refit(): void {
    const isResized = this.panes.isResized || this.pictures.machines?.isOutgrown;
    if (this.root.isConnected && isResized) this.redraw(true);
  }

  /** Redraws without changing the current time. */
  private redraw(follow = false): void {
    const { event, y } = this;
    const [top, stepY] = [this.diagram.element.scrollTop, this.model.steps[this.index]!.y];
    this.draw();
    this.diagram.element.scrollTop = top;
    this.index = stepOf(this.model, event);
    this.y = this.model.steps[this.index]!.y + y - stepY;
    this.show(follow);
  }

  /** Rebuilds the diagrams, the panel of node states and the slider for the loaded part. */
  protected override draw(): void {
    const { hasFocusInDrawing: hadFocus } = this.shell;
    const { machines } = this.pictures;
    this.root.toggleAttribute("data-machines", machines !== undefined);
    this.root.toggleAttribute("data-figure", this.unfolded.figures !== undefined);
    this.diagram = this.panes.draw(this.runs, this.side, this.controls.hidden, machines);
    this.model = this.diagram.drawn;
    this.body.querySelector(".dlp-side")?.remove();
    this.panel = new Panel(this.model, () => this.panel.show(this.index));
    this.panel.element.prepend(this.figure.element);
    this.body.append(this.panel.element);
    // With a kernel, the rest of a long run can be loaded, so drop the notes about truncation.
    const hasKernel = this.page.control !== undefined;
    const notes = notesOf(this.model).filter(
      (note) => !hasKernel || !/^(Starts|Ends) at .*: shows the /.test(note.textContent),
    );
    this.notes.replaceChildren(...notes);
    this.controls.showRun(this.unfolded, this.length ?? this.model.steps.length);
    this.showLandmarks();
    this.showMarked();
    this.shell.refresh();
    this.shownIndex = undefined;
    if (hadFocus && !this.body.matches(":focus-within")) this.focus();
  }

  /** Handles a click at a point of the diagram, without scrolling. */
  private touch(x: number, y: number, isTouch: boolean): void {
    const band = this.panes.bands.find(({ y1, y2 }) => y1 <= y && y <= y2);
    if (band) return this.unfold(band);
    const hit = thingAt(this.model, x, y, { byFinger: isTouch, index: this.index });
    this.pause();
    // A click that opens a menu does not hide the later events.
    this.untouched &&= hit !== undefined && this.page.onThing !== undefined;
    this.arrive(hit?.index ?? Math.max(0, stepAtHeight(this.model, y + 4)), false);
    if (hit) this.page.onThing?.(hit, this.model, this.diagram.inWindow(x, y));
  }

  private touchMachines(hit: ThingAt, point: { clientX: number; clientY: number }): void {
    this.pause();
    if (hit.index !== this.index) this.arrive(hit.index, false);
    this.page.onThing!(hit, this.unfolded, point);
  }

  /** Changes the load or latency from the current time on, or from the start if playback has ended. */
  private scale(change: Scaled["change"], top: number): Promise<void> {
    const hasEnded = this.index === this.model.steps.length - 1 && !this.model.beyond?.later;
    const moment = hasEnded ? { event: 0, at: 0 } : { event: this.event, at: this.pictures.machines!.at };
    this.pause();
    return this.page.onScale!({ change, ...moment, top });
  }

  /** Resumes the changed run at the time at which the reader moved a slider. */
  goOn({ change, at, top }: Scaled): void {
    const { machines } = this.pictures;
    if (!machines) return;
    ({ index: this.index, y: this.y } = machines.standingAt(at));
    this.untouched = false;
    this.show(false);
    machines.sliders.keep(change.kind, top);
    this.playOn();
  }

  /** Resumes playback after a change, unless the run is over or the reader prefers reduced motion. */
  playOn(): void {
    const isOver = this.index >= this.model.steps.length - 1 && !this.model.beyond?.later;
    if (!isOver && this.frame === undefined && !matchMedia("(prefers-reduced-motion: reduce)").matches) this.play();
  }

  /**
   * Handles the click on a run's static picture that opened this player, as a click on the same item here.
   * @param reveal scrolls the player into view
   */
  touchPicture(x: number, y: number, isTouch: boolean, reveal: () => void): void {
    const hit = thingAt(this.unfolded, x, y, { byFinger: isTouch });
    const step = this.unfolded.steps[hit?.index ?? Math.max(0, stepAtHeight(this.unfolded, y + 4))]!;
    this.panes.opened.add(step.at);
    this.shell.wake();
    this.draw();
    this.arrive(stepOf(this.model, step.event), false);
    this.diagram.centre(this.y);
    reveal();
    const scaledX = (x / this.unfolded.layout.width) * this.model.layout.width;
    if (hit) this.page.onThing?.(hit, this.unfolded, this.diagram.inWindow(scaledX, this.y + y - step.y));
  }

  private arrive(index: number, follow: boolean): void {
    this.index = index;
    this.y = this.model.steps[index]!.y;
    this.show(follow);
  }

  /** Expands a folded band. */
  private unfold({ at, step }: Band): void {
    const { event } = this.model.steps[step]!;
    const top = this.diagram.element.scrollTop;
    this.panes.opened.add(at);
    this.draw();
    this.diagram.element.scrollTop = top;
    this.focus();
    super.goTo(stepOf(this.model, event));
  }

  /** Whether the player opens in mid-run for the reader to predict the rest, so that later landmarks stay hidden. */
  private get isRiddle(): boolean {
    return !this.runs.compared && this.original.whole !== true && this.original.first > 0;
  }

  private showLandmarks(): void {
    this.controls.showLandmarks(
      (event) => (this.isRiddle && event > this.seen ? undefined : shareOf(event, this.model, this.length)),
      0.56 * 11 * this.panes.zoom,
    );
  }

  protected override show(follow: boolean): void {
    const isNewStep = this.shownIndex !== this.index;
    // When two runs are compared, show both in full: `untouched` stops later events from being dimmed.
    this.untouched ||= this.runs.compared !== undefined && this.model.time === "ms";
    super.show(follow);
    const { y, model, index } = this;
    this.pictures.machines?.show({ index, y });
    this.panes.showTwin(y, this.untouched || index === model.steps.length - 1);
    if (!isNewStep) return;
    const { event, at } = model.steps[index]!;
    this.figure.show(this.unfolded, event);
    const { steps, first } = this.original;
    this.controls.showOpening(
      this.isRiddle && event !== steps[first]!.event ? timeOf(this.original, first) : undefined,
    );
    if (this.isRiddle && this.here().last > this.seen) {
      this.seen = this.here().last;
      this.showLandmarks();
    }
    this.page.onEvent?.(event, at);
  }

  protected override placeOf(index: number): number {
    return sliderValue(index, this.model, this.length);
  }

  get left(): Place {
    const { event, y, untouched, speed } = this;
    return {
      event,
      y,
      untouched,
      speed,
      plays: this.frame !== undefined,
      focused: this.shell.focused,
      opened: this.panes.opened,
      isMenuOpen: !this.controls.menu.hidden,
      showsMachines: !!this.pictures.machines,
      isQuiet: this.shell.isQuiet,
    };
  }

  private resume({ event, y, plays, speed, focused }: Place): void {
    if (event > this.event) this.away = event;
    this.speed = speed;
    this.controls.element.querySelector("select")!.value = String(speed);
    this.shell.restoreFocus(focused);
    if (!plays) return;
    this.y = y;
    this.play();
  }

  override goTo(index: number): void {
    const { steps, beyond } = this.model;
    const offset = index < 0 && beyond?.earlier ? -1 : index >= steps.length && beyond?.later ? 1 : 0;
    this.parts.cancel();
    if (this.length === undefined || offset === 0) return super.goTo(index);
    this.pause();
    this.parts.request(this.side, steps.at(offset < 0 ? 0 : -1)!.event, offset);
  }

  /** @param isExact whether to split a folded band that hides the event */
  goToEvent(event: number, isExact = true): void {
    const { steps, beyond } = this.unfolded;
    const isLoaded = (event >= steps[0]!.event || !beyond?.earlier) && (event <= steps.at(-1)!.event || !beyond?.later);
    this.pause();
    if (!isLoaded && this.length !== undefined) return this.parts.request(this.side, event);
    if (isExact && this.panes.bandAt(stepOf(this.model, event))) {
      this.panes.pinned = steps[stepOf(this.unfolded, event)]!.at;
      this.draw();
    }
    this.goTo(stepOf(this.model, event));
  }

  private showPart({ model, other }: OtherPart, { side, event, by: offset }: Wanted): void {
    // The new part inherits whether later events are hidden.
    const whole = this.unfolded.whole === true;
    const models = { [side]: { ...model, whole }, [otherThan(side)]: other && { ...other, whole } };
    this.runs = { ...this.runs, models };
    if (side !== this.side) this.page.onSide?.(side);
    this.side = side;
    // Do not fold this step: a band's time is that of its first step, so the player would jump backwards.
    this.panes.pinned = model.steps[stepOf(model, event)]!.at;
    this.draw();
    const { steps } = this.model;
    const nextIndex = steps.findIndex((step) => step.event > event);
    const previousIndex = steps.findLastIndex((step) => step.event < event);
    this.untouched = false;
    this.arrive(offset === 0 ? stepOf(this.model, event) : offset > 0 ? nextIndex : previousIndex, true);
  }

  protected override toggle(): void {
    if (this.parts.wanted?.plays) this.pause();
    else super.toggle();
  }

  protected override pause(): void {
    this.parts.pause();
    this.controls.showPlaying(false);
    super.pause();
  }

  protected override play(): void {
    const { steps, beyond } = this.model;
    if (this.length === undefined || this.index < steps.length - 1) return super.play();
    if (beyond?.later) this.parts.request(this.side, steps.at(-1)!.event, 1, true);
    else this.parts.request(this.side, 0, 0, true);
  }

  /** Advances playback. The machines view has its own pace, whereas the diagram advances by height. */
  protected override tickMoving(seconds: number, atMs: number): boolean {
    const { machines } = this.pictures;
    if (!machines) return super.tickMoving(seconds, atMs);
    this.lastFrameMs = atMs;
    ({ index: this.index, y: this.y } = machines.advance({ index: this.index, y: this.y }, seconds * this.speed));
    return this.index >= this.model.steps.length - 1;
  }

  protected override tick(atMs: number): void {
    super.tick(atMs);
    const hasEnded = this.frame === undefined && this.index >= this.model.steps.length - 1 && this.root.isConnected;
    if (hasEnded && this.length !== undefined && this.model.beyond?.later) this.play();
  }

  /** Handles a key press. Public, because the components around the player forward their keys. */
  override onKey(event: KeyboardEvent): void {
    const { key, target } = event;
    const isInFormField = target instanceof Element && target.matches("select, input:not([type=range])");
    if (isInFormField || event.altKey || event.ctrlKey || event.metaKey) return;
    const isOnButton = target instanceof Element && target.matches("button, summary");
    const shortcuts: { readonly [key: string]: (() => void) | undefined } = {
      Home: () => this.goToEvent(0),
      End: () => this.go("end"),
      c: this.page.onCode,
      n: () => this.controls.jump(1),
      p: () => this.controls.jump(-1),
      "/": () => this.controls.openFinder(true),
      Enter: isOnButton ? undefined : () => this.enter(),
    };
    const action = shortcuts[key];
    if (action) {
      event.preventDefault();
      event.stopPropagation();
      action();
    } else if (key !== " " || !isOnButton) super.onKey(event);
    if (event.defaultPrevented) this.page.onKeyed?.();
  }

  /** Handles Enter: expands the current band, or opens the what-if choices. */
  private enter(): void {
    const band = this.panes.bandAt(this.index);
    if (band) this.unfold(band);
    else this.page.control?.click();
  }
}
