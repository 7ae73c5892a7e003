/** The workbench's left side: the file with its versions, the editor, and below it the step that is marked. */
import type { ReadonlySignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { fingerprintOf } from "../../notebook/needs/fingerprint";
import { isMac } from "../mac";
import { milestoneOf } from "../model/checked-versions";
import type { ExerciseSession } from "../state/exercise-session";
import { FileBar } from "../views/exercise-file";
import { useAnswerEditor } from "../views/use-answer-editor";
import { showStep, workbenchExtensions } from "./editor-extensions";
import type { ShownStep } from "./step";

function Versions({ session: { exercise, grading } }: { session: ExerciseSession }): JSX.Element {
  const { checked = [] } = grading.state.value ?? {};
  const { path = "", content = "", pristine } = exercise.file.value ?? {};
  const labelOf = (text: string): string => {
    const fingerprint = fingerprintOf(text);
    const passed = checked.findLast((one) => one.fingerprint === fingerprint)?.stagesPassed;
    return passed === undefined ? "" : ` · passed ${passed === 0 ? "no stage" : `stage ${passed}`}`;
  };
  const milestone = milestoneOf(checked);
  const matches = (text: string): boolean => fingerprintOf(text) === milestone?.fingerprint;
  const shortcut =
    milestone && !matches(content)
      ? { label: `Changes since stage ${milestone.stagesPassed} passed`, matches }
      : undefined;
  const hasVersions = checked.length > 0 && (pristine === false || milestone !== undefined);
  return (
    <FileBar
      exercise={exercise}
      name={path.split("/").at(-1)!}
      history={hasVersions ? { labelOf, shortcut } : undefined}
    />
  );
}

const modifier = isMac ? "⌘" : "Ctrl";
const keys = `${modifier}-Enter checks · F12 or ${modifier}-click goes to a definition, ${modifier}-U back · Esc leaves the editor`;

export function CodePane({
  session,
  shown,
}: {
  session: ExerciseSession;
  shown: ReadonlySignal<ShownStep | null>;
}): JSX.Element {
  const place = useRef<HTMLDivElement>(null);
  const status = useRef<HTMLDivElement>(null);
  const [value, setValue] = useState("");
  const editor = useAnswerEditor(place, session, {
    onCheck: () => void session.check(),
    onLeave: () => status.current?.focus(),
    extensions: useMemo(() => workbenchExtensions(setValue), []),
  });
  const step = shown.value;
  useLayoutEffect(() => void editor.open(), []);
  useEffect(() => {
    if (editor.current === null) return;
    showStep(editor.current, step);
  }, [step]);
  return (
    <section class="workbench-code" aria-label="Your code">
      <Versions session={session} />
      <div class="workbench-editor" ref={place} />
      <div class="workbench-status" ref={status} tabIndex={0} role="status">
        <p>
          {step === null ? keys : <b>{step.title}</b>}
          {step?.values?.locals?.length ? " · Point at a variable for its value." : ""}
        </p>
        {step === null ? null : <pre>{value || step.details.join("\n")}</pre>}
      </div>
    </section>
  );
}
