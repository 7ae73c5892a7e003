/** The state of the stage, a view in which one run fills the window: a famous failure, or a run from a shared link. */
import { signal } from "@preact/signals";
import { readModel } from "../../../../lib/draw/player/model";
import type { RunChange } from "../../../../lib/explain/what-if/intervention";
import { failuresIn, type FamousFailure } from "../../../course/famous-failures";
import { playerMime } from "../../../notebook/display";
import { announce } from "../../announcer";
import { courseText } from "../../client/course";
import { changesToRepeat, checksumOf } from "../../model/share-link";
import { parseLinkAddress } from "../../model/link-address";
import { readNotebook } from "../../../notebook/notebook";
import { parseFailurePageName, galleryId } from "../../../course/notebook-ids";
import { shareLink } from "./copy-link";
import { linkedCourseCell, openLinkedCode, type LinkedCode } from "./linked-cells";
import type { WhatIf } from "../running/what-if";
import type { Notice } from "../chapter/chapter-context";
import { isObject } from "../../../notebook/json";
import { withClipboard } from "./clipboard";

export class RunPageStage {
  /** "held": waiting for the reader's consent to run code that is not the course's. "shown": the run is on screen. */
  readonly state = signal<"held" | "running" | "shown">("held");
  /** A warning that the run differs from the sender's. */
  readonly mismatchWarning = signal<string | null>(null);
  readonly notice = signal<Omit<Notice, "id"> | null>(null);
  /** The famous failure being shown. Undefined if the code was changed, since its story would not apply. */
  readonly failure: FamousFailure | undefined;
  /** The failure after it in the gallery; undefined for the last one. */
  readonly nextFailure: FamousFailure | undefined;

  constructor(readonly code: LinkedCode) {
    const { chapter, courseNotebook, link, changedCells, id } = code;
    // The gallery is the notebook of famous failures.
    const failures = chapter === galleryId && changedCells.length === 0 ? failuresIn(courseNotebook?.cells ?? []) : [];
    this.failure = failures.find(({ cell }) => cell === id);
    this.nextFailure = this.failure && failures[failures.indexOf(this.failure) + 1];
    code.onShare = (run) =>
      void withClipboard((copy) => shareLink(this, copy, chapter, courseNotebook, { ...code.payload, run }));
    if (link.appliesCleanly && changedCells.length === 0) void this.start();
  }

  notify(text: string, action?: Notice["action"], durationMs?: number): void {
    const notice = action === undefined ? { text } : { text, action };
    this.notice.value = notice;
    announce(text);
    if (durationMs !== undefined)
      setTimeout(() => this.notice.peek() === notice && (this.notice.value = null), durationMs);
  }

  /** The index of the cell's output that shows the run. */
  get outputIndex(): number {
    const { code } = this;
    return code.link.run?.output ?? code.outputs.findLastIndex((_, index) => code.runNameAt(index) !== undefined);
  }

  /** The moment at which the run's player begins. */
  get startTime(): number {
    const output = this.code.outputs[this.outputIndex];
    const model = readModel(output !== undefined && "data" in output ? output.data[playerMime] : null);
    return typeof model === "string" ? 0 : (model.steps[model.first]?.at ?? 0);
  }

  /** The state of the reader's changes to the run. */
  get whatIf(): WhatIf {
    return this.code.whatIf(this.outputIndex);
  }

  async start(): Promise<void> {
    const { code } = this;
    const { run } = code.link;
    // A failure's saved run can be played while the kernel is still loading.
    this.state.value = run === undefined && this.failure !== undefined ? "shown" : "running";
    await code.run();
    if (run !== undefined && code.errorMessage.peek() === null) await this.#showSharedRun();
    this.state.value = "shown";
  }

  async #showSharedRun(): Promise<void> {
    const { checksum, place: runIndex } = this.code.link.run!;
    const runName = this.code.runNameAt(this.outputIndex, runIndex);
    const changedRun = runName === undefined ? null : await this.#repeatIn(runName);
    const explanation =
      "The course may have changed since the link was made, or the code depends on more than a link holds.";
    if (changedRun === null)
      this.mismatchWarning.value = `The changes that were sent do not fit this run. ${explanation}`;
    else if (checksumOf(changedRun) !== checksum)
      this.mismatchWarning.value = `This run does not go as it did for the sender. ${explanation}`;
  }

  async #repeatIn(player: string): ReturnType<WhatIf["show"]> {
    const { whatIf } = this;
    const run = this.code.link.run!;
    // A static diagram or a table has no player yet.
    await whatIf.activatePlayer(player);
    const matching = await changesToRepeat(run, (changes) =>
      whatIf.ask({ player, changes, event: 0, show: true }, true),
    );
    return whatIf.show(player, matching, run.at);
  }

  /** Applies the change that would have prevented the failure. The cell's metadata holds it, as `distlab.rescue`. */
  async preventFailure(): Promise<void> {
    const { code } = this;
    const metadata = code.document.cell(code.id)?.metadata["distlab"];
    const changes = isObject(metadata) ? metadata["rescue"] : undefined;
    if (!Array.isArray(changes)) return;
    await code.ready();
    await this.whatIf.show(code.runNameAt(this.outputIndex) ?? "", changes as unknown as readonly RunChange[]);
  }
}

/**
 * @param hash the URL fragment
 * @throws Error that says why there is nothing to show
 */
export async function openStage(chapter: string | null, hash: string): Promise<RunPageStage> {
  const address = parseLinkAddress(hash);
  if (address !== null) return new RunPageStage(await openLinkedCode(chapter, address));
  const course = readNotebook(await courseText(galleryId));
  const failure = failuresIn(course.cells).find(({ id }) => id === parseFailurePageName(hash));
  if (failure === undefined) throw new Error(`the gallery has no failure "${parseFailurePageName(hash)}"`);
  return new RunPageStage(linkedCourseCell(galleryId, course, failure.cell));
}
