/** One widget with a cell's sliders and choices, above everything that the cell puts out after the first of them. */
import type { HeldControl } from "../held-values";
import { displayOutput, reference, type Fields, type Models } from "./models";

/** A control as `slider` and `choice` display it. */
export interface Control extends HeldControl {
  readonly label?: string;
  readonly unit?: string;
  readonly min?: number;
  readonly max?: number;
  readonly step?: number;
  readonly options?: readonly unknown[];
  readonly onRelease?: boolean;
}

interface Input {
  readonly id: string;
  control: Control;
}

/**
 * After a restart, JupyterLab marks the old widgets, but would let them move beside a result that no longer follows.
 */
const deadInputStyle = `<style>
.distlab-controls.jupyter-widgets-disconnected > :not(.widget-output) { pointer-events: none }
.distlab-controls.jupyter-widgets-disconnected .slider-container { visibility: hidden }
.distlab-controls > .widget-html { display: none }
</style>`;

const identity = ({ control, label, initial }: Control): string => JSON.stringify([control, label, initial]);

function stateOf({ label = "Value", unit, min, max, step, value, options, onRelease }: Control): Fields {
  const description = unit === undefined ? label : `${label} (${unit})`;
  if (options !== undefined)
    return { description, _options_labels: options.map(String), index: options.indexOf(value) };
  return { description, min, max, step, value, readout_format: ".10~r", continuous_update: onRelease !== true };
}

export class ControlPanel {
  readonly id: string;
  /** Whether a control has moved since the cell's last run began. */
  isStale = false;
  readonly #area: string;
  readonly #style: string;
  readonly #inputs: Input[] = [];
  /** The inputs that the latest run has asked for. */
  #shown: Input[] = [];
  #outputs: Fields[] = [];

  constructor(
    private readonly models: Models,
    private readonly cell: string,
  ) {
    this.#area = models.open(cell, "Output", { outputs: [] });
    this.#style = models.open(cell, "HTML", { value: deadInputStyle });
    this.id = models.open(cell, "VBox", { children: [], _dom_classes: ["distlab-controls"] });
  }

  /** Starts to collect another run. @returns the values to run with */
  restart(): readonly HeldControl[] {
    this.isStale = false;
    this.#shown = [];
    this.#outputs = [];
    return this.#inputs.map(({ control }) => control);
  }

  addControl(control: Control): void {
    const known = this.#inputs.find((one) => !this.#shown.includes(one) && identity(one.control) === identity(control));
    this.#shown.push(known ?? this.#open(control));
    // Its bounds may depend on another control. An update without need would pull it from under the reader's pointer.
    if (known === undefined || this.isStale || JSON.stringify(known.control) === JSON.stringify(control)) return;
    known.control = control;
    this.models.update(known.id, stateOf(control));
  }

  #open(control: Control): Input {
    const name = control.options === undefined ? "FloatSlider" : "RadioButtons";
    const state = { ...stateOf(control), ...this.models.wide(this.cell, "48em") };
    const id = this.models.open(this.cell, name, state, ({ index, value }) => {
      input.control = { ...input.control, value: input.control.options?.[Number(index)] ?? value };
      this.isStale = true;
    });
    const input: Input = { id, control };
    this.#inputs.push(input);
    return input;
  }

  /** Takes an output message of the cell. */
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

  show(): void {
    // A run that failed before its first control leaves all of them, so that the reader can go back.
    const inputs = this.#shown.length > 0 ? this.#shown : this.#inputs;
    this.models.update(this.id, { children: [this.#style, ...inputs.map(({ id }) => id), this.#area].map(reference) });
    this.models.update(this.#area, { outputs: this.#outputs });
  }
}
