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
  /** The id of the cell in the reader's chapter below which the link's cell is shown. */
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
    const { cells, isAlone: isSelfContained, earlierForm: legacyVersion, title } = this.linked;
    return {
      cells: [...cells.slice(0, -1), { ...cells.at(-1)!, controls: movedControls(this.outputs) }],
      isAlone: isSelfContained,
      earlierForm: legacyVersion,
      title,
    };
  }

  /** The cells to copy into the reader's notebook, with the dependencies needed to reproduce the result. */
  get toKeep(): Linked["cells"] {
    const { cells, isWhole: appliesCleanly, earlierForm: legacyVersion } = this.linked;
    return (cells.length === 1 && !legacyVersion) || !appliesCleanly
      ? cells
      : cellsAlone(this.document.notebook.peek(), this.id);
  }

  get outputs(): readonly Output[] {
    return this.document.notebook.value.cells.find(({ id }) => id === this.id)?.outputs ?? [];
  }

  /** Runs the cell and its dependencies in a fresh kernel. */
  run(): Promise<void> {
    const isRerun = this.#running !== null;
    this.fault.value = null;
    this.#running = (async () => {
      if (isRerun) await this.kernel.restart();
      const plan = planOf(codeOf(this.document.notebook.peek()), nothingRun, [this.id]);
      await this.runner.run(plan.cells, plan);
    })();
    return this.#running;
  }

  /** Sets the control in output `at`, and reruns the cell. */
  move(outputIndex: number, value: Control["value"]): void {
    const outputs = withValue(this.outputs, outputIndex, value);
    this.document.change((notebook) => change(notebook, this.id, { outputs }));
    this.#running = Promise.resolve(this.#running).then(() => this.runner.run([this.id], undefined, true));
  }

  /** The name by which the kernel knows a simulated run in an output. A table of verdicts has several runs. */
  playerAt(outputIndex: number, runIndex = 0): string | undefined {
    return runNamesIn(this.outputs[outputIndex])[runIndex];
  }

  /** Sends a what-if request once the cells have run, since running them may change the name of a saved run. */
  async #requestWhatIf(outputIndex: number, request: WhatIfRequest): Promise<WhatIfAnswer> {
    const runIndex = runNamesIn(this.outputs[outputIndex]).indexOf(request.player);
    await this.#running;
    const player = this.playerAt(outputIndex, runIndex) ?? request.player;
    const answer = (await this.kernel.ask("distlab.what-if", { ...request, player })) as WhatIfAnswer | null;
    return answer ?? { kind: "unknown" };
  }

  /** The what-if state of the run in output `at`. */
  whatIf(outputIndex: number): WhatIf {
    const host = { copyLink: (whatIf: WhatIf) => this.onSend(runToSend(whatIf, this.outputs)) };
    const state =
      this.#whatIfs.get(outputIndex) ??
      new WhatIf((request) => this.#requestWhatIf(outputIndex, request), host, undefined, outputIndex);
    this.#whatIfs.set(outputIndex, state);
    return state;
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

/**
 * Decodes a shared link.
 * @throws Error that says why the code cannot be shown
 */
export async function openLinked(chapter: string | null, address: LinkAddress): Promise<LinkedCode> {
  // A single-file export always has a chapter, even if it was made for the sender's own notebook.
  const currentChapter = chapter === null ? null : readNotebook(await courseText(chapter));
  const { linked: link, course } = await readLinkTo(chapter, currentChapter, address);
  const code = link.title === undefined ? new LinkedCode(chapter, course, link) : new LinkedCode(null, null, link);
  if (link.earlierForm && chapter !== null && currentChapter !== null)
    code.below =
      (await import("../model/earlier-chapters")).cellInPlaceOf(chapter, `cell-${code.below}`, currentChapter) ?? "";
  return code;
}

/** Wraps an unchanged cell of the course as if it came from a link. */
export function courseCell(chapter: string, course: Notebook, cell: string): LinkedCode {
  const [source = ""] = textsOf(course, cell);
  return new LinkedCode(chapter, course, { cells: [{ cell, original: source, source, controls: [] }], isWhole: true });
}
