/** The code panel beside a player. It fetches a run's executed lines from the kernel once, and shows them per step. */
import files from "built:protocol-files";
import type { ReadonlySignal } from "@preact/signals";
import type { JSX } from "preact";
import { useCallback, useLayoutEffect, useState } from "preact/hooks";
import type { RunLines, StepLines } from "../../../lib/lines/model";
import type { WhatIfAnswer } from "../../../lib/what-if/messages";
import type { PagePlayer } from "../player/page-player";
import type { WhatIf } from "../state/what-if";
import { LinesPanel } from "./panel";
import { readProtocol } from "./reader";

/** The lines, or a sentence that says why there are none. */
function linesIn(answer: WhatIfAnswer): RunLines | string {
  if (answer.kind === "refused") return answer.reason;
  if (answer.kind !== "lines") return "This run is not in memory. Run the cell, and show the code again.";
  const known = answer.files.map((file) => (typeof file === "string" ? files[file] : file));
  return known.every((file) => file !== undefined)
    ? { ...answer, files: known }
    : "This run comes from another version of the course. Reload the page, then choose “Restart and run all”.";
}

/** The kernel's reply, and the run that it is for. */
interface Asked {
  readonly run: unknown;
  readonly lines: RunLines | string;
}

/**
 * Fetches a run's executed lines. Returns null while loading.
 * @param run a key that changes when the player shows another run
 */
function useLines(whatIf: WhatIf | undefined, run: unknown, event: number): RunLines | string | null {
  const [asked, setAsked] = useState<Asked | null>(null);
  const lines = asked !== null && asked.run === run ? asked.lines : null;
  const part = typeof lines === "string" ? undefined : lines?.part;
  const isMissing = lines === null || (part !== undefined && (event < part[0] || event > part[1]));
  useLayoutEffect(() => {
    if (!isMissing || !whatIf) return;
    let isWanted = true;
    void whatIf.lines(event).then((answer) => isWanted && setAsked({ run, lines: linesIn(answer) }));
    return () => void (isWanted = false);
  }, [run, isMissing, asked]);
  return isMissing ? null : lines;
}

export interface BesideProperties {
  readonly player: PagePlayer;
  /** The event that the player shows. */
  readonly shown: ReadonlySignal<number>;
  /** The lines come from `given`, or else are fetched through `whatIf`. */
  readonly whatIf: WhatIf | undefined;
  readonly given: RunLines | undefined;
  readonly isSimulated: boolean;
}

export function CodeBeside({ player, shown, whatIf, given, isSimulated }: BesideProperties): JSX.Element {
  const event = shown.value;
  const future = whatIf?.side.value === "after" ? whatIf.future.value : null;
  const asked = useLines(given ? undefined : whatIf, future ?? player, event);
  const lines = given ?? asked;
  const onMark = useCallback((steps: readonly StepLines[]) => player.markEvents(steps), [player]);
  const [wanted, setWanted] = useState(-1);
  if (lines === null || typeof lines === "string") {
    return (
      <div role="group" class="code-panel" aria-label="The code of this step" aria-busy={lines === null}>
        <p class="code-silence" role="status">
          {lines ?? "Replaying the run to find out which lines ran …"}
        </p>
      </div>
    );
  }
  const without = (guard: string): void => {
    const isGone = future?.changes.some((change) => change.kind === "without" && change.guard === guard);
    if (isGone) whatIf!.refuse(`The guard “${guard}” is already switched off in this run.`);
    else void whatIf!.change({ kind: "without", guard }, whatIf!.momentAt());
  };
  // All nodes start in one step of the player.
  const { last } = player.here();
  const together = lines.steps.filter((step) => event <= step.event && step.event <= last);
  const step = together.find((one) => one.event === wanted) ?? together.find((one) => one.event === event);
  const go = (to: number): void => {
    setWanted(to);
    player.goToEvent(to);
  };
  return (
    <LinesPanel
      lines={lines}
      step={step}
      event={step?.event ?? event}
      together={together}
      onGo={go}
      onMark={onMark}
      onGuard={whatIf && !given && isSimulated ? without : undefined}
      onRead={(file, onLine) => readProtocol({ first: file ?? lines.files[0], lines, onLine })}
    />
  );
}
