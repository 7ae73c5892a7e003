/** A line-by-line diff of two versions of an answer. */
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";

interface Side {
  /** This side's name in the legend: "your text". */
  readonly name: string;
  readonly text: string;
}

export function Difference({ before, after }: { readonly before: Side; readonly after: Side }): JSX.Element {
  const place = useRef<HTMLDivElement>(null);
  const label = `The difference between ${before.name} and ${after.name}`;
  useEffect(() => {
    let close: (() => void) | null = null;
    let gone = false;
    const show = async (): Promise<void> => {
      const { showDifference } = await import("../editor/difference");
      if (gone || place.current === null) return;
      const view = showDifference(place.current, before.text, after.text, label);
      close = () => view.destroy();
    };
    if (before.text !== after.text) void show();
    return () => {
      gone = true;
      close?.();
    };
  }, [before.text, after.text, label]);
  if (before.text === after.text) return <p class="difference-view">There is no difference.</p>;
  return (
    <div class="difference-view">
      <p class="difference-key">
        <span class="only-before">− only in {before.name}</span> <span class="only-after">+ only in {after.name}</span>
      </p>
      <div class="difference-text" ref={place} />
    </div>
  );
}
