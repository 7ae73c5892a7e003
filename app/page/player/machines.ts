/** A player's machines view: animated, clickable, and described for screen readers. */
import { letters } from "../../../lib/draw/canvas";
import { element } from "../../../lib/draw/element";
import {
  cutWords,
  machinesMoment,
  machineWords,
  pointsAt,
  pointWords,
  usualLatency,
} from "../../../lib/draw/machines/moment";
import type { MachinesModel, MachinesMoment, Point, Position } from "../../../lib/draw/machines/moment";
import { paintLinks, paintMachine, paintPoints, spotOf } from "../../../lib/draw/machines/paint";
import { between, placesOf, type Places, type Spot } from "../../../lib/draw/machines/places";
import { html, svgElement } from "../../../lib/draw/player/view/dom";
import type { Arrow } from "../../../lib/draw/space/layout";
import { machinesStyle } from "./machines-style";
import { Sliders, type OnScale } from "./sliders";
import type { Thing, ThingAt } from "./things";

/** The view's callbacks to its player. The optional ones need a kernel. */
export interface MachinesActions {
  pause(): void;
  readonly onThing?: ((found: ThingAt, point: { clientX: number; clientY: number }) => void) | undefined;
  readonly onScale?: OnScale | undefined;
}

/** A playback position: a step's index, and the diagram's y coordinate for the time within that step. */
interface Standing {
  readonly index: number;
  readonly y: number;
}

/** How long things take at normal speed: a usual message, and at most the time between two steps. */
const seconds = { message: 0.7, quiet: 1.2, busy: 4 } as const;

/** A click within this many pixels of a link selects it. */
const reach = 14;

const percent = (share: number): string => `${(100 * share).toFixed(2)}%`;

export class Machines {
  readonly element: HTMLElement;
  readonly sliders: Sliders;
  readonly #ground = svgElement(element("g"));
  readonly #flying = svgElement(element("g"));
  readonly #drawing = svgElement(element("svg", { ...letters.label, "aria-hidden": "true" }));
  readonly #stage = html("div", { class: "dlm-stage" }, this.#drawing);
  readonly #boxes = html("ul", { "aria-label": "Machines" });
  readonly #messages = html("ul", { "aria-label": "Messages" });
  readonly #cuts = html("ul", { "aria-label": "Cut links", class: "dlm-words" });
  /** Each message's button, reused across frames so that it retains the focus. */
  readonly #buttons = new Map<Arrow, HTMLElement>();
  /** The original run's typical latency. It sets the pace of changed runs too, so that higher latency looks slower. */
  readonly #usual: number;
  #model!: MachinesModel;
  #places!: Places;
  #wasLow = false;
  #moment!: MachinesMoment;
  #arrows: ReadonlySet<Arrow> = new Set();
  #position: Position = { index: -1, at: 0, isMoving: false };
  /** The last playback position with its exact time, since the y coordinate is too coarse to recover the time. */
  #played: (Standing & { readonly at: number }) | undefined;

  constructor(
    private readonly original: MachinesModel,
    private readonly actions: MachinesActions,
  ) {
    this.#usual = usualLatency(original);
    this.sliders = new Sliders(actions.onScale);
    this.#drawing.append(this.#ground, this.#flying);
    this.#drawing.addEventListener("click", (event) => this.#touchLink(event));
    this.#stage.append(this.#boxes, this.#messages, this.#cuts);
    const key = html(
      "p",
      { class: "dlm-key" },
      "Each box is a machine, and each dot is a message.",
      actions.onThing ? " Click a box, a dot or a line to change what happens." : "",
    );
    this.element = html(
      "div",
      { class: "dlm", role: "group", "aria-label": "The machines" },
      html("style", {}, machinesStyle),
      this.#stage,
      key,
      this.sliders.element,
    );
  }

  /** Whether the CSS asks for the low layout, as on a phone when the code or choices are open. */
  get #isLow(): boolean {
    return getComputedStyle(this.element).getPropertyValue("--low") !== "";
  }

  /** Whether the layout has switched between low and normal since the last draw. */
  get isOutgrown(): boolean {
    return this.#isLow !== this.#wasLow;
  }

  /** The time that is shown. */
  get at(): number {
    return this.#position.at;
  }

  /**
   * @param arrows the arrows that the reader has not hidden
   * @param room the available width, in SVG units
   */
  draw(model: MachinesModel, arrows: readonly Arrow[], room: number, zoom: number): void {
    this.element.toggleAttribute("data-large", zoom > 1);
    if (model !== this.#model) this.#played = undefined;
    this.#model = model;
    this.#arrows = new Set(arrows);
    this.#wasLow = this.#isLow;
    this.#places = placesOf(model, Math.max(280, room), { order: this.original.machines, isLow: this.#wasLow });
    this.#position = { ...this.#position, index: -1 };
    const { width, height, boxes } = this.#places;
    this.#drawing.setAttribute("viewBox", `0 0 ${width} ${height}`);
    this.#stage.style.setProperty("--ratio", String(width / height));
    if (this.#boxes.childElementCount === 0)
      this.#boxes.append(...boxes.map((_, lane) => this.#target({ kind: "node", lane })));
    for (const [lane, box] of boxes.entries()) {
      const item = this.#boxes.children[lane] as HTMLElement;
      this.#put(item, box);
      [item.style.width, item.style.height] = [percent(box.width / width), percent(box.height / height)];
    }
  }

  show(standing: Standing): void {
    const [model, places, { index }] = [this.#model, this.#places, standing];
    const isNew = index !== this.#position.index;
    this.#position = this.#positionOf(standing);
    if (isNew) this.#moment = machinesMoment(model, this.#position);
    const { machines, links } = this.#moment;
    const points = pointsAt(model, this.#position).filter(({ arrow }) => this.#arrows.has(arrow));
    this.#flying.replaceChildren(...paintPoints(points, machines, places).map((shape) => svgElement(shape)));
    this.#showMessages(points);
    if (!isNew) return;
    const boxes = machines.map((machine, lane) => paintMachine(machine, places.boxes[lane]!));
    this.#ground.replaceChildren(...[...paintLinks(links, places), ...boxes].map((shape) => svgElement(shape)));
    for (const [lane, machine] of machines.entries()) say(this.#boxes.children[lane]!, machineWords(machine));
    this.#cuts.replaceChildren(...cutWords(this.#moment).map((words) => html("li", {}, words)));
    this.#cuts.hidden = this.#cuts.childElementCount === 0;
    const { at } = model.steps[index]!;
    this.sliders.show(model.machines.scalings, model.steps.find((step) => step.at > at)?.at ?? Math.floor(at) + 2);
  }

  /** The playback position after `played` more seconds. */
  advance(standing: Standing, played: number): Standing {
    const position = this.#positionOf(standing);
    const { steps } = this.#model;
    const [step, next = step] = [steps[standing.index]!, steps[standing.index + 1]];
    const isQuiet = pointsAt(this.#model, { ...position, isMoving: true }).length === 0;
    const pace = Math.max(this.#usual / seconds.message, (next.at - step.at) / seconds[isQuiet ? "quiet" : "busy"]);
    return this.standingAt(Math.min(next.at, position.at + played * pace));
  }

  /** The playback position at a time, which may be between two steps. */
  standingAt(time: number): Standing {
    const { steps } = this.#model;
    const index = Math.max(
      0,
      steps.findLastIndex((step) => step.at <= time),
    );
    const [step, next = step] = [steps[index]!, steps[index + 1]];
    const at = Math.min(next.at, Math.max(step.at, time));
    const y = step.y + (next.at > step.at ? ((next.y - step.y) * (at - step.at)) / (next.at - step.at) : 0);
    this.#played = { index, y, at };
    return { index, y };
  }

  #positionOf({ index, y }: Standing): Position {
    if (this.#played?.index === index && this.#played.y === y) return { index, at: this.#played.at, isMoving: true };
    this.#played = undefined;
    const { steps } = this.#model;
    const [step, next = step] = [steps[index]!, steps[index + 1]];
    const share = next.y > step.y ? Math.min(1, Math.max(0, (y - step.y) / (next.y - step.y))) : 0;
    return { index, at: step.at + share * (next.at - step.at), isMoving: share > 0 };
  }

  #showMessages(points: readonly Point[]): void {
    for (const [arrow, item] of this.#buttons) {
      if (points.some((point) => point.arrow === arrow)) continue;
      // Move the focus to the player when the focused message disappears.
      if (item.matches(":focus-within")) this.element.closest<HTMLElement>(".dlp")?.focus({ preventScroll: true });
      item.remove();
      this.#buttons.delete(arrow);
    }
    for (const point of points) {
      const { arrow } = point;
      const item = this.#buttons.get(arrow) ?? this.#messages.appendChild(this.#target({ kind: "message", arrow }));
      this.#buttons.set(arrow, item);
      this.#put(item, spotOf(point, this.#places));
      say(item, pointWords(point, this.#moment.machines));
    }
    this.#messages.hidden = points.length === 0;
  }

  #put({ style }: HTMLElement, { x, y }: Spot): void {
    [style.left, style.top] = [percent(x / this.#places.width), percent(y / this.#places.height)];
  }

  /** An overlay on a machine or message, for the pointer, the keyboard and screen readers. */
  #target(thing: Thing): HTMLElement {
    const words = html("span", { class: "dlm-words" });
    if (!this.actions.onThing) return html("li", {}, words);
    const button = html("button", { type: "button", "aria-haspopup": "menu" }, words);
    // A message would fly away between the press and the click.
    button.addEventListener("pointerdown", () => this.actions.pause());
    button.addEventListener("click", () => {
      const { x, y, width, height } = button.getBoundingClientRect();
      this.#touch(thing, { clientX: x + width / 2, clientY: y + height / 2 });
    });
    return html("li", {}, button);
  }

  #touch(thing: Thing, point: { clientX: number; clientY: number }): void {
    const { steps } = this.#model;
    let { index } = this.#position;
    if (thing.kind === "message" && thing.arrow.end !== "open") {
      // A message can be changed only before the time at which it arrives.
      const { sent, ended } = thing.arrow;
      index = Math.max(
        0,
        sent,
        Math.min(
          index,
          steps.findLastIndex(({ at }) => at < steps[ended]!.at),
        ),
      );
    }
    this.actions.onThing?.({ thing, index }, point);
  }

  #touchLink(event: MouseEvent): void {
    const { left, top, width } = this.#drawing.getBoundingClientRect();
    const scale = this.#places.width / width;
    const [x, y] = [(event.clientX - left) * scale, (event.clientY - top) * scale];
    const distances = this.#moment.links.map(({ ends }) => {
      const [from, to] = [this.#places.boxes[ends[0]]!, this.#places.boxes[ends[1]]!];
      const [one, other] = [between(from, to, 0), between(from, to, 1)];
      const [dx, dy] = [other.x - one.x, other.y - one.y];
      const share = Math.min(1, Math.max(0, ((x - one.x) * dx + (y - one.y) * dy) / (dx * dx + dy * dy)));
      return Math.hypot(x - one.x - share * dx, y - one.y - share * dy);
    });
    const link = this.#moment.links[distances.indexOf(Math.min(reach, ...distances))];
    if (link) this.#touch({ kind: "link", ends: link.ends, cut: link.there[0] ?? link.back[0] }, event);
  }
}

function say(item: Element, words: string): void {
  const place = item.querySelector("span")!;
  if (place.textContent !== words) place.textContent = words;
}
