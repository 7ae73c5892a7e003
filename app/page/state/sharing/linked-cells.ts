/**
 * Cells from a shared link. They are not part of the reader's notebook, and run in a sandboxed kernel without the
 * reader's files or variables.
 */
import { signal } from "@preact/signals";
import type { WhatIfAnswer, WhatIfRequest } from "../../../../lib/explain/what-if/messages";
import { codeVersionOf } from "../../../course/earlier-chapter-versions";
import { courseText, releaseRecords } from "../../client/course";
import type { ChapterKernel } from "../../client/kernel";
import { openSandboxedKernel } from "../../client/open-kernel";
import { changedControls, withControlValue, type Control } from "../../model/control";
import { withCurrentOptionNames } from "../../model/migrations/option-names";
import { runNamesIn } from "../../../notebook/display";
import type { DecodedLink, LinkPayload, SharedRun } from "../../model/share-link";
import { resolveSharedLink } from "../../model/resolve-link";
import type { LinkAddress } from "../../model/link-address";
import { readNotebook, type Notebook, type Output } from "../../../notebook/notebook";
import { indexOf, updateCell } from "../../model/cell-operations";
import { selfContainedCells, rebuildNotebook, sourceVersionsOf } from "../../model/shared-cells";
import { emptyKernelValues, planOf } from "../../../notebook/dependencies/analysis";
import { sharedRunOf } from "./copy-link";
import { ChapterDocument } from "../chapter/document";
import { codeCellsOf } from "../../model/cell-code";
import { Runner } from "../running/runner";
import { WhatIf } from "../running/what-if";

export class LinkedCode {
  readonly document = new ChapterDocument();
  readonly runner: Runner;
  readonly kernel: ChapterKernel;
  /** The error message if the code could not be run. */
  readonly errorMessage = signal<string | null>(null);
  /** The id of the displayed cell in `document`. */
  readonly id: string;
  /** The id of the cell in the reader's chapter below which the link's cell is shown. */
  anchorCellId: string;
  /** Called when the reader wants to share a changed run. */
  onShare: (run: SharedRun) => void = () => undefined;
  /** The reader's changes to each simulated run, by the index of the output that shows it. */
  readonly #whatIfs = new Map<number, WhatIf>();
  /** Resolves when the latest run of the cells has ended; null before the first. */
  #running: Promise<void> | null = null;

  /** @param chapter null, like `courseNotebook`, for a notebook that is not part of the course */
  constructor(
    readonly chapter: string | null,
    /** The course's version of the chapter, to which the link's changes apply. */
    readonly courseNotebook: Notebook | null,
    readonly link: DecodedLink,
  ) {
    const { notebook, id } = rebuildNotebook(courseNotebook, link);
    this.id = id;
    this.anchorCellId = link.cells.at(-1)!.cell;
    const migrated = notebook.cells.map((cell) => ({ ...cell, source: withCurrentOptionNames(cell.source) }));
    this.document.notebook.value = link.hasEarlierCode ? { ...notebook, cells: migrated } : notebook;
    this.kernel = openSandboxedKernel(`notebooks/${chapter ?? "from-a-link"}.ipynb`);
    this.runner = new Runner(this.document, this.kernel, ({ id: cell, run: { outcome } }) => {
      const state = this.kernel.state.peek();
      const error = this.document.cell(cell)?.outputs.find((output) => output.kind === "error");
      if (state.kind === "failed") this.errorMessage.value = state.reason;
      else if (outcome !== "ok" && cell !== id)
        this.errorMessage.value = `a cell that it needs failed${error === undefined ? "" : ` (${error.message})`}`;
    });
  }

  /** The cells whose code differs from the course's. If there are none, the link holds only data. */
  get changedCells(): DecodedLink["cells"] {
    return this.link.cells.filter(({ original, source }) => source !== original);
  }

  /** The payload for a new link to the same cells. */
  get payload(): LinkPayload {
    const { cells, isAlone: isSelfContained, codeVersion, title } = this.link;
    return {
      cells: [...cells.slice(0, -1), { ...cells.at(-1)!, controls: changedControls(this.outputs) }],
      isAlone: isSelfContained,
      codeVersion,
      title,
    };
  }

  /** The cells to copy into the reader's notebook, with the dependencies needed to reproduce the result. */
  get cellsToCopy(): DecodedLink["cells"] {
    const { cells, appliesCleanly, hasEarlierCode } = this.link;
    return (cells.length === 1 && !hasEarlierCode) || !appliesCleanly
      ? cells
      : selfContainedCells(this.document.notebook.peek(), this.id);
  }

  get outputs(): readonly Output[] {
    return this.document.notebook.value.cells.find(({ id }) => id === this.id)?.outputs ?? [];
  }

  /** Runs the cell and its dependencies in a fresh kernel. */
  run(): Promise<void> {
    const isRerun = this.#running !== null;
    this.errorMessage.value = null;
    this.#running = (async () => {
      if (isRerun) await this.kernel.restart();
      const plan = planOf(codeCellsOf(this.document.notebook.peek()), emptyKernelValues, [this.id]);
      await this.runner.run(plan.cells, plan);
    })();
    return this.#running;
  }

  /** Sets the control in an output, and reruns the cell. */
  setControl(outputIndex: number, value: Control["value"]): void {
    const outputs = withControlValue(this.outputs, outputIndex, value);
    this.document.change((notebook) => updateCell(notebook, this.id, { outputs }));
    this.#running = Promise.resolve(this.#running).then(() => this.runner.run([this.id], undefined, true));
  }

  /** The name by which the kernel knows a simulated run in an output. A table of verdicts has several runs. */
  runNameAt(outputIndex: number, runIndex = 0): string | undefined {
    return runNamesIn(this.outputs[outputIndex])[runIndex];
  }

  /** Sends a what-if request once the cells have run, since running them may change the name of a saved run. */
  async #requestWhatIf(outputIndex: number, request: WhatIfRequest): Promise<WhatIfAnswer> {
    // A request's `player` is the name of its run.
    const runIndex = runNamesIn(this.outputs[outputIndex]).indexOf(request.player);
    await this.#running;
    const player = this.runNameAt(outputIndex, runIndex) ?? request.player;
    const answer = (await this.kernel.ask("distlab.what-if", { ...request, player })) as WhatIfAnswer | null;
    return answer ?? { kind: "unknown" };
  }

  /** The what-if state of the run in an output. */
  whatIf(outputIndex: number): WhatIf {
    const host = { copyLink: (whatIf: WhatIf) => this.onShare(sharedRunOf(whatIf, this.outputs)) };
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
export async function openLinkedCode(chapter: string | null, address: LinkAddress): Promise<LinkedCode> {
  // A single-file export always has a chapter, even if it was made for the sender's own notebook.
  const currentChapter = chapter === null ? null : readNotebook(await courseText(chapter));
  const { link, course } = await resolveSharedLink(chapter, currentChapter, address, releaseRecords);
  const code = link.title === undefined ? new LinkedCode(chapter, course, link) : new LinkedCode(null, null, link);
  if (chapter !== null && currentChapter !== null && indexOf(currentChapter, code.anchorCellId) < 0) {
    const { cellAtAnchor } = await import("../../model/earlier-versions");
    code.anchorCellId = (await cellAtAnchor(chapter, `cell-${code.anchorCellId}`, currentChapter)) ?? code.anchorCellId;
  }
  return code;
}

/** Wraps an unchanged cell of the course as if it came from a link. */
export function linkedCourseCell(chapter: string, course: Notebook, cell: string): LinkedCode {
  const [source = ""] = sourceVersionsOf(course, cell);
  return new LinkedCode(chapter, course, {
    cells: [{ cell, original: source, source, controls: [] }],
    codeVersion: codeVersionOf(course),
    appliesCleanly: true,
  });
}
