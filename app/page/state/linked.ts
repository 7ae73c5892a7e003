/**
 * Cells from a shared link. They are not part of the reader's notebook, and run in a sandboxed kernel without the
 * reader's files or variables.
 */
import { signal } from "@preact/signals";
import type { WhatIfAnswer, WhatIfRequest } from "../../../lib/what-if/messages";
import { courseText } from "../client/course";
import type { ChapterKernel } from "../client/kernel";
import { openKernelApart } from "../client/open-kernel";
import { movedControls, withValue, type Control } from "../model/control";
import { runNamesIn } from "../../notebook/display";
import type { Linked, Sent, SentRun } from "../model/link";
import { readLinkTo } from "../model/link-course";
import type { LinkAddress } from "../model/link-address";
import { readNotebook, type Notebook, type Output } from "../../notebook/notebook";
import { change } from "../model/operations";
import { cellsAlone, receivedIn, textsOf } from "../model/sent-cells";
import { nothingRun, planOf } from "../../notebook/needs/needs";
import { runToSend } from "./copy-link";
import { ChapterDocument } from "./document";
import { codeOf } from "../model/cell-code";
import { Runner } from "./runner";
import { WhatIf } from "./what-if";

export class LinkedCode {
  readonly document = new ChapterDocument();
  readonly runner: Runner;
  readonly kernel: ChapterKernel;
  /** The error message if the code could not be run. */
  readonly fault = signal<string | null>(null);
  /** The id of the displayed cell in `document`. */
  readonly id: string;
  /** The cell of the reader's chapter below which it is shown. */
  below: string;
  /** Called when the reader wants to share a changed run. */
  onSend: (run: SentRun) => void = () => undefined;
  readonly #whatIfs = new Map<number, WhatIf>();
  #running: Promise<void> | null = null;

  /** @param chapter null, like `course`, for a notebook that is not part of the course */
  constructor(
    readonly chapter: string | null,
    readonly course: Notebook | null,
    readonly linked: Linked,
  ) {
    const { notebook, id } = receivedIn(course, linked);
    this.id = id;
    this.below = linked.cells.at(-1)!.cell;
    this.document.notebook.value = notebook;
    this.kernel = openKernelApart(`notebooks/${chapter ?? "from-a-link"}.ipynb`);
    this.runner = new Runner(this.document, this.kernel, ({ id: cell, run: { outcome } }) => {
      const state = this.kernel.state.peek();
      const error = this.document.cell(cell)?.outputs.find((output) => output.kind === "error");
      if (state.kind === "failed") this.fault.value = state.reason;
      else if (outcome !== "ok" && cell !== id)
        this.fault.value = `a cell that it needs failed${error === undefined ? "" : ` (${error.message})`}`;
    });
  }

  /** The cells whose code differs from the course's. If there are none, the link holds only data. */
  get foreign(): Linked["cells"] {
    return this.linked.cells.filter(({ original, source }) => source !== original);
  }

  /** The payload for a new link to the same cells. */
  get sent(): Sent {
    const { cells, isAlone, earlierForm, title } = this.linked;
    return {
      cells: [...cells.slice(0, -1), { ...cells.at(-1)!, controls: movedControls(this.outputs) }],
      isAlone,
      earlierForm,
      title,
    };
  }

  /** The cells to copy into the reader's notebook, with the dependencies needed to reproduce the result. */
  get toKeep(): Linked["cells"] {
    const { cells, isWhole, earlierForm } = this.linked;
    return (cells.length === 1 && !earlierForm) || !isWhole
      ? cells
      : cellsAlone(this.document.notebook.peek(), this.id);
  }

  get outputs(): readonly Output[] {
    return this.document.notebook.value.cells.find(({ id }) => id === this.id)?.outputs ?? [];
  }

  /** Runs the cell and its dependencies in a fresh kernel. */
  run(): Promise<void> {
    const isAgain = this.#running !== null;
    this.fault.value = null;
    this.#running = (async () => {
      if (isAgain) await this.kernel.restart();
      const plan = planOf(codeOf(this.document.notebook.peek()), nothingRun, [this.id]);
      await this.runner.run(plan.cells, plan);
    })();
    return this.#running;
  }

  /** Sets the control in output `at`, and reruns the cell. */
  move(at: number, value: Control["value"]): void {
    const outputs = withValue(this.outputs, at, value);
    this.document.change((notebook) => change(notebook, this.id, { outputs }));
    this.#running = Promise.resolve(this.#running).then(() => this.runner.run([this.id], undefined, true));
  }

  /** The name of the run in an output. */
  playerAt(at: number, place = 0): string | undefined {
    return runNamesIn(this.outputs[at])[place];
  }

  /** Waits until the cells have run, which gives a saved run its present name. */
  async #ask(at: number, request: WhatIfRequest): Promise<WhatIfAnswer> {
    const place = runNamesIn(this.outputs[at]).indexOf(request.player);
    await this.#running;
    const player = this.playerAt(at, place) ?? request.player;
    const answer = (await this.kernel.ask("distlab.what-if", { ...request, player })) as WhatIfAnswer | null;
    return answer ?? { kind: "unknown" };
  }

  /** The what-if state of the run in output `at`. */
  whatIf(at: number): WhatIf {
    const home = { copyLink: (whatIf: WhatIf) => this.onSend(runToSend(whatIf, this.outputs)) };
    const known = this.#whatIfs.get(at) ?? new WhatIf((request) => this.#ask(at, request), home, undefined, at);
    this.#whatIfs.set(at, known);
    return known;
  }

  /** Resolves when the cells have run. */
  async ready(): Promise<void> {
    await this.#running;
  }

  close(): void {
    this.runner.close();
    this.kernel.close();
  }
}

/** @throws Error that says why the code cannot be shown */
export async function openLinked(chapter: string | null, address: LinkAddress): Promise<LinkedCode> {
  // A single-file export always has a chapter, even if it was made for the sender's own notebook.
  const today = chapter === null ? null : readNotebook(await courseText(chapter));
  const { linked, course } = await readLinkTo(chapter, today, address);
  const code =
    linked.title === undefined ? new LinkedCode(chapter, course, linked) : new LinkedCode(null, null, linked);
  if (linked.earlierForm && chapter !== null && today !== null)
    code.below = (await import("../model/earlier-chapters")).cellInPlaceOf(chapter, `cell-${code.below}`, today) ?? "";
  return code;
}

/** A cell as the course has it. */
export function courseCell(chapter: string, course: Notebook, cell: string): LinkedCode {
  const [source = ""] = textsOf(course, cell);
  return new LinkedCode(chapter, course, { cells: [{ cell, original: source, source, controls: [] }], isWhole: true });
}
