/** A Jupyter widget with a cell's sliders and choices, and below them all output that follows the first control. */
import type { CurrentControl } from "../runtime/control-values";
import { displayOutput, modelReference, type Fields, type WidgetModels } from "./models";

/** A control as `slider` and `choice` display it. */
export interface Control extends CurrentControl {
  readonly label?: string;
  readonly unit?: string;
  readonly min?: number;
  readonly max?: number;
  readonly step?: number;
  /** The values that a choice offers. Undefined for a slider. */
  readonly options?: readonly unknown[];
  /** Whether a slider reruns the cell only when it is released, and not while it is dragged. */
  readonly onRelease?: boolean;
}

/** The widget of one control. `id` is its model's id. */
interface Input {
  readonly id: string;
  control: Control;
}

/** CSS that disables the controls after a kernel restart. JupyterLab would let them move although nothing reruns. */
const disconnectedStyle = `<style>
.distlab-controls.jupyter-widgets-disconnected > :not(.widget-output) { pointer-events: none }
.distlab-controls.jupyter-widgets-disconnected .slider-container { visibility: hidden }
.distlab-controls > .widget-html { display: none }
</style>`;

/** Identifies a control between runs, by its kind (`control`), label and initial value. */
const keyOf = ({ control, label, initial }: Control): string => JSON.stringify([control, label, initial]);

function widgetStateOf({ label = "Value", unit, min, max, step, value, options, onRelease }: Control): Fields {
  const description = unit === undefined ? label : `${label} (${unit})`;
  if (options !== undefined)
    return { description, _options_labels: options.map(String), index: options.indexOf(value) };
  return { description, min, max, step, value, readout_format: ".10~r", continuous_update: onRelease !== true };
}

export class ControlPanel {
  /** The model id of the box that contains the whole panel. */
  readonly id: string;
  /** Whether a control has moved since the cell's last run began. */
  isStale = false;
  readonly #outputAreaId: string;
  readonly #styleId: string;
  readonly #inputs: Input[] = [];
  /** The inputs whose controls the latest run has displayed. */
  #visibleInputs: Input[] = [];
  #outputs: Fields[] = [];

  constructor(
    private readonly models: WidgetModels,
    private readonly cellId: string,
  ) {
    this.#outputAreaId = models.open(cellId, "Output", { outputs: [] });
    this.#styleId = models.open(cellId, "HTML", { value: disconnectedStyle });
    this.id = models.open(cellId, "VBox", { children: [], _dom_classes: ["distlab-controls"] });
  }

  /** Clears the collected output before a rerun. @returns the control values to run with */
  beginRerun(): readonly CurrentControl[] {
    this.isStale = false;
    this.#visibleInputs = [];
    this.#outputs = [];
    return this.#inputs.map(({ control }) => control);
  }

  addControl(control: Control): void {
    const existing = this.#inputs.find(
      (input) => !this.#visibleInputs.includes(input) && keyOf(input.control) === keyOf(control),
    );
    this.#visibleInputs.push(existing ?? this.#createInput(control));
    // A control's range may depend on another control. Update only on a change, since an update disturbs dragging.
    if (existing === undefined || this.isStale || JSON.stringify(existing.control) === JSON.stringify(control)) return;
    existing.control = control;
    this.models.update(existing.id, widgetStateOf(control));
  }

  #createInput(control: Control): Input {
    const name = control.options === undefined ? "FloatSlider" : "RadioButtons";
    const state = { ...widgetStateOf(control), ...this.models.createWideLayout(this.cellId, "48em") };
    const id = this.models.open(this.cellId, name, state, ({ index, value }) => {
      input.control = { ...input.control, value: input.control.options?.[Number(index)] ?? value };
      this.isStale = true;
    });
    const input: Input = { id, control };
    this.#inputs.push(input);
    return input;
  }

  /** Applies one of the cell's output messages to the panel's outputs. */
  addOutput(type: string, content: Fields): void {
    const { data, metadata, transient } = content;
    const output =
      data === undefined ? { output_type: type, ...content } : { ...displayOutput(data, metadata), transient };
    if (type === "clear_output") this.#outputs = [];
    else if (type === "update_display_data") {
      const target = JSON.stringify(transient);
      this.#outputs = this.#outputs.map((old) => (JSON.stringify(old["transient"]) === target ? output : old));
    } else this.#outputs.push(output);
  }

  /** Sends the collected controls and outputs to the browser. */
  show(): void {
    // If the run failed before its first control, show all inputs, so that the reader can undo the change.
    const inputs = this.#visibleInputs.length > 0 ? this.#visibleInputs : this.#inputs;
    this.models.update(this.id, {
      children: [this.#styleId, ...inputs.map(({ id }) => id), this.#outputAreaId].map(modelReference),
    });
    this.models.update(this.#outputAreaId, { outputs: this.#outputs });
  }
}
