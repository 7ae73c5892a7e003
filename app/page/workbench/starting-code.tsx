/** The code that a lab's chapter says to begin with, ready to copy into the editor. */
import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import { startingCodeOf } from "../model/lab-specification";
import type { ExerciseSession } from "../state/exercises/exercise-session";
import { Prose } from "../views/common/prose";

export function StartingCode({ session }: { session: ExerciseSession }): JSX.Element | null {
  const { chapter, cellId, exercise } = session;
  const element = useRef<HTMLDetailsElement>(null);
  const [note, setNote] = useState("");
  const code = startingCodeOf(chapter.document.cells, cellId);
  if (code === undefined) return null;
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(code);
      setNote("Copied. Paste it in place of the whole file.");
    } catch {
      getSelection()?.selectAllChildren(element.current!.querySelector("pre")!);
      setNote("The browser did not allow copying. The code is selected: copy it yourself.");
    }
  };
  return (
    <div class="specification starting-code">
      <details open={exercise.file.peek()?.pristine !== false} ref={element}>
        <summary>The code to begin with</summary>
        <div class="outcome-actions">
          <button type="button" class="small" onClick={() => void copy()}>
            Copy
          </button>
          <span class="soft" aria-live="polite">
            {note}
          </span>
        </div>
        <Prose source={`\`\`\`ts\n${code}\`\`\``} cellId={`${cellId}-start`} folder={chapter.folder} />
      </details>
    </div>
  );
}
