/** Extends the library's controls with landmarks on the slider, and a menu with speed, search and filters. */
import type { Finds } from "../../../lib/draw/player/find";
import type { Landmark, PlayerModel } from "../../../lib/draw/player/model";
import { Controls, type Actions } from "../../../lib/draw/player/view/controls";
import { html } from "../../../lib/draw/player/view/dom";
import { kindOfArrow } from "./things";

export interface PageActions extends Actions {
  /** Where the player is: the events of the step that it shows. */
  here(): { readonly first: number; readonly last: number };
  goToEvent(event: number): void;
  goToOpening(): void;
  find(query: string): Promise<Finds>;
  /** `hidden` has changed. */
  hide(): void;
}

const kinds = {
  crash: "crash",
  pause: "pause",
  leader: "new leader",
  decision: "decision",
  broken: "failure",
  cut: "cut",
} as const;

/** The priority of landmark labels, when there is no room for all. */
const ranks: readonly Landmark["kind"][] = ["broken", "crash", "pause", "leader", "cut", "decision"];

function button(text: string, onPress: () => void, title?: string): HTMLButtonElement {
  const made = html("button", { type: "button", title }, text);
  made.addEventListener("click", onPress);
  return made;
}

export class PageControls extends Controls {
  readonly hidden = { kinds: new Set<string>(), lanes: new Set<number>() };
  /** Everything but playing and stepping. It stays open, because its buttons are pressed repeatedly. */
  readonly menu = html("div", { class: "dlp-menu", role: "group", "aria-label": "More controls" });
  readonly menuButton = button("More", () => this.openMenu(this.menu.hidden === true));
  private readonly marks = html("div", { class: "dlp-marks", "aria-hidden": "true" });
  private readonly moments = html("div", { class: "dlp-moments", "aria-hidden": "true" });
  private readonly opening = button("", () => this.actions.goToOpening());
  private readonly previous = button("‹", () => this.jump(-1));
  private readonly next = button("›", () => this.jump(1));
  private readonly opener = button("Find", () => this.openFinder(this.finder.hidden === true), "Find and hide (/)");
  private readonly query = html("input", {
    type: "search",
    "aria-label": "Find in the run",
    placeholder: "B, term=3 or 120–200 ms",
  });
  private readonly kind = html("select", { "aria-label": "Kind of landmark" });
  private readonly status = html("span", { role: "status", class: "dlp-status" });
  private readonly filters = html("div", { class: "dlp-filters", role: "group", "aria-label": "Show in the diagram" });
  private readonly finder = html("div", { class: "dlp-finder", hidden: "" }, this.query, this.kind, this.filters);
  private landmarks: readonly Landmark[] = [];
  private finds: Finds | undefined;

  constructor(
    private readonly actions: PageActions,
    own?: HTMLElement,
  ) {
    super(1, actions, own);
    // Play comes first, so that it does not move when the other buttons appear.
    this.element.prepend(this.element.querySelector(".dlp-play")!);
    const track = html("div", { class: "dlp-track" });
    this.scrub.replaceWith(track);
    track.append(this.marks, this.scrub, this.moments);
    const ways = html("div", { class: "dlp-ways" }, this.status, this.opening, this.menuButton);
    const rare = this.element.querySelectorAll('select, [aria-label^="To the "]');
    this.menu.append(...rare, this.previous, this.next, this.opener);
    this.element.append(html("div", { class: "dlp-row" }, this.now, ways), this.menu, this.finder);
    this.opener.setAttribute("aria-expanded", "false");
    this.query.addEventListener("input", () => void this.search());
    this.query.addEventListener("keydown", (event) => {
      if (event.key === "Enter") this.jump(event.shiftKey ? -1 : 1);
      if (event.key !== "Escape") return;
      event.stopPropagation();
      this.openFinder(false);
    });
    this.kind.addEventListener("change", () => this.nameWays());
  }

  openMenu(isOpen: boolean): void {
    if (!isOpen && !this.finder.hidden) {
      this.openFinder(false);
      this.menuButton.focus({ preventScroll: true });
    }
    this.menu.hidden = !isOpen;
    this.menuButton.setAttribute("aria-expanded", String(isOpen));
  }

  openFinder(isOpen: boolean): void {
    if (isOpen) this.openMenu(true);
    this.finder.hidden = !isOpen;
    this.opener.setAttribute("aria-expanded", String(isOpen));
    (isOpen ? this.query : this.opener).focus({ preventScroll: true });
    if (isOpen) return;
    [this.query.value, this.kind.value] = ["", ""];
    void this.search();
  }

  /** @param length the number of slider positions */
  showRun({ landmarks = [], layout }: PlayerModel, length: number): void {
    this.steps = length;
    this.scrub.max = String(length - 1);
    const chosen = this.kind.value;
    const present = ranks.filter((kind) => landmarks.some((one) => one.kind === kind));
    const options = present.map((kind) => html("option", { value: kind }, `Jump to each ${kinds[kind]}`));
    this.kind.replaceChildren(html("option", { value: "" }, "Jump to every landmark"), ...options);
    this.kind.value = present.some((kind) => kind === chosen) ? chosen : "";
    this.landmarks = landmarks;
    const messages = new Set([...layout.arrows.map(kindOfArrow), ...this.hidden.kinds]);
    const filters = [
      ...layout.lanes.map(({ name }, lane) => this.filter(name, this.hidden.lanes, lane)),
      ...[...messages].toSorted().map((kind) => this.filter(kind, this.hidden.kinds, kind)),
    ];
    // A box that has just been ticked keeps the focus.
    const names = filters.map(({ textContent }) => textContent).join("");
    if (`Show${names}` !== this.filters.textContent) this.filters.replaceChildren("Show", ...filters);
    this.nameWays();
  }

  private filter<Item>(name: string, hidden: Set<Item>, item: Item): HTMLElement {
    const box = html("input", { type: "checkbox" });
    box.checked = !hidden.has(item);
    box.addEventListener("change", () => {
      if (!hidden.delete(item)) hidden.add(item);
      this.actions.hide();
    });
    return html("label", {}, box, name);
  }

  /** @param shareOf where an event is on the slider, from 0 to 1; undefined where it is not to be shown */
  showLandmarks(shareOf: (event: number) => number | undefined, letterWidth: number): void {
    const width = this.marks.clientWidth;
    const taken: (readonly [number, number])[] = [];
    const byRank = this.landmarks.toSorted((one, other) => ranks.indexOf(one.kind) - ranks.indexOf(other.kind));
    const shown = byRank.flatMap(({ kind, event, text }) => {
      const share = shareOf(event);
      if (share === undefined) return [];
      const mark = html("span", { class: `dlp-mark is-${kind}`, style: `left:${share * 100}%`, title: text });
      mark.addEventListener("click", () => this.actions.goToEvent(event));
      const size = text.length * letterWidth;
      const from = Math.max(-8, Math.min(share * width - size / 2, width + 8 - size));
      if (size < width && taken.every(([one, other]) => from > other + 6 || from + size < one - 6)) {
        taken.push([from, from + size]);
        mark.append(html("b", { style: `left:${from - share * width}px;width:${size}px` }, text));
      }
      return mark;
    });
    this.marks.replaceChildren(...shown);
  }

  /** @param shares the slider positions at which the chosen line ran, from 0 to 1 */
  showMarked(shares: readonly number[]): void {
    const places = new Set(shares.map((share) => (share * 100).toFixed(1)));
    this.moments.replaceChildren(...[...places].map((place) => html("span", { style: `left:${place}%` })));
  }

  /** @param time the player's initial time, for the "Back to" button; undefined hides the button */
  showOpening(time: string | undefined): void {
    if (time === undefined && this.opening.matches(":focus")) this.scrub.focus({ preventScroll: true });
    this.opening.hidden = time === undefined;
    this.opening.textContent = `Back to ${time}`;
    this.status.textContent = this.finds ? this.place() : "";
  }

  /** Jumps to the next or previous search match or, without a query, landmark of the selected kind. */
  jump(by: 1 | -1): void {
    const { first, last } = this.actions.here();
    const events = this.finds?.events ?? this.chosen().map(({ event }) => event);
    const found = by > 0 ? events.find((event) => event > last) : events.findLast((event) => event < first);
    if (found !== undefined) this.actions.goToEvent(found);
    else this.status.textContent = `No ${by > 0 ? "later" : "earlier"} ${this.sought()}`;
  }

  /**
   * Runs the search, after the query or the run has changed.
   * @param moves whether to jump to the first match
   */
  async search(moves = true): Promise<void> {
    const query = this.query.value.trim();
    const finds = query === "" ? undefined : await this.actions.find(query);
    if (query !== this.query.value.trim()) return;
    this.finds = finds;
    this.nameWays();
    if (moves && finds?.events[0] !== undefined) this.actions.goToEvent(finds.events[0]);
    this.status.textContent = finds ? this.place() : "";
  }

  private place(): string {
    const { events, count } = this.finds!;
    const at = events.indexOf(this.actions.here().first);
    if (count === 0) return "No match";
    return at >= 0 ? `Match ${at + 1} of ${count}` : `${count} ${count === 1 ? "match" : "matches"}`;
  }

  private chosen(): readonly Landmark[] {
    return this.landmarks.filter(({ kind }) => this.kind.value === "" || kind === this.kind.value);
  }

  private sought(): string {
    return this.finds ? "match" : (kinds[this.kind.value as Landmark["kind"]] ?? "landmark");
  }

  private nameWays(): void {
    for (const [way, word, key] of [
      [this.previous, "Previous", "P"],
      [this.next, "Next", "N"],
    ] as const) {
      way.setAttribute("aria-label", `${word} ${this.sought()}`);
      way.title = `${word} ${this.sought()} (${key})`;
      way.hidden = this.finds === undefined && this.landmarks.length === 0;
    }
  }
}
