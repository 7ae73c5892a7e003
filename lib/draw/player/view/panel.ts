/** The player's side panel: each node's role and fields, with changes highlighted, and the event log. */
import type { PlayerModel } from "../model";
import type { ShownField, ShownNode } from "../playback";
import { logUpTo, statesAt } from "../playback";
import { nodeColour } from "../../theme";
import { html } from "./dom";

const maxLogLines = 14;

export class Panel {
  readonly element: HTMLElement;
  /** The list element with one item per node. */
  private readonly nodes: HTMLElement;
  private readonly log: HTMLElement;
  /** The elements of each node's list item, by the node's index (its lane). */
  private readonly items: readonly {
    readonly item: HTMLElement;
    readonly role: HTMLElement;
    readonly fields: HTMLElement;
    readonly button: HTMLElement;
  }[];
  /** The index of the node by which the reader has filtered the log, if any. */
  private chosen: number | undefined;

  constructor(
    private readonly model: PlayerModel,
    onFilterChange: () => void,
  ) {
    this.items = model.layout.lanes.map(({ name, colour }, lane) => {
      const role = html("span");
      const fields = html("div", { class: "dlp-fields" });
      const label = html("span", { style: `color:var(--dl-${nodeColour(colour)})` }, name);
      const button = html(
        "button",
        { type: "button", "aria-pressed": "false", title: `Show only what ${name} does` },
        html("div", { class: "dlp-name" }, label, role),
        fields,
      );
      button.addEventListener("click", () => {
        this.chosen = this.chosen === lane ? undefined : lane;
        onFilterChange();
      });
      return { item: html("li", { class: "dlp-node" }, button), role, fields, button };
    });
    this.nodes = html("ul", { class: "dlp-nodes", "aria-label": "Nodes" }, ...this.items.map(({ item }) => item));
    this.log = html("ol", { class: "dlp-log", "aria-label": "Log", tabindex: 0 });
    this.element = html("div", { class: "dlp-side" }, this.nodes, this.log);
  }

  /** Shows the states and the log after the step at `index`. */
  show(index: number): void {
    for (const node of statesAt(this.model, index)) this.showNode(node);
    this.showLog(index);
    // Scroll the current node into view, without scrolling the page.
    const current = this.nodes.querySelector<HTMLElement>("[data-now]");
    if (!current) return;
    const minScrollTop = current.offsetTop + current.offsetHeight - this.nodes.clientHeight;
    this.nodes.scrollTop = Math.min(current.offsetTop, Math.max(minScrollTop, this.nodes.scrollTop));
  }

  private showNode({ lane, role, condition, fields, isCurrent, roleChanged }: ShownNode): void {
    const { item, role: statusLabel, fields: list, button } = this.items[lane]!;
    const statusText =
      condition === "down" ? "down" : condition === "paused" ? `${role === "" ? "" : `${role}, `}paused` : role;
    statusLabel.replaceChildren(
      roleChanged
        ? html("mark", { style: "background:none;color:inherit;box-shadow:inset 0 -2px var(--dl-accent)" }, statusText)
        : statusText,
    );
    statusLabel.classList.toggle("bad", condition === "down");
    item.toggleAttribute("data-now", isCurrent);
    button.setAttribute("aria-pressed", String(this.chosen === lane));
    list.replaceChildren(...fields.flatMap((field, at) => [...(at === 0 ? [] : [" · "]), ...fieldNodes(field)]));
  }

  private showLog(index: number): void {
    const lines = logUpTo(this.model, index, this.chosen, maxLogLines);
    this.log.replaceChildren(
      ...lines.map(({ lane, text, step, bad }) => {
        const laneLayout = this.model.layout.lanes[lane];
        const name = laneLayout
          ? html("b", { style: `color:var(--dl-${nodeColour(laneLayout.colour)})` }, laneLayout.name, " ")
          : html("span");
        const item = html("li", bad ? { class: "bad" } : {}, name, html("span", {}, text));
        item.toggleAttribute("data-now", step === index);
        return item;
      }),
    );
    // The last line is the newest: keep it in view, without scrolling the page.
    this.log.scrollTop = this.log.scrollHeight;
  }
}

/** Renders a field. If the current step changed it, the new value is highlighted: `term 1 → 2`. */
function fieldNodes({ name, value, before, isNew }: ShownField): readonly (Node | string)[] {
  if (!isNew) return [`${name} ${value}`];
  const old = before === undefined ? [] : [html("del", { "aria-label": `was ${before}` }, before), " → "];
  return [`${name} `, ...old, html("mark", {}, value)];
}
