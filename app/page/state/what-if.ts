/**
 * The what-if state of a cell's run: the reader's changes, which are plain data, and the changed run that results,
 * called a future. None of it is saved.
 */
import { batch, signal, type ReadonlySignal } from "@preact/signals";
import type { Finds } from "../../../lib/draw/player/find";
import type { PlayerModel } from "../../../lib/draw/player/model";
import type {
  GuardRemoval,
  HandMove,
  Intervention,
  RunChange,
  ScaleIntervention,
} from "../../../lib/what-if/intervention";
import type {
  ChangedRun,
  Difference,
  NextStep,
  OtherPart,
  Outlook,
  Possibilities,
  WhatIfAnswer,
  WhatIfRequest,
} from "../../../lib/what-if/messages";

export type Future = ChangedRun;

/** The run as the cell shows it, or with the reader's changes. */
export type Side = "before" | "after";

/** Where a player is sent: to its end, to a time, or to an event of one of its runs. */
export type Destination = "end" | number | Difference["where"];

/** A player's state, saved so that it can be restored after a remount. */
export interface Place {
  /** Index of the trace's event that the step began with. */
  readonly event: number;
  /** The y coordinate of the time line, which may be between two steps. */
  readonly y: number;
  /** Whether nothing has been played or stepped yet. */
  readonly untouched: boolean;
  readonly plays: boolean;
  readonly speed: number;
  /** Which of the player's parts has the focus, or -1. */
  readonly focused: number;
  /** Times within the bands that the reader has opened. */
  readonly opened: ReadonlySet<number>;
  readonly showsMachines: boolean;
  /** Whether most of its controls are still hidden. */
  readonly isQuiet: boolean;
  readonly isMenuOpen: boolean;
}

/** Asks the kernel; runs the cell first where the kernel does not know its run, unless it only `peeks`. */
export type Ask = (request: WhatIfRequest, peeks?: boolean) => Promise<WhatIfAnswer>;

/** The cell that shows a run, with the actions that export a changed run as a new cell or a link. */
export interface Home {
  readonly source?: () => string;
  readonly add?: (source: string) => void;
  readonly copyLink: (whatIf: WhatIf) => void;
}

/** A moment of a run or of a future of it. */
export type Moment = Required<Pick<WhatIfRequest, "player" | "changes" | "event">>;

/** The choices available at the player's current time. */
export interface Offer {
  readonly moment: Moment;
  readonly possible: Possibilities | NextStep;
  /** The link that the reader wants to cut, as lanes of the diagram. */
  readonly link?: readonly [from: number, to: number];
  /** Whether the run can still go wrong from here, once the reader has asked. */
  readonly outlook?: Outlook;
}

/** A change of the load or latency slider. Playback resumes at `at`, and the slider stays at viewport offset `top`. */
export interface Scaled {
  readonly change: ScaleIntervention;
  /** The change comes after this event. */
  readonly event: number;
  readonly at: number;
  readonly top: number;
}

/** A one-off command for the player's component, performed as soon as the player is mounted. */
export type Errand =
  /** Scrolls the result or the choices into view, and focuses them. */
  | { readonly kind: "answer" | "offer"; readonly playsOn?: boolean }
  | { readonly kind: "go"; readonly to: Destination }
  | ({ readonly kind: "scaled" } & Scaled)
  /** A click on the still picture, in its own pixels. */
  | { readonly kind: "touch"; readonly x: number; readonly y: number; readonly byFinger: boolean };

/** A request that was sent before its answer is needed. */
interface Asked {
  readonly request: string;
  readonly answer: Promise<WhatIfAnswer>;
}

/** How long the pointer must hover over a choice before its result is prefetched. */
const restsMs = 40;

export class WhatIf {
  readonly #offer = signal<Offer | null>(null);
  readonly offer: ReadonlySignal<Offer | null> = this.#offer;
  /** The undo stack, newest last. Null is the unchanged run. */
  readonly #history = signal<readonly (Future | null)[]>([null]);
  readonly #future = signal<Future | null>(null);
  readonly future: ReadonlySignal<Future | null> = this.#future;
  /** Which run the player shows. */
  readonly side = signal<Side>("before");
  readonly #problem = signal<string | null>(null);
  readonly problem: ReadonlySignal<string | null> = this.#problem;
  readonly #waiting = signal(0);
  readonly errands = signal<readonly Errand[]>([]);
  /** The player's model for a static diagram or verdict that the reader has clicked. */
  readonly woken = signal<{ readonly player: string; readonly model: PlayerModel } | null>(null);
  /** Whether the code panel is open. */
  readonly showsCode = signal(false);
  /** The player's current run, event and time. */
  #shown = { player: "", event: 0, at: 0 };
  #asked = 0;
  /** The prefetched result of the last hovered change. */
  #prepared: Asked | undefined;
  #firstLines: Asked | undefined;
  #scaling = Promise.resolve();
  #preparing: ReturnType<typeof setTimeout> | undefined;

  constructor(
    readonly ask: Ask,
    readonly home?: Home,
    /** Saved player states by run name, for when the cell is re-rendered. The latest is also under "". */
    readonly places = new Map<string, Place>(),
    readonly output = 0,
  ) {}

  /** Whether the reader waits for the kernel. */
  get isBusy(): boolean {
    return this.#waiting.value > 0;
  }

  /** How many times `undo` can go back. */
  get undoable(): number {
    return this.#history.value.length - 1;
  }

  /** The time that the player shows, in the unit of its run. */
  get at(): number {
    return this.#shown.at;
  }

  /** The moment at an event of the displayed run. Default: the player's current event. */
  momentAt(event = this.#shown.event, side = this.side.peek()): Moment {
    const changes = side === "after" ? (this.#future.peek()?.changes ?? []) : [];
    return { player: this.#shown.player, changes, event };
  }

  /** Records which run the cell shows, and discards changes made to another run. */
  noteRun(player: string): void {
    const [before, future] = [this.#shown.player, this.#future.peek()];
    this.#shown = { ...this.#shown, player };
    // Always drop the prefetched result: code that differs only after a fault gives a run of the same name.
    clearTimeout(this.#preparing);
    this.#prepared = undefined;
    if (before !== "" && before !== player && future !== null && future.original !== player) this.#become([null]);
  }

  /** Records the player's position, and updates the open choices for it. */
  noteMoment(event: number, at: number): void {
    this.#shown = { ...this.#shown, event, at };
    const [offered, moment] = [this.#offer.peek()?.moment, this.momentAt()];
    if (offered && (offered.event !== event || offered.changes.length !== moment.changes.length))
      void this.#open(moment);
  }

  /** Moves the player. */
  goTo(to: Destination): void {
    this.#send({ kind: "go", to });
  }

  /**
   * Turns a static diagram into a player.
   * @param errand the player's first command
   */
  async wake(player: string, errand?: Errand): Promise<void> {
    const answer = await this.#request({ player, event: 0, show: true });
    if (answer?.kind !== "part") return;
    batch(() => {
      this.woken.value = { player, model: answer.model };
      if (errand) this.#send(errand);
    });
  }

  /** Begins with a run that the reader plays by hand. */
  begin(run: ChangedRun): void {
    this.#shown = { ...this.#shown, player: run.original };
    this.#become([run], true);
    this.#problem.value = run.stopped ?? null;
  }

  /**
   * Applies changes and shows the resulting run, without moving the focus.
   * @param at the initial time; default: that of the last change
   */
  async show(player: string, changes: readonly RunChange[], at?: number): Promise<Future | null> {
    const answer = await this.#request({ player, changes, event: 0, show: true }, true);
    if (answer?.kind !== "changed") return null;
    batch(() => {
      this.#become([...this.#history.peek(), answer]);
      if (at !== undefined) this.goTo(at);
    });
    return answer;
  }

  /**
   * Fetches the choices at a moment, without opening their panel.
   * @param peeks true to avoid running the cell
   */
  async possible(moment: Moment, peeks: boolean): Promise<Possibilities | NextStep | null> {
    const answer = await (peeks ? this.ask(moment, true) : this.#request(moment));
    return answer?.kind === "possible" || answer?.kind === "next" ? answer : null;
  }

  /** Offers what can be done at the moment that the player shows. */
  async offerNow(link?: Offer["link"]): Promise<void> {
    if (await this.#open(this.momentAt(), link)) this.#send({ kind: "offer" });
  }

  /** Opens the choices at a moment. The latest request wins. */
  async #open(moment: Moment, link?: Offer["link"]): Promise<boolean> {
    const possible = await this.possible(moment, false);
    // The cell may have been run for this, and its player may have another name now.
    if (possible)
      this.#offer.value = { moment: { ...moment, player: this.#shown.player }, possible, ...(link ? { link } : {}) };
    return possible !== null;
  }

  /** The part of a long run in which an event is. @param peeks does not run the cell */
  async part(side: Side, event: number, peeks = false): Promise<OtherPart | null> {
    const answer = await this.ask({ ...this.momentAt(event, "after"), part: side === "after" || side }, peeks);
    return answer.kind === "part" ? answer : null;
  }

  /** The steps of a long run that match what the reader has typed. */
  async find(side: Side, query: string): Promise<Finds | null> {
    const answer = await this.ask({ ...this.momentAt(0, side), query });
    return answer.kind === "found" ? answer : null;
  }

  /** Shows the code beside the run, or hides it. The kernel finds the lines while the page makes room for them. */
  showCode(isShown: boolean): void {
    this.#firstLines = undefined;
    if (isShown) {
      const request = { ...this.momentAt(), lines: true } as const;
      this.#waiting.value += 1;
      const answer = this.ask(request).finally(() => (this.#waiting.value -= 1));
      this.#firstLines = { request: JSON.stringify(request), answer };
    }
    this.showsCode.value = isShown;
  }

  /**
   * The displayed run's executed lines; in a long run, those around `event`. Unlike `showCode`, never runs the cell.
   */
  async lines(event: number): Promise<WhatIfAnswer> {
    const [request, first] = [{ ...this.momentAt(event), lines: true } as const, this.#firstLines];
    const answer = await first?.answer;
    if (this.#firstLines === first) this.#firstLines = undefined;
    return answer && first?.request === JSON.stringify(request) ? answer : this.ask(request, true);
  }

  /** Asks whether the run can still go wrong from the moment that is offered. */
  async look(): Promise<void> {
    const offer = this.#offer.peek();
    if (offer === null) return;
    const answer = await this.#request({ ...offer.moment, outlook: true });
    if (answer?.kind === "outlook") this.#offer.value = { ...offer, outlook: answer };
  }

  /** Shows an error message. */
  refuse(reason: string): void {
    this.#problem.value = reason;
  }

  close(): void {
    // Invalidate pending replies, which would reopen the choices.
    this.#asked += 1;
    this.#offer.value = null;
    this.#problem.value = null;
  }

  /** Prefetches the result of a hovered change, so that it is ready for the click. */
  prepare(change: Intervention, moment = this.#offer.peek()?.moment): void {
    if (moment === undefined) return;
    const wanted = { ...moment, player: this.#shown.player, change };
    const request = JSON.stringify(wanted);
    clearTimeout(this.#preparing);
    if (request === this.#prepared?.request) return;
    this.#preparing = setTimeout(() => {
      const answer = this.ask({ ...wanted, tentative: true }, true).catch((): WhatIfAnswer => ({ kind: "unknown" }));
      this.#prepared = { request, answer };
    }, restsMs);
  }

  async #answerTo(request: WhatIfRequest): Promise<WhatIfAnswer> {
    clearTimeout(this.#preparing);
    const prepared = this.#prepared;
    this.#prepared = undefined;
    const answer = prepared?.request === JSON.stringify(request) ? await prepared.answer : undefined;
    return answer?.kind === "changed" ? answer : this.ask(request);
  }

  /**
   * Applies a change to the run.
   * @param moment default: that of the open choices
   */
  async change(change: Intervention | HandMove | GuardRemoval, moment = this.#offer.peek()?.moment): Promise<void> {
    if (moment === undefined) return;
    const answer = await this.#request({ ...moment, player: this.#shown.player, change }, true);
    if (answer?.kind === "changed") this.#become([...this.#history.peek(), answer], true);
  }

  /** Changes the load or latency, and resumes playback at the same time. */
  scale(scaled: Scaled): Promise<void> {
    // A slider that is moved while the kernel works on the other's change builds on that change.
    const apply = (): Promise<void> => this.#scale(scaled);
    return (this.#scaling = this.#scaling.then(apply, apply));
  }

  async #scale(scaled: Scaled): Promise<void> {
    const answer = await this.#request({ ...this.momentAt(scaled.event), change: scaled.change }, true);
    if (answer?.kind !== "changed") return;
    batch(() => {
      this.#become([...this.#history.peek(), answer]);
      this.#send({ kind: "scaled", ...scaled });
    });
  }

  /** Undoes the last change. */
  undo(): void {
    if (this.undoable > 0) this.#become(this.#history.peek().slice(0, -1), true);
  }

  /** Undoes all changes. */
  reset(): void {
    this.#become([null], true);
  }

  /** @param isAsked whether the reader triggered this, so that the result should get the focus */
  #become(history: readonly (Future | null)[], isAsked = false): void {
    const future = history.at(-1) ?? null;
    const playsOn = history.length > this.#history.peek().length;
    batch(() => {
      this.close();
      this.#history.value = history;
      this.#future.value = future;
      this.side.value = future === null ? "before" : "after";
      if (!isAsked) return;
      const event = future?.model.steps.at(-1)!.event;
      if (future?.next) this.#offer.value = { moment: this.momentAt(event), possible: future.next };
      this.#send(future?.next ? { kind: "offer" } : { kind: "answer", playsOn });
    });
  }

  #send(errand: Errand): void {
    this.errands.value = [...this.errands.peek(), errand];
  }

  /** @param isWanted whether to use the reply even if a newer request has been made */
  async #request(request: WhatIfRequest, isWanted = false): Promise<WhatIfAnswer | null> {
    this.#asked += 1;
    const number = this.#asked;
    this.#waiting.value += 1;
    this.#problem.value = null;
    const answer = await this.#answerTo(request).finally(() => (this.#waiting.value -= 1));
    if (number !== this.#asked && !isWanted) return null;
    if (answer.kind === "refused") this.#problem.value = answer.reason;
    if (answer.kind === "unknown") this.#problem.value = "This run is no longer in memory. Run the cell again.";
    return answer;
  }
}

/** Saved player states by cell and output index. Module state, so that they survive when the chapter is reopened. */
const allPlaces = new Map<string, Map<string, Place>>();

/** The what-if states of a chapter's runs, by cell and output index. */
export class WhatIfs {
  readonly #known = new Map<string, WhatIf>();

  constructor(
    readonly ask: (cell: string, at: number, ...asked: Parameters<Ask>) => Promise<WhatIfAnswer>,
    readonly homeOf: (cell: string) => Home,
  ) {}

  of(cell: string, at: number): WhatIf {
    const key = `${at} ${cell}`;
    const places = allPlaces.get(key) ?? new Map<string, Place>();
    allPlaces.set(key, places);
    const known =
      this.#known.get(key) ?? new WhatIf((...asked) => this.ask(cell, at, ...asked), this.homeOf(cell), places, at);
    this.#known.set(key, known);
    return known;
  }
}
