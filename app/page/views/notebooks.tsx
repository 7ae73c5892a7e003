/** The home page's list of the reader's own notebooks, and the form that creates one. */
import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import { reasonOf } from "../model/errors";
import { notebooksOf, theCourse } from "../state/course";
import { deleteNotebook, makeNotebook } from "../state/notebooks";
import { addressOf, go } from "../state/route";
import { Icon } from "./icons";

function NewNotebook(): JSX.Element {
  const title = useRef<HTMLInputElement>(null);
  const [trouble, setTrouble] = useState("");
  const make = async (event: Event): Promise<void> => {
    event.preventDefault();
    const wanted = title.current?.value.trim() || "My notebook";
    try {
      go(addressOf(await makeNotebook(wanted)));
    } catch (error) {
      setTrouble(error instanceof Error ? error.message : String(error));
    }
  };
  return (
    <form class="new-notebook">
      <input ref={title} type="text" aria-label="Title of the new notebook" placeholder="Title" maxLength={120} />
      {/* Enter in the field also fires this click. A sandboxed iframe may block form submission. */}
      <button type="submit" onClick={(event) => void make(event)}>
        <Icon name="plus" /> New notebook
      </button>
      {trouble === "" ? null : (
        <p class="bad" role="alert">
          The notebook could not be made: {trouble}
        </p>
      )}
    </form>
  );
}

export function Notebooks(): JSX.Element {
  const notebooks = notebooksOf(theCourse.value);
  const [told, setTold] = useState<{ readonly text: string; readonly undo?: () => Promise<void> } | null>(null);
  const remove = (path: string, title: string): Promise<void> =>
    deleteNotebook(path).then(
      (undo) => setTold({ text: `“${title}” was deleted.`, undo }),
      (error: unknown) => setTold({ text: `“${title}” was not deleted: ${reasonOf(error)}.` }),
    );
  const undo = (): void =>
    void told?.undo?.().then(
      () => setTold(null),
      (error: unknown) => setTold({ ...told, text: `It could not be brought back: ${reasonOf(error)}.` }),
    );
  return (
    <section class="notebooks" aria-labelledby="your-notebooks">
      <h2 id="your-notebooks">Your notebooks</h2>
      {notebooks.length === 0 ? <p class="soft">Try things out in a notebook of your own.</p> : null}
      <ul>
        {notebooks.map(({ id, path, title }) => (
          <li key={id}>
            <a href={addressOf(id)}>{title}</a>
            <button
              type="button"
              class="small"
              aria-label={`Delete ${title}`}
              // The second click of a double click would hit the next notebook, which has moved up.
              onClick={({ detail }) => detail < 2 && void remove(path, title)}
            >
              Delete
            </button>
          </li>
        ))}
      </ul>
      <p role="status">
        {told?.text}{" "}
        {told?.undo === undefined ? null : (
          <button type="button" class="small" onClick={undo}>
            Undo
          </button>
        )}
      </p>
      <NewNotebook />
    </section>
  );
}
