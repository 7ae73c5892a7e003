/**
 * Extends the library's player controls with landmarks on the slider (notable events, such as a crash or a new leader),
 * and a menu with speed, search and filters.
 */
import type { Finds } from "../../../lib/draw/player/find";
import type { Landmark, PlayerModel } from "../../../lib/draw/player/model";
import { Controls, type Actions } from "../../../lib/draw/player/view/controls";
import { html } from "../../../lib/draw/player/view/dom";
import { kindOfArrow } from "./things";

export interface PageActions extends Actions {
  /** The range of trace events in the player's current step. */
  here(): { readonly first: number; readonly last: number };
  goToEvent(event: number): void;
  goToOpening(): void;
  find(query: string): Promise<Finds>;
  /** Called when the reader hides or shows a node or a kind of message. */
  hide(): void;
}

const landmarkNames = {
  crash: "crash",
  pause: "pause",
  leader: "new leader",
  decision: "decision",
  broken: "failure",
  cut: "cut",
} as const;

/** The priority of landmark labels, when there is no room for all. */
const landmarkPriority: readonly Landmark["kind"][] = ["broken", "crash", "pause", "leader", "cut", "decision"];

function createButton(text: string, onPress: () => void, title?: string): HTMLButtonElement {
  const element = html("button", { type: "button", title }, text);
  element.addEventListener("click", onPress);
  return element;
}

export class PageControls extends Controls {
  readonly hidden = { kinds: new Set<string>(), lanes: new Set<number>() };
  /** The controls other than play and step. A click does not close the menu, since its buttons are used repeatedly. */
  readonly menu = html("div", { class: "dlp-menu", role: "group", "aria-label": "More controls" });
  readonly menuButton = createButton("More", () => this.openMenu(this.menu.hidden === true));
  private readonly marks = html("div", { class: "dlp-marks", "aria-hidden": "true" });
  private readonly moments = html("div", { class: "dlp-moments", "aria-hidden": "true" });
  private readonly opening = createButton("", () => this.actions.goToOpening());
  private readonly previous = createButton("‹", () => this.jump(-1));
  private readonly next = createButton("›", () => this.jump(1));
  private readonly opener = createButton(
    "Find",
    () => this.openFinder(this.finder.hidden === true),
    "Find and hide (/)",
  );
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
    extraButton?: HTMLElement,
  ) {
    super(1, actions, extraButton);
    // Play comes first, so that it does not move when the other buttons appear.
    this.element.prepend(this.element.querySelector(".dlp-play")!);
    const track = html("div", { class: "dlp-track" });
    this.scrub.replaceWith(track);
    track.append(this.marks, this.scrub, this.moments);
    const navigation = html("div", { class: "dlp-ways" }, this.status, this.opening, this.menuButton);
    const secondaryControls = this.element.querySelectorAll('select, [aria-label^="To the "]');
    this.menu.append(...secondaryControls, this.previous, this.next, this.opener);
    this.element.append(html("div", { class: "dlp-row" }, this.now, navigation), this.menu, this.finder);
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
    const selectedKind = this.kind.value;
    const availableKinds = landmarkPriority.filter((kind) => landmarks.some((landmark) => landmark.kind === kind));
    const options = availableKinds.map((kind) =>
      html("option", { value: kind }, `Jump to each ${landmarkNames[kind]}`),
    );
    this.kind.replaceChildren(html("option", { value: "" }, "Jump to every landmark"), ...options);
    this.kind.value = availableKinds.some((kind) => kind === selectedKind) ? selectedKind : "";
    this.landmarks = landmarks;
    const messages = new Set([...layout.arrows.map(kindOfArrow), ...this.hidden.kinds]);
    const filters = [
      ...layout.lanes.map(({ name }, lane) => this.filter(name, this.hidden.lanes, lane)),
      ...[...messages].toSorted().map((kind) => this.filter(kind, this.hidden.kinds, kind)),
    ];
    // Replace the checkboxes only if their names have changed, so that a checkbox that was just ticked keeps the focus.
    const names = filters.map(({ textContent }) => textContent).join("");
    if (`Show${names}` !== this.filters.textContent) this.filters.replaceChildren("Show", ...filters);
    this.nameWays();
  }

  private filter<Item>(name: string, hidden: Set<Item>, item: Item): HTMLElement {
    const checkbox = html("input", { type: "checkbox" });
    checkbox.checked = !hidden.has(item);
    checkbox.addEventListener("change", () => {
      if (!hidden.delete(item)) hidden.add(item);
      this.actions.hide();
    });
    return html("label", {}, checkbox, name);
  }

  /** @param fractionOf returns an event's slider position, from 0 to 1, or undefined to hide its landmark */
  showLandmarks(fractionOf: (event: number) => number | undefined, characterWidth: number): void {
    const width = this.marks.clientWidth;
    const occupiedRanges: (readonly [number, number])[] = [];
    const byPriority = this.landmarks.toSorted(
      (left, right) => landmarkPriority.indexOf(left.kind) - landmarkPriority.indexOf(right.kind),
    );
    const markers = byPriority.flatMap(({ kind, event, text }) => {
      const fraction = fractionOf(event);
      if (fraction === undefined) return [];
      const mark = html("span", { class: `dlp-mark is-${kind}`, style: `left:${fraction * 100}%`, title: text });
      mark.addEventListener("click", () => this.actions.goToEvent(event));
      const labelWidth = text.length * characterWidth;
      const from = Math.max(-8, Math.min(fraction * width - labelWidth / 2, width + 8 - labelWidth));
      if (
        labelWidth < width &&
        occupiedRanges.every(([left, right]) => from > right + 6 || from + labelWidth < left - 6)
      ) {
        occupiedRanges.push([from, from + labelWidth]);
        mark.append(html("b", { style: `left:${from - fraction * width}px;width:${labelWidth}px` }, text));
      }
      return mark;
    });
    this.marks.replaceChildren(...markers);
  }

  /** Marks the slider positions, from 0 to 1, at which the line selected in the code panel ran. */
  showMarked(fractions: readonly number[]): void {
    const percents = new Set(fractions.map((fraction) => (fraction * 100).toFixed(1)));
    this.moments.replaceChildren(...[...percents].map((percent) => html("span", { style: `left:${percent}%` })));
  }

  /** @param time the player's initial time, for the "Back to" button; undefined hides the button */
  showOpening(time: string | undefined): void {
    if (time === undefined && this.opening.matches(":focus")) this.scrub.focus({ preventScroll: true });
    this.opening.hidden = time === undefined;
    this.opening.textContent = `Back to ${time}`;
    this.status.textContent = this.finds ? this.place() : "";
  }

  /** Jumps to the next or previous search match or, without a query, landmark of the selected kind. */
  jump(direction: 1 | -1): void {
    const { first, last } = this.actions.here();
    const events = this.finds?.events ?? this.chosen().map(({ event }) => event);
    const target = direction > 0 ? events.find((event) => event > last) : events.findLast((event) => event < first);
    if (target !== undefined) this.actions.goToEvent(target);
    else this.status.textContent = `No ${direction > 0 ? "later" : "earlier"} ${this.sought()}`;
  }

  /** Runs the search, after the query or the run has changed. */
  async search(jumpsToFirstMatch = true): Promise<void> {
    const query = this.query.value.trim();
    const matches = query === "" ? undefined : await this.actions.find(query);
    if (query !== this.query.value.trim()) return;
    this.finds = matches;
    this.nameWays();
    if (jumpsToFirstMatch && matches?.events[0] !== undefined) this.actions.goToEvent(matches.events[0]);
    this.status.textContent = matches ? this.place() : "";
  }

  private place(): string {
    const { events, count } = this.finds!;
    const index = events.indexOf(this.actions.here().first);
    if (count === 0) return "No match";
    return index >= 0 ? `Match ${index + 1} of ${count}` : `${count} ${count === 1 ? "match" : "matches"}`;
  }

  private chosen(): readonly Landmark[] {
    return this.landmarks.filter(({ kind }) => this.kind.value === "" || kind === this.kind.value);
  }

  private sought(): string {
    return this.finds ? "match" : (landmarkNames[this.kind.value as Landmark["kind"]] ?? "landmark");
  }

  private nameWays(): void {
    for (const [jumpButton, word, key] of [
      [this.previous, "Previous", "P"],
      [this.next, "Next", "N"],
    ] as const) {
      jumpButton.setAttribute("aria-label", `${word} ${this.sought()}`);
      jumpButton.title = `${word} ${this.sought()} (${key})`;
      jumpButton.hidden = this.finds === undefined && this.landmarks.length === 0;
    }
  }
}
