/** Above an exercise's editor: its file, whether it is saved, and its other versions. */
import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import * as course from "../client/course";
import { when } from "../model/dates";
import { reasonOf } from "../model/errors";
import type { OpenExercise } from "../state/exercise";
import type { SaveState } from "../state/synced-file";
import { Difference } from "./difference";
import { Icon } from "./icons";
import { useSlowSave } from "./use-slow-save";

function SaveNote({ state }: { state: SaveState }): JSX.Element | null {
  const isSlow = useSlowSave(state.kind === "saving");
  switch (state.kind) {
    case "saving":
    case "unsaved":
    case "saved":
      return (
        <span class="run-note" data-answer={state.kind}>
          {isSlow ? "saving …" : "saved"}
        </span>
      );
    case "failed":
      return <span class="run-note bad">not saved: {state.reason}</span>;
    case "newer":
      return <span class="run-note bad">not saved: choose a version</span>;
    default:
      return null;
  }
}

function Choose({ exercise }: { exercise: OpenExercise }): JSX.Element | null {
  const state = exercise.state.value;
  if (state.kind !== "newer") return null;
  return (
    <div class="other-version" role="group" aria-label="This file has two versions">
      <p>
        This file was also changed in another place. Your text is in the editor. You can open the version that you do
        not choose again, under “Earlier versions”.
      </p>
      <Difference
        before={{ name: "your text", text: exercise.text.value }}
        after={{ name: "the saved file", text: state.theirs.content }}
      />
      <button type="button" class="small" onClick={() => void exercise.resolve("mine")}>
        Keep my text
      </button>
      <button type="button" class="small" onClick={() => void exercise.resolve("theirs")}>
        Use the saved file
      </button>
    </div>
  );
}

/** The workbench's labels and shortcut for a lab's earlier versions. */
interface History {
  /** The suffix for a version's label, after its date. */
  readonly labelOf: (content: string) => string;
  /** A version that gets its own button. */
  readonly shortcut?: { readonly label: string; readonly matches: (content: string) => boolean } | undefined;
}

interface EarlierProperties {
  readonly exercise: OpenExercise;
  readonly texts: readonly (course.KeptText & { readonly label: string })[];
  /** The index of the version that is shown first. */
  readonly first: number;
  readonly onClose: () => void;
}

/** A picker for earlier versions: those replaced by a reset or a conflict and, in a lab, those that were checked. */
function Earlier({ exercise, texts, first, onClose }: EarlierProperties): JSX.Element {
  const [at, setAt] = useState(first);
  const chosen = texts[at];
  return (
    <div class="other-version" role="group" aria-label="Earlier versions">
      <label>
        Earlier version{" "}
        <select value={at} onChange={(event) => setAt(Number(event.currentTarget.value))}>
          {texts.map((text, index) => (
            <option key={text.at} value={index}>
              {text.label}
            </option>
          ))}
        </select>
      </label>
      {chosen === undefined ? null : (
        <>
          <Difference
            before={{ name: "the earlier version", text: chosen.content }}
            after={{ name: "your text", text: exercise.text.value }}
          />
          <button
            type="button"
            class="small"
            onClick={() => void exercise.goBackTo(chosen.content).then((done) => done && onClose())}
          >
            Use this version
          </button>
        </>
      )}
      <button type="button" class="small" onClick={onClose}>
        Close
      </button>
    </div>
  );
}

interface BarProperties {
  readonly exercise: OpenExercise;
  /** Default: the file's path. */
  readonly name?: string;
  readonly history?: History | undefined;
  readonly children?: ComponentChildren;
}

export function FileBar({ exercise, name, history, children }: BarProperties): JSX.Element {
  const [earlier, setEarlier] = useState<Pick<EarlierProperties, "texts" | "first"> | null>(null);
  const { path = "", keptCount = 0, pristine = true } = exercise.file.value ?? {};
  const shortcut = earlier === null ? history?.shortcut : undefined;
  const open = async (matches = (content: string): boolean => content !== exercise.text.peek()): Promise<void> => {
    try {
      const kept = await course.keptTexts(exercise.id);
      const texts = kept.map((one) => ({ ...one, label: when(one.at) + (history?.labelOf(one.content) ?? "") }));
      const found = texts.findIndex(({ content }) => matches(content));
      setEarlier({ texts, first: Math.max(0, found) });
      exercise.trouble.value = null;
    } catch (error) {
      exercise.trouble.value = `The earlier versions cannot be read: ${reasonOf(error)}.`;
    }
  };
  return (
    <>
      <div class="cell-bar exercise-bar">
        <span class="exercise-path" title={path}>
          {name ?? path}
        </span>
        <span class="grow" />
        <SaveNote state={exercise.state.value} />
        {children}
        {shortcut === undefined ? null : (
          <button type="button" class="small" onClick={() => void open(shortcut.matches)}>
            {shortcut.label}
          </button>
        )}
        {(keptCount === 0 && history === undefined) || earlier !== null ? null : (
          <button type="button" class="small" onClick={() => void open()}>
            Earlier versions
          </button>
        )}
        {exercise.beforeReset.value === null ? null : (
          <button type="button" class="small" onClick={() => exercise.takeBack()}>
            <Icon name="undo" /> Undo reset
          </button>
        )}
        <button type="button" class="small" disabled={pristine} onClick={() => void exercise.reset()}>
          Reset
        </button>
      </div>
      {exercise.trouble.value === null ? null : (
        <p class="exercise-trouble bad" role="alert">
          {exercise.trouble.value}
        </p>
      )}
      <Choose exercise={exercise} />
      {earlier === null ? null : <Earlier exercise={exercise} {...earlier} onClose={() => setEarlier(null)} />}
    </>
  );
}
