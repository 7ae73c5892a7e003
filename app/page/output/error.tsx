/** An error output: the message, its line, and a collapsed stack trace. */
import type { JSX } from "preact";
import { stripAnsi } from "../../notebook/ansi";
import { compilerMarks, marksOf, type ErrorValue, type Mark } from "../model/errors";
import { Ansi } from "./text";

interface Properties {
  readonly error: ErrorValue;
  readonly executionCount: number | null;
  readonly onGo: (mark: Mark) => void;
}

function LineButton({ mark, onGo: onGoToError }: { mark: Mark; onGo: Properties["onGo"] }): JSX.Element {
  return (
    <button type="button" class="link" onClick={() => onGoToError(mark)}>
      Line {mark.line}
    </button>
  );
}

/** The compiler's errors, each with a button that jumps to its line. */
function CompilerErrors({
  marks,
  onGo: onGoToError,
}: {
  marks: readonly Mark[];
  onGo: Properties["onGo"];
}): JSX.Element {
  return (
    <ul class="error-faults">
      {marks.map((mark, index) => (
        <li key={index}>
          <LineButton mark={mark} onGo={onGoToError} />
          <span class="error-message">{mark.message}</span>
        </li>
      ))}
    </ul>
  );
}

function RuntimeError({ error, executionCount, onGo: onGoToError }: Properties): JSX.Element | null {
  const message = stripAnsi(error.message);
  const [mark] = marksOf(error, executionCount);
  return (
    <div class="error-thrown">
      {message === "" ? null : <pre class="error-message">{message}</pre>}
      {mark === undefined ? null : <LineButton mark={mark} onGo={onGoToError} />}
    </div>
  );
}

const titleByErrorName: Readonly<Record<string, string>> = { "": "Error", TypeScriptError: "Type errors" };

export function ErrorOutput({ error, executionCount, onGo: onGoToError }: Properties): JSX.Element {
  const compilerErrors = compilerMarks(error.message);
  const stackTrace = error.traceback.join("\n").trim();
  const hasStackTrace = stackTrace !== "" && stripAnsi(stackTrace) !== stripAnsi(error.message).trim();
  return (
    <div class="error-output">
      <p class="error-name">{titleByErrorName[error.name] ?? error.name}</p>
      {compilerErrors.length > 0 ? (
        <CompilerErrors marks={compilerErrors} onGo={onGoToError} />
      ) : (
        <RuntimeError error={error} executionCount={executionCount} onGo={onGoToError} />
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
