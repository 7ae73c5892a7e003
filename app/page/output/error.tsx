/** A cell's error or warnings: the messages, their lines, and an error's collapsed stack trace. */
import type { JSX } from "preact";
import { stripAnsi } from "../../notebook/ansi";
import { compilerMarks, errorMarksOf, splitWarnings, type ErrorValue, type ErrorMark } from "../model/error-lines";
import { Ansi, TextOutput } from "./text";

interface Properties {
  readonly error: ErrorValue;
  /** The cell's run number, by which its own lines are recognised in the stack trace. */
  readonly executionCount: number | null;
  readonly onGoToError: (mark: ErrorMark) => void;
}

function LineButton({ mark, onGoToError }: { mark: ErrorMark; onGoToError: Properties["onGoToError"] }): JSX.Element {
  return (
    <button type="button" class="link" onClick={() => onGoToError(mark)}>
      Line {mark.line}
    </button>
  );
}

/** The compiler's errors, each with a button that jumps to its line. */
function CompilerErrors({
  marks,
  onGoToError,
}: {
  marks: readonly ErrorMark[];
  onGoToError: Properties["onGoToError"];
}): JSX.Element {
  return (
    <ul class="error-faults">
      {marks.map((mark, index) => (
        <li key={index}>
          <LineButton mark={mark} onGoToError={onGoToError} />
          <span class="error-message">{mark.message}</span>
        </li>
      ))}
    </ul>
  );
}

function RuntimeError({ error, executionCount, onGoToError }: Properties): JSX.Element | null {
  const message = stripAnsi(error.message);
  const [mark] = errorMarksOf(error, executionCount);
  return (
    <div class="error-thrown">
      {message === "" ? null : <pre class="error-message">{message}</pre>}
      {mark === undefined ? null : <LineButton mark={mark} onGoToError={onGoToError} />}
    </div>
  );
}

const titleByErrorName: Readonly<Record<string, string>> = { "": "Error", TypeScriptError: "Type errors" };

export function ErrorOutput({ error, executionCount, onGoToError }: Properties): JSX.Element {
  const compilerErrors = compilerMarks(error.message);
  const stackTrace = error.traceback.join("\n").trim();
  const message = stripAnsi(error.message).trim();
  // The trace of an interrupt, for example, only repeats the name and the message.
  const hasStackTrace = !["", message, `${error.name}: ${message}`].includes(stripAnsi(stackTrace));
  return (
    <div class="error-output">
      <p class="error-name">{titleByErrorName[error.name] ?? error.name}</p>
      {compilerErrors.length > 0 ? (
        <CompilerErrors marks={compilerErrors} onGoToError={onGoToError} />
      ) : (
        <RuntimeError error={error} executionCount={executionCount} onGoToError={onGoToError} />
      )}
      {hasStackTrace ? (
        <details class="error-trace">
          <summary>Show stack trace</summary>
          <pre tabIndex={0}>
            <Ansi text={stackTrace} />
          </pre>
        </details>
      ) : null}
    </div>
  );
}

/** What a cell has printed to stderr. The kernel's warnings come first, each with a button that jumps to its line. */
export function StderrOutput({
  text,
  onGoToError,
}: {
  text: string;
  onGoToError: Properties["onGoToError"];
}): JSX.Element {
  const { marks, rest } = splitWarnings(text);
  return (
    <>
      {marks.length === 0 ? null : (
        <div class="warning-output">
          <p class="error-name">{marks.length === 1 ? "Warning" : "Warnings"}</p>
          <CompilerErrors marks={marks} onGoToError={onGoToError} />
        </div>
      )}
      {rest === "" ? null : <TextOutput text={rest} tone="warning" />}
    </>
  );
}
