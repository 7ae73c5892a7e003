/** A line-by-line diff of two versions of some code, such as an answer and the solution. */
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";

interface DiffSide {
  /** This side's name in the legend: "your text". */
  readonly name: string;
  readonly text: string;
}

export function DiffView({ before, after }: { readonly before: DiffSide; readonly after: DiffSide }): JSX.Element {
  const container = useRef<HTMLDivElement>(null);
  const label = `The difference between ${before.name} and ${after.name}`;
  useEffect(() => {
    let destroyView: (() => void) | null = null;
    let isCancelled = false;
    const renderDiff = async (): Promise<void> => {
      const { createDiffView } = await import("../../editor/diff");
      if (isCancelled || container.current === null) return;
      const view = createDiffView(container.current, before.text, after.text, label);
      destroyView = () => view.destroy();
    };
    if (before.text !== after.text) void renderDiff();
    return () => {
      isCancelled = true;
      destroyView?.();
    };
  }, [before.text, after.text, label]);
  if (before.text === after.text) return <p class="difference-view">There is no difference.</p>;
  return (
    <div class="difference-view">
      <p class="difference-key">
        <span class="only-before">− only in {before.name}</span> <span class="only-after">+ only in {after.name}</span>
      </p>
      <div class="difference-text" ref={container} />
    </div>
  );
}
