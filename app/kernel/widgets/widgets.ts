/**
 * Turns a cell's controls and predictions into widgets, for clients that have a widget manager. The notebook still gets
 * every output of the run with the values in the code; see docs/decisions/jupyter.md.
 */
import { controlMime, predictMime } from "../../notebook/display";
import { isObject } from "../../notebook/json";
import { readPrediction } from "../../notebook/prediction";
import { createMessage, type Header, type Message } from "../messages";
import { setImmediate } from "../timers";
import { ControlPanel, type Control } from "./control-panel";
import { Models, viewOf, widgetTarget, type Fields } from "./models";
import { predictionWidget } from "./prediction";
import { savedWidgets } from "./saved";

/** A widget manager opens this comm when it connects, to ask for all models. */
const managerTarget = "jupyter.widget.control";

/** Where the output messages of one run go. */
export interface WidgetOutputs {
  /** @returns false for a message that is to be published as it is */
  take(type: string, content: Fields): boolean;
}

interface CellRun {
  readonly request: Message;
  readonly count: number;
  panel?: ControlPanel;
}

export class Widgets {
  /** The message that is being handled. The browser recognises the echo of its own change by it. */
  #parent: Header | undefined;
  readonly #models = new Models((...message) => this.publish(this.#parent, ...message));
  /** The clients that have a widget manager. */
  readonly #sessions = new Set<string>();
  readonly #runs = new Map<string, CellRun>();

  constructor(
    private readonly publish: (parent: Header | undefined, type: string, content: Fields, metadata?: Fields) => void,
  ) {}

  /** For a `comm_info_reply`. */
  comms(target: unknown): Fields {
    if ((target ?? widgetTarget) !== widgetTarget) return {};
    return Object.fromEntries(this.#models.states.map(([id]) => [id, { target_name: widgetTarget }]));
  }

  /** @returns whether the message was one for widgets */
  receive({ header, content: { comm_id: id, target_name: target, data } }: Message): boolean {
    if (header.msg_type === "comm_open" && target === managerTarget) {
      this.#sessions.add(header.session);
      return true;
    }
    if (header.msg_type !== "comm_msg" || !isObject(data)) return false;
    this.#parent = header;
    if (data["method"] === "request_states") this.publish(header, "comm_msg", { comm_id: id, data: this.#allStates() });
    else this.#models.receive(String(id), data);
    this.#parent = undefined;
    return true;
  }

  #allStates(): Fields {
    const states = [...savedWidgets(), ...this.#models.states].map(([id, state]) => {
      const { _model_name: name, _model_module: module, _model_module_version: version } = state;
      return [id, { model_name: name, model_module: module, model_module_version: version, state }];
    });
    return { method: "update_states", states: Object.fromEntries(states), buffer_paths: [] };
  }

  /** A request that repeats a cell whose control has moved. Many moves during one run lead to one more run. */
  nextRerun(): Message | undefined {
    const run = [...this.#runs.values()].find(({ panel }) => panel?.isStale);
    if (run?.panel === undefined) return undefined;
    const { header, content, metadata } = run.request;
    return createMessage({
      type: "execute_request",
      session: header.session,
      content: { code: content["code"], stop_on_error: false },
      metadata: { cellId: metadata["cellId"], controls: run.panel.restart(), repeats: run.count },
    });
  }

  /** Called as a cell starts. Undefined for a client without widgets. */
  outputsOf(request: Message, count: number): WidgetOutputs | undefined {
    const { cellId: cell, repeats } = request.metadata;
    if (typeof cell !== "string" || !this.#sessions.has(request.header.session)) return undefined;
    const repeated = repeats === undefined ? undefined : this.#runs.get(cell);
    if (repeated === undefined) this.#models.closeCell(cell);
    const run = repeated ?? { request, count };
    this.#runs.set(cell, run);
    let [isAfterControl, isScheduled] = [false, false];
    const showSoon = (): void => {
      if (isScheduled) return;
      isScheduled = true;
      setImmediate(() => {
        isScheduled = false;
        run.panel?.show();
      });
    };
    const take = (type: string, content: Fields): boolean => {
      const data = isObject(content["data"]) ? content["data"] : {};
      const control = data[controlMime] as Control | undefined;
      const isFirst = control !== undefined && !isAfterControl;
      isAfterControl ||= isFirst;
      if (repeated === undefined && !isAfterControl) return this.#ask(request.header, cell, data);
      if (!isAfterControl && type !== "error") return true;
      const panel = (run.panel ??= new ControlPanel(this.#models, cell));
      if (control === undefined) panel.addOutput(type, content);
      else panel.addControl(control);
      showSoon();
      if (repeated === undefined) this.#store(request.header, type, content, isFirst ? panel.id : "");
      return true;
    };
    return { take };
  }

  /** Shows an unanswered prediction as a widget. @returns false for any other output */
  #ask(parent: Header, cell: string, data: Fields): boolean {
    const question = readPrediction(data[predictMime]);
    if (question?.mine !== null) return false;
    this.#store(parent, "display_data", { data }, predictionWidget(this.#models, cell, question));
    return true;
  }

  /** Publishes an output for the notebook's file, covered by a widget. Only a display can be covered. */
  #store(parent: Header, type: string, content: Fields, widget: string): void {
    if (type === "clear_output") return;
    const { data, text, traceback } = content;
    if (isObject(data))
      return this.publish(parent, type, { metadata: {}, ...content, data: { ...data, ...viewOf(widget) } });
    this.#store(parent, "display_data", { data: { "text/plain": [text ?? traceback].flat().join("\n") } }, widget);
  }

  /** The browser keeps showing the widgets of a kernel that has ended. */
  shutDown(): void {
    this.#models.disableInputs();
  }
}
