/**
 * The page's subclass of the library's player. It tracks which run and step are shown, and navigates between them. The
 * drawing is in panes.ts, and the elements around it are in shell.ts.
 * - A "side" is the original run ("before") or the run with the reader's changes ("after").
 * - A "band" is a range of repetitive steps, folded into one.
 * - A long run is loaded from the kernel one "part" at a time (long-run-paging.ts). A model's `beyond` says whether the
 *   run has earlier or later steps than the loaded part.
 * - A narrated run has a `story` (narration.ts), which waits at "stops" and shows a sentence at each.
 * - The inherited `untouched` shows the whole run, until the reader first plays or steps.
 */
import type { Stop } from "../../../lib/draw/narration/model";
import { find, searchableStepsOf } from "../../../lib/draw/player/find";
import type { PlayerModel, Step } from "../../../lib/draw/player/model";
import { stepAtHeight, timeOf } from "../../../lib/draw/player/playback";
import { notesOf, Player, prefersReducedMotion } from "../../../lib/draw/player/view/mount";
import type { DrawnNote } from "../../../lib/draw/space/coordinates";
import { Panel } from "../../../lib/draw/player/view/panel";
import type { OtherPart } from "../../../lib/explain/what-if/messages";
import type { SeekTarget, SavedPlayerState, ScaleChange, RunSide, StoryPlace } from "../state/running/what-if";
import type { Band } from "./fold-repeated-rounds";
import { PageControls } from "./page-controls";
import type { PageDiagram } from "./page-diagram";
import { Panes } from "./panes";
import { PartLoader, type StepRequest } from "./long-run-paging";
import { ViewSwitch } from "./view-switch";
import { oppositeSide, stepIndexOfEvent, type LongRunSource, type PlayerHooks, type PlayerRuns } from "./player-props";
import { PlayerShell } from "./shell";
import { locateMarkedEvents, sliderFractionOf, sliderValue, type MarkedEvent } from "./slider-positions";
import { StepFigure } from "./step-figure";
import { isPresenting, onStopKey } from "./back-next-buttons";
import { PlayerStory } from "./narration";
import { hitTest, type TargetHit } from "./hit-testing";

export { PlayerContextMenu } from "./context-menu";
export { loadMachinesView } from "./view-switch";
export { WhatIfPanel } from "./what-if-panel";

export class PagePlayer extends Player {
  declare protected diagram: PageDiagram;
  declare protected controls: PageControls;
  private runs: PlayerRuns;
  private side: RunSide = "before";
  /** The event to return to, if it lies beyond the first loaded part of a long run. */
  private eventToRestore: number | undefined;
  /** The furthest event that the reader has seen, in a run whose outcome is to be predicted. */
  private furthestSeenEvent = 0;
  /** The events at which the line selected in the code panel ran. */
  private markedEvents: readonly MarkedEvent[] = [];
  private readonly panes: Panes;
  private readonly shell: PlayerShell;
  /** The cell's custom figure for the current step. */
  private readonly figure = new StepFigure();
  private readonly partLoader = new PartLoader({
    source: () => this.runs.longRunSource,
    showPart: (part, request) => this.showPart(part, request),
    showPlaying: (isPlaying) => this.controls.showPlaying(isPlaying),
    play: () => this.play(),
  });
  /** The sentences and controls of a narrated run. */
  private readonly story: PlayerStory | undefined;
  private isDestroyed = false;
  private readonly viewSwitch: ViewSwitch;
  private readonly resizeObserver = new ResizeObserver(() => requestAnimationFrame(() => this.redrawIfResized()));

  /** @param savedState the state of a previous player of the same run, to restore */
  constructor(
    container: HTMLElement,
    private readonly original: PlayerModel,
    private readonly hooks: PlayerHooks,
    savedState?: SavedPlayerState,
  ) {
    super(container, original);
    this.runs = { models: { before: original } };
    this.panes = new Panes(new Set(savedState?.opened), (side, ...click) => {
      this.switchSide(side);
      this.handleDiagramClick(...click);
    });
    this.controls = new PageControls(
      {
        ...this.actions(),
        goTo: (at) => (this.eventCount === undefined ? this.goTo(at) : this.goToEvent(at, false)),
        currentEvents: () => this.currentEvents(),
        goToEvent: (event) => this.goToEvent(event),
        goToInitialStep: () => this.goToEvent(original.steps[original.first]!.event),
        find: async (query) =>
          (this.eventCount === undefined ? null : await this.runs.longRunSource!.find(this.side, query)) ??
          find(searchableStepsOf(this.unfoldedModel), query),
        onFiltersChange: () => this.redraw(),
      },
      hooks.whatIfButton,
    );
    this.viewSwitch = new ViewSwitch(original, savedState?.showsMachines ?? original.picture === "machines", {
      pause: () => this.pause(),
      redraw: () => this.redraw(true),
      onTargetClick: hooks.onTargetClick && ((hit, point) => this.handleMachinesClick(hit, point)),
      onScale: hooks.onScale && ((change, top) => this.applyScaling(change, top)),
    });
    this.controls.menu.append(this.viewSwitch.element);
    this.controls.setMenuOpen(savedState?.isMenuOpen === true);
    this.shell = new PlayerShell(this.root, this.body, this.panes.element, this.controls, {
      drawnModel: () => this.model,
      unfoldedModel: () => this.unfoldedModel,
      onToggleCode: hooks.onToggleCode,
    });
    this.story = original.narration && this.createStory(savedState?.story);
    if (!this.story && savedState?.isQuiet !== false) this.shell.collapseControls();
    hooks.whatIfButton?.addEventListener("click", () => this.pause());
    this.untouched = savedState?.untouched ?? this.untouched;
    this.draw();
    this.moveToStep(stepIndexOfEvent(this.model, savedState?.event ?? original.steps[this.index]!.event), true);
    if (savedState) this.restoreState(savedState);
    this.resizeObserver.observe(this.root);
  }

  private createStory(saved: SavedPlayerState["story"]): PlayerStory {
    const story: PlayerStory = new PlayerStory(this.original, {
      move: (direction) => {
        if (this.moveByStop(direction)) this.hooks.onPlay?.();
      },
      toggleDetails: () => {
        if (story.journey) this.goToStop(story.journey.to);
        this.pause();
        story.showsDetails = !story.showsDetails;
        if (!story.showsDetails && this.root.hasAttribute("data-code")) this.hooks.onToggleCode?.();
        void this.viewSwitch.switchTo(!story.showsDetails && this.original.picture === "machines");
      },
      beginTask: (stop) => this.hooks.onBeginTask?.(stop),
      keepGoing: () => this.hooks.onKeepGoing?.(),
      isChangeable: this.hooks.onTargetClick !== undefined,
    });
    story.stop = saved && story.stops[saved.stop];
    story.tryIt.isBegun = saved?.isTrying === true;
    story.showsDetails = saved?.showsDetails === true;
    this.root.setAttribute("aria-label", "Player: The run, stop by stop");
    this.root.prepend(story.head);
    this.body.after(story.foot);
    return story;
  }

  /** Plays to a narrated run's next stop, or goes back to the previous one. Returns false if there is none. */
  moveByStop(direction: 1 | -1): boolean {
    // Each press counts: one that comes on the way to a stop goes on to the stop after it.
    const underWay = direction > 0 ? this.story?.journey?.to : undefined;
    if (underWay) this.goToStop(underWay);
    const stop = this.story?.neighbour(direction);
    if (!stop) return underWay !== undefined;
    const isAtOnce = direction < 0 || underWay !== undefined || prefersReducedMotion();
    this.pause();
    if (isAtOnce || !this.story!.setOut(stop)) this.goToStop(stop);
    else this.play();
    return true;
  }

  moveToEnd(index: 0 | -1): void {
    this.goToStop(this.story!.stops.at(index));
  }

  /** A narrated run's stop, for `goToStoryPlace` in a player of a similar run. `Infinity` stands for the last stop. */
  get storyPlace(): StoryPlace | undefined {
    if (!this.story) return undefined;
    const { stops, stop = this.story.neighbour(1), tryIt } = this.story;
    return { stop: stop && stop !== stops.at(-1) ? stops.indexOf(stop) : Infinity, isTrying: tryIt.isBegun };
  }

  goToStoryPlace({ stop, isTrying }: StoryPlace): void {
    if (!this.story) return;
    this.story.tryIt.isBegun = isTrying;
    this.goToStop(this.story.stops[stop] ?? this.story.stops.at(-1));
  }

  private goToStop(stop: Stop | undefined): void {
    if (!stop) return;
    this.pause();
    this.story!.stop = stop;
    this.goTo(stop.step);
  }

  /** Advances on the way to a stop. Returns whether the player has arrived. */
  private travel(story: PlayerStory, seconds: number): boolean {
    const { steps } = this.model;
    const { to } = story.journey!;
    const at = story.travel(seconds);
    if (at === undefined) {
      [story.journey, story.stop, this.index, this.y] = [undefined, to, to.step, steps[to.step]!.y];
      return true;
    }
    this.index = steps.findLastIndex((step) => step.at <= at);
    const step = steps[this.index]!;
    const next = steps[this.index + 1] ?? step;
    this.y = step.y + ((next.y - step.y) * (at - step.at)) / (next.at - step.at || 1);
    return false;
  }

  /** Stops the player. Its picture stays until a successor replaces it, so that the page does not jump. */
  override destroy(): void {
    this.isDestroyed = true;
    this.resizeObserver.disconnect();
    this.partLoader.cancel();
    this.pause();
  }

  /** Whether a narrated run is shown without its details, so that keys move from stop to stop. */
  get isTelling(): boolean {
    return this.story?.showsDetails === false && this.unfoldedModel.narration !== undefined;
  }

  /** The model of the current run, or of its loaded part, with no steps folded. */
  private get unfoldedModel(): PlayerModel {
    return this.runs.models[this.side]!;
  }

  /** The run's total number of events, if only a part is drawn. The slider then counts events instead of steps. */
  private get eventCount(): number | undefined {
    return this.unfoldedModel.beyond && this.runs.longRunSource?.eventCounts[this.side];
  }

  /** The index of the first trace event of the current step. */
  get event(): number {
    return this.model.steps[this.index]!.event;
  }

  /** The range of trace events in the current step. */
  currentEvents(): { readonly first: number; readonly last: number } {
    const isBand = this.panes.bandAt(this.index) !== undefined;
    const next = this.model.steps[this.index + 1]?.event;
    const { beyond } = this.model;
    // The end of a part's last step is unknown. Its first event is close enough, since a step has few events.
    const last = next !== undefined ? next - 1 : beyond?.later ? this.event : Infinity;
    return { first: this.event, last: isBand ? this.event : last };
  }

  /** Replaces the player's runs, after a change or an undo, and shows the run on `side`. */
  showRuns(runs: PlayerRuns, side: RunSide): void {
    // When the changes are undone, return to the point of the first change.
    const divergesAt = this.runs.comparison?.divergesAt ?? 0;
    const isCommon = ({ at }: Step): boolean => at < divergesAt || (at === divergesAt && this.model.time === "steps");
    const lastCommonEvent = this.unfoldedModel.steps.findLast(isCommon)?.event ?? 0;
    this.pause();
    this.shell.expandControls();
    this.partLoader.cancel();
    [this.runs, this.side] = [runs, side];
    const { steps, first } = this.unfoldedModel;
    const step = runs.comparison ? steps[first]! : steps[stepIndexOfEvent(this.unfoldedModel, lastCommonEvent)]!;
    this.eventToRestore = !runs.comparison && lastCommonEvent > step.event ? lastCommonEvent : undefined;
    this.panes.pinnedTime = step.at;
    this.untouched = this.unfoldedModel.whole === true;
    this.draw();
    this.moveToStep(stepIndexOfEvent(this.model, step.event), false);
    if (this.story && !this.story.stop && !runs.comparison && !this.story.showsDetails) this.moveByStop(-1);
    this.diagram.scrollToY(this.y);
    void this.controls.search(false);
  }

  /** Enables navigation through the whole of a long run. */
  enableLongRun(source: LongRunSource): void {
    if (this.runs.comparison) return;
    this.runs = { ...this.runs, longRunSource: source };
    this.redraw();
    if (this.eventToRestore !== undefined && this.index === this.model.steps.length - 1)
      this.goToEvent(this.eventToRestore);
  }

  /** Switches between the original and the changed run, staying at the same time. */
  switchSide(side: RunSide): void {
    if (side === this.side) return;
    // Cancel any pending load: when a part of the current run arrived, it would switch the player back.
    this.partLoader.cancel();
    this.pause();
    const { eventCounts: events } = this.runs.longRunSource ?? {};
    // The other run ended before the loaded part begins, so load that run's last part.
    if (!this.runs.models[side]) return events && this.partLoader.request(side, events[side]! - 1);
    const { y } = this;
    const top = this.diagram.element.scrollTop;
    this.side = side;
    this.hooks.onSideChange?.(side);
    this.draw();
    this.diagram.element.scrollTop = top;
    [this.index, this.y] = [Math.max(0, stepAtHeight(this.model, y)), y];
    this.show(false);
    void this.controls.search(false);
  }

  /** Jumps to the end, to a time, or to an event of either run. */
  navigateTo(destination: SeekTarget): void {
    if (destination === "end") return this.goToEvent((this.eventCount ?? Infinity) - 1);
    if (typeof destination === "number") return void this.goToTime(destination);
    if (!this.runs.models[destination.run]) return this.partLoader.request(destination.run, destination.event);
    this.switchSide(destination.run);
    this.goToEvent(destination.event);
    if (!this.partLoader.pendingRequest) this.diagram.scrollToY(this.y);
  }

  private async goToTime(at: number): Promise<void> {
    const { steps } = this.unfoldedModel;
    const isLoaded = this.eventCount === undefined || (steps[0]!.at <= at && at <= steps.at(-1)!.at);
    const matches = isLoaded ? null : await this.runs.longRunSource!.find(this.side, `${at} ms`);
    this.goToEvent(matches?.events.at(-1) ?? (steps.findLast((step) => step.at <= at) ?? steps[0]!).event);
  }

  /**
   * Opens or closes the slot for the what-if choices.
   * @param redraws false to skip the redraw, if `showRuns` follows at once
   */
  showWhatIfPanel(isOpen: boolean, redraws = true): void {
    this.shell.showSlot("offer", isOpen);
    if (redraws) this.redrawIfResized();
  }

  /** Opens or closes the slot for the code panel. */
  showCode(isOpen: boolean): void {
    this.shell.showSlot("code", isOpen);
    this.redrawIfResized();
  }

  /** Marks these events in the diagram and on the slider, replacing the previous marks. */
  markEvents(events: readonly MarkedEvent[]): void {
    this.markedEvents = events;
    this.drawEventMarks();
  }

  private drawEventMarks(): void {
    const { steps, fractions } = locateMarkedEvents(this.markedEvents, this.model, this.unfoldedModel, this.eventCount);
    this.diagram.markSteps(steps);
    this.controls.showLineMarks(fractions);
  }

  get isConnected(): boolean {
    return this.root.isConnected && !this.isDestroyed;
  }

  /** The bottom edge of the drawing, its slots and the words on how the run ends, in viewport coordinates. */
  get bottom(): number {
    const words = this.story?.foot ?? this.notes.querySelector(".bad");
    return Math.max(words?.getBoundingClientRect().bottom ?? -Infinity, this.shell.bottom);
  }

  focus(): void {
    this.root.focus({ preventScroll: true });
  }

  private redrawIfResized(): void {
    const isResized = this.panes.isResized || this.viewSwitch.machines?.needsRedraw;
    if (this.root.isConnected && isResized) this.redraw(true);
  }

  /** Redraws without changing the current time. With `follow`, scrolls the diagram to that time. */
  private redraw(follow = false): void {
    const { event, y } = this;
    const top = this.diagram.element.scrollTop;
    const stepY = this.model.steps[this.index]!.y;
    this.draw();
    this.diagram.element.scrollTop = top;
    this.index = stepIndexOfEvent(this.model, event);
    this.y = this.model.steps[this.index]!.y + y - stepY;
    this.show(follow);
  }

  /** Rebuilds the diagrams, the panel of node states and the slider for the loaded part. */
  protected override draw(): void {
    const { hasFocusInDrawing: hadFocus } = this.shell;
    const { machines } = this.viewSwitch;
    this.root.toggleAttribute("data-machines", machines !== undefined);
    this.root.toggleAttribute("data-story", this.isTelling);
    this.root.toggleAttribute("data-figure", this.unfoldedModel.figures !== undefined);
    this.diagram = this.panes.draw(this.runs, this.side, this.controls.hidden, machines);
    this.model = this.diagram.drawnModel;
    this.body.querySelector(".dlp-side")?.remove();
    this.panel = new Panel(this.model, () => this.panel.show(this.index));
    this.panel.element.prepend(this.figure.element);
    this.body.append(this.panel.element);
    // With a kernel, the rest of a long run can be loaded, so drop the notes about truncation.
    const hasKernel = this.hooks.whatIfButton !== undefined;
    const { layout } = this.model;
    const notes = layout.notes.filter(({ isAboutOmission }: DrawnNote) => !hasKernel || !isAboutOmission);
    this.notes.replaceChildren(...notesOf({ ...this.model, layout: { ...layout, notes } }));
    this.controls.showRun(this.unfoldedModel, this.eventCount ?? this.model.steps.length);
    this.showLandmarks();
    this.drawEventMarks();
    this.shell.refresh();
    this.shownIndex = undefined;
    if (hadFocus && !this.body.matches(":focus-within")) this.focus();
  }

  /** Handles a click at a point of the diagram, without scrolling. */
  private handleDiagramClick(x: number, y: number, isTouch: boolean): void {
    const band = this.panes.bands.find(({ y1, y2 }) => y1 <= y && y <= y2);
    if (band) return this.unfold(band);
    const hit = hitTest(this.model, x, y, { isTouch, index: this.index });
    this.pause();
    // A click that opens a menu does not hide the later events.
    this.untouched &&= hit !== undefined && this.hooks.onTargetClick !== undefined;
    if (!this.isTelling) this.moveToStep(hit?.index ?? Math.max(0, stepAtHeight(this.model, y + 4)), false);
    if (hit) this.hooks.onTargetClick?.(hit, this.model, this.diagram.toViewport(x, y));
  }

  private handleMachinesClick(hit: TargetHit, point: { clientX: number; clientY: number }): void {
    this.pause();
    // A story stays at its sentence. The menu names the time of the change.
    if (hit.index !== this.index && !this.isTelling) this.moveToStep(hit.index, false);
    this.hooks.onTargetClick!(hit, this.unfoldedModel, point);
  }

  /** Changes the load or latency from the current time on, or from the start if playback has ended. */
  private applyScaling(change: ScaleChange["change"], sliderTop: number): Promise<void> {
    const hasEnded = this.index === this.model.steps.length - 1 && !this.model.beyond?.later;
    const moment = hasEnded ? { event: 0, at: 0 } : { event: this.event, at: this.viewSwitch.machines!.currentTime };
    this.pause();
    return this.hooks.onScale!({ change, ...moment, top: sliderTop });
  }

  /** Resumes the changed run at the time at which the reader moved a slider. */
  resumeAfterScaling({ change, at, top }: ScaleChange): void {
    const { machines } = this.viewSwitch;
    if (!machines) return;
    ({ index: this.index, y: this.y } = machines.seek(at));
    this.untouched = false;
    this.show(false);
    machines.sliders.restorePosition(change.kind, top);
    this.resumePlayback();
  }

  /** Resumes playback after a change, unless the run is over or the reader prefers reduced motion. */
  resumePlayback(): void {
    if (this.isTelling) return void (this.story!.stop ?? this.story!.journey ?? this.moveByStop(1));
    const isOver = this.index >= this.model.steps.length - 1 && !this.model.beyond?.later;
    // `frame`, the id of the pending animation frame, is set only during playback.
    if (!isOver && this.frame === undefined && !prefersReducedMotion()) this.play();
  }

  /**
   * Handles the click on a run's static picture that opened this player, as a click on the same item here.
   * @param reveal scrolls the player into view
   */
  replayPictureClick(x: number, y: number, isTouch: boolean, reveal: () => void): void {
    const hit = hitTest(this.unfoldedModel, x, y, { isTouch });
    const step = this.unfoldedModel.steps[hit?.index ?? Math.max(0, stepAtHeight(this.unfoldedModel, y + 4))]!;
    this.panes.expandedTimes.add(step.at);
    this.shell.expandControls();
    this.draw();
    this.moveToStep(stepIndexOfEvent(this.model, step.event), false);
    this.diagram.scrollToY(this.y);
    reveal();
    const scaledX = (x / this.unfoldedModel.layout.width) * this.model.layout.width;
    if (hit) this.hooks.onTargetClick?.(hit, this.unfoldedModel, this.diagram.toViewport(scaledX, this.y + y - step.y));
  }

  private moveToStep(index: number, follow: boolean): void {
    this.index = index;
    this.y = this.model.steps[index]!.y;
    this.show(follow);
  }

  /** Expands a folded band. */
  private unfold({ at, step }: Band): void {
    const { event } = this.model.steps[step]!;
    const top = this.diagram.element.scrollTop;
    this.panes.expandedTimes.add(at);
    this.draw();
    this.diagram.element.scrollTop = top;
    this.focus();
    super.goTo(stepIndexOfEvent(this.model, event));
  }

  /** Whether the player opens in mid-run for the reader to predict the rest, so that later landmarks stay hidden. */
  private get hidesOutcome(): boolean {
    return !this.story && !this.runs.comparison && this.original.whole !== true && this.original.first > 0;
  }

  /** Marks the run's key moments on the slider. In a presentation, those that lie ahead would give the result away. */
  private showLandmarks(): void {
    this.controls.showLandmarks(
      (event) =>
        (this.hidesOutcome || isPresenting()) && event > this.furthestSeenEvent
          ? undefined
          : sliderFractionOf(event, this.model, this.eventCount),
      // A character's width: about 0.56 of the labels' font size, 11 px.
      0.56 * 11 * this.panes.zoom,
    );
  }

  protected override show(follow: boolean): void {
    const isNewStep = this.shownIndex !== this.index;
    // When two runs are compared, show both in full: `untouched` stops later events from being dimmed.
    this.untouched ||= this.runs.comparison !== undefined && this.model.time === "ms";
    if (this.story) this.untouched = !this.isTelling;
    super.show(follow);
    const { y, model, index } = this;
    this.story?.show(this.unfoldedModel, index, y);
    const stop = this.story?.stop;
    if (this.story)
      this.diagram.emphasise(
        stop?.lanes ?? [],
        stop?.arrows.map((arrow) => this.unfoldedModel.layout.arrows[arrow]!) ?? [],
        y,
      );
    this.viewSwitch.machines?.show({ index, y }, stop);
    this.panes.syncOtherDiagram(y, this.untouched || index === model.steps.length - 1);
    if (!isNewStep) return;
    const { event, at } = model.steps[index]!;
    this.figure.show(this.unfoldedModel, event);
    const { steps, first } = this.original;
    this.controls.showBackButton(
      this.hidesOutcome && event !== steps[first]!.event ? timeOf(this.original, first) : undefined,
    );
    if ((this.hidesOutcome || isPresenting()) && this.currentEvents().last > this.furthestSeenEvent) {
      this.furthestSeenEvent = this.currentEvents().last;
      this.showLandmarks();
    }
    this.hooks.onEvent?.(event, at);
  }

  /** The slider's value for the step at `index`. */
  protected override placeOf(index: number): number {
    return sliderValue(index, this.model, this.eventCount);
  }

  get snapshot(): SavedPlayerState {
    const { event, y, untouched, speed } = this;
    return {
      event,
      y,
      untouched,
      speed,
      plays: this.frame !== undefined && !this.story?.journey,
      story: this.story && {
        stop: this.story.stops.indexOf(this.story.stop!),
        showsDetails: this.story.showsDetails,
        isTrying: this.story.tryIt.isBegun,
      },
      focused: this.shell.focusedIndex,
      opened: this.panes.expandedTimes,
      isMenuOpen: !this.controls.menu.hidden,
      showsMachines: !!this.viewSwitch.machines,
      isQuiet: this.shell.areControlsCollapsed,
    };
  }

  private restoreState({ event, y, plays, speed, focused }: SavedPlayerState): void {
    if (event > this.event) this.eventToRestore = event;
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
    this.partLoader.cancel();
    if (this.eventCount === undefined || offset === 0) return super.goTo(index);
    this.pause();
    this.partLoader.request(this.side, steps.at(offset < 0 ? 0 : -1)!.event, offset);
  }

  /** @param isExact whether to split a folded band that hides the event */
  goToEvent(event: number, isExact = true): void {
    const { steps, beyond } = this.unfoldedModel;
    const isLoaded = (event >= steps[0]!.event || !beyond?.earlier) && (event <= steps.at(-1)!.event || !beyond?.later);
    this.pause();
    if (!isLoaded && this.eventCount !== undefined) return this.partLoader.request(this.side, event);
    if (isExact && this.panes.bandAt(stepIndexOfEvent(this.model, event))) {
      this.panes.pinnedTime = steps[stepIndexOfEvent(this.unfoldedModel, event)]!.at;
      this.draw();
    }
    this.goTo(stepIndexOfEvent(this.model, event));
  }

  private showPart({ model, other }: OtherPart, { side, event, offset }: StepRequest): void {
    // The new part inherits whether later events are hidden.
    const whole = this.unfoldedModel.whole === true;
    const models = { [side]: { ...model, whole }, [oppositeSide(side)]: other && { ...other, whole } };
    this.runs = { ...this.runs, models };
    if (side !== this.side) this.hooks.onSideChange?.(side);
    this.side = side;
    // Do not fold this step: a band's time is that of its first step, so the player would jump backwards.
    this.panes.pinnedTime = model.steps[stepIndexOfEvent(model, event)]!.at;
    this.draw();
    const { steps } = this.model;
    const nextIndex = steps.findIndex((step) => step.event > event);
    const previousIndex = steps.findLastIndex((step) => step.event < event);
    this.untouched = false;
    this.moveToStep(offset === 0 ? stepIndexOfEvent(this.model, event) : offset > 0 ? nextIndex : previousIndex, true);
  }

  /** Switches between playing and paused. */
  protected override toggle(): void {
    if (this.partLoader.pendingRequest?.autoplay) this.pause();
    else super.toggle();
    if (this.frame !== undefined) this.hooks.onPlay?.();
  }

  protected override pause(): void {
    if (this.story) this.story.journey = undefined;
    this.partLoader.pause();
    this.controls.showPlaying(false);
    super.pause();
  }

  protected override play(): void {
    const { steps, beyond } = this.model;
    if (this.eventCount === undefined || this.index < steps.length - 1) return super.play();
    if (beyond?.later) this.partLoader.request(this.side, steps.at(-1)!.event, 1, true);
    else this.partLoader.request(this.side, 0, 0, true);
  }

  /** Advances playback. The machines view has its own pace, whereas the diagram advances by height. */
  protected override tickMoving(seconds: number, atMs: number): boolean {
    const { machines } = this.viewSwitch;
    this.lastFrameMs = atMs;
    if (this.story?.journey) return this.travel(this.story, seconds * this.speed);
    if (!machines) return super.tickMoving(seconds, atMs);
    ({ index: this.index, y: this.y } = machines.advance({ index: this.index, y: this.y }, seconds * this.speed));
    return this.index >= this.model.steps.length - 1;
  }

  protected override tick(atMs: number): void {
    super.tick(atMs);
    const hasEnded = this.frame === undefined && this.index >= this.model.steps.length - 1 && this.root.isConnected;
    if (hasEnded && this.eventCount !== undefined && this.model.beyond?.later) this.play();
  }

  /** Handles a key press. Public, because the components around the player forward their keys. */
  override onKey(event: KeyboardEvent): void {
    const { key, target } = event;
    const isInFormField = target instanceof Element && target.matches("select, input:not([type=range])");
    if (isInFormField || event.altKey || event.ctrlKey || event.metaKey) return;
    const isOnButton = target instanceof Element && target.matches("button, summary");
    if (this.isTelling && key !== "Enter") return onStopKey(event, this) ? this.hooks.onKeyHandled?.() : undefined;
    const shortcuts: { readonly [key: string]: (() => void) | undefined } = {
      Home: () => this.goToEvent(0),
      End: () => this.navigateTo("end"),
      c: this.hooks.onToggleCode,
      n: () => this.controls.jump(1),
      p: () => this.controls.jump(-1),
      "/": () => this.controls.setSearchOpen(true),
      Enter: isOnButton ? undefined : () => this.handleEnter(),
    };
    const action = shortcuts[key];
    if (action) {
      event.preventDefault();
      event.stopPropagation();
      action();
    } else if (key !== " " || !isOnButton) super.onKey(event);
    if (event.defaultPrevented) this.hooks.onKeyHandled?.();
  }

  /** Handles Enter: expands the current band, or opens the what-if choices. */
  private handleEnter(): void {
    const band = this.panes.bandAt(this.index);
    if (band) this.unfold(band);
    else this.hooks.whatIfButton?.click();
  }
}
