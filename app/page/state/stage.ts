/** The state of the stage, a view in which one run fills the window: a famous failure, or a run from a shared link. */
import { signal } from "@preact/signals";
import { readModel } from "../../../lib/draw/player/model";
import type { RunChange } from "../../../lib/what-if/intervention";
import { failuresIn, type Failure } from "../../course/failures";
import { playerMime } from "../../notebook/display";
import { announce } from "../announcer";
import { courseText } from "../client/course";
import { checksumOf } from "../model/link";
import { linkIn } from "../model/link-address";
import { readNotebook } from "../../notebook/notebook";
import { failureIn, galleryId } from "../../course/numbered";
import { send } from "./copy-link";
import { courseCell, openLinked, type LinkedCode } from "./linked";
import type { WhatIf } from "./what-if";
import type { Notice } from "./chapter-parts";
import { isObject } from "../../notebook/json";
import { withClipboard } from "./clipboard";

export class Stage {
  /** Code that is not the course's is `held` until the reader wants it to run. */
  readonly state = signal<"held" | "running" | "shown">("held");
  /** A warning that the run differs from the sender's. */
  readonly doubt = signal<string | null>(null);
  readonly notice = signal<Omit<Notice, "id"> | null>(null);
  /** The famous failure being shown. Undefined if the code was changed, since its story would not apply. */
  readonly failure: Failure | undefined;

  constructor(readonly code: LinkedCode) {
    const { chapter, course, linked: link, foreign: changedCells, id } = code;
    const failures = chapter === galleryId && changedCells.length === 0 ? failuresIn(course?.cells ?? []) : [];
    this.failure = failures.find(({ cell }) => cell === id);
    code.onSend = (run) => void withClipboard((copy) => send(this, copy, chapter, course, { ...code.sent, run }));
    if (link.isWhole && changedCells.length === 0) void this.start();
  }

  notify(text: string, action?: Notice["action"], durationMs?: number): void {
    const notice = action === undefined ? { text } : { text, action };
    this.notice.value = notice;
    announce(text);
    if (durationMs !== undefined)
      setTimeout(() => this.notice.peek() === notice && (this.notice.value = null), durationMs);
  }

  /** The index of the cell's output that shows the run. */
  get output(): number {
    const { code } = this;
    return code.linked.run?.output ?? code.outputs.findLastIndex((_, index) => code.playerAt(index) !== undefined);
  }

  /** The moment at which the run's player begins. */
  get begin(): number {
    const output = this.code.outputs[this.output];
    const model = readModel(output !== undefined && "data" in output ? output.data[playerMime] : null);
    return typeof model === "string" ? 0 : (model.steps[model.first]?.at ?? 0);
  }

  get whatIf(): WhatIf {
    return this.code.whatIf(this.output);
  }

  async start(): Promise<void> {
    const { code } = this;
    const { run } = code.linked;
    // A failure's saved run can be played while the kernel is still loading.
    this.state.value = run === undefined && this.failure !== undefined ? "shown" : "running";
    await code.run();
    if (run !== undefined && code.fault.peek() === null) await this.#showSharedRun();
    this.state.value = "shown";
  }

  async #showSharedRun(): Promise<void> {
    const { changes, at, checksum, place: runIndex } = this.code.linked.run!;
    const runName = this.code.playerAt(this.output, runIndex);
    // A static diagram or a table has no player yet.
    if (runName !== undefined) await this.whatIf.wake(runName);
    const changedRun = runName === undefined ? null : await this.whatIf.show(runName, changes, at);
    const explanation =
      "The course may have changed since the link was made, or the code depends on more than a link holds.";
    if (changedRun === null) this.doubt.value = `The changes that were sent do not fit this run. ${explanation}`;
    else if (checksumOf(changedRun) !== checksum)
      this.doubt.value = `This run does not go as it did for the sender. ${explanation}`;
  }

  /** Applies the change that would have prevented the failure. The cell's metadata holds it, as `distlab.rescue`. */
  async rescue(): Promise<void> {
    const { code } = this;
    const metadata = code.document.cell(code.id)?.metadata["distlab"];
    const changes = isObject(metadata) ? metadata["rescue"] : undefined;
    if (!Array.isArray(changes)) return;
    await code.ready();
    await this.whatIf.show(code.playerAt(this.output) ?? "", changes as unknown as readonly RunChange[]);
  }
}

/**
 * @param hash the URL fragment
 * @throws Error that says why there is nothing to show
 */
export async function openStage(chapter: string | null, hash: string): Promise<Stage> {
  const address = linkIn(hash);
  if (address !== null) return new Stage(await openLinked(chapter, address));
  const course = readNotebook(await courseText(galleryId));
  const failure = failuresIn(course.cells).find(({ id }) => id === failureIn(hash));
  if (failure === undefined) throw new Error(`the gallery has no failure "${failureIn(hash)}"`);
  return new Stage(courseCell(galleryId, course, failure.cell));
}
