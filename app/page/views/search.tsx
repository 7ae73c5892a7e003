/** The search dialog: arrow keys select a result, and Enter opens it. */
import summaries from "built:protocol-summaries";
import type { JSX } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { isShortAnswer } from "../../course/numbered";
import { findables, numberOf, type Findable } from "../client/course";
import { noteOf, search, snippetOf, type Found } from "../model/search";
import { chapterOf, theCourse } from "../state/course";
import { addressOfEntry } from "../state/address";
import { go } from "../state/route";

const toRead = "Read the protocol: ";
const protocols = Object.entries(summaries).map(([name, detail]): Findable => ({
  kind: "protocol",
  name: toRead + name,
  detail,
  chapter: "",
  cell: null,
}));

let loaded: Promise<readonly Findable[]> | null = null;

/** Loads the search entries. Falls back to the chapters' titles if the request fails. */
function entries(): Promise<readonly Findable[]> {
  loaded ??= findables().catch(() => {
    loaded = null;
    const chapters = theCourse.peek()?.map.chapters ?? [];
    return chapters.map(({ id, title, question }) => ({
      kind: "chapter" as const,
      name: title,
      detail: question ?? "",
      chapter: id,
      cell: null,
    }));
  });
  return loaded;
}

function Snippet({ paragraph, words }: { paragraph: string; words: Found["words"] }): JSX.Element {
  return (
    <>
      {snippetOf(paragraph, words).flatMap(({ text, isFound }, at) => [
        isFound ? <mark key={at}>{text}</mark> : text,
        " ",
      ])}
    </>
  );
}

function Entry({
  entry,
  words,
  id,
  chosen,
}: {
  entry: Findable;
  words: Found["words"];
  id: string;
  chosen: boolean;
}): JSX.Element {
  const { kind, name, detail, chapter } = entry;
  const element = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (chosen) element.current?.scrollIntoView({ block: "nearest" });
  }, [chosen]);
  const within = isShortAnswer(chapter) ? "short answer" : numberOf(chapter) || chapterOf(chapter)?.title;
  const place = kind === "chapter" ? numberOf(chapter) : kind === "question" ? within : `${kind} · ${within}`;
  return (
    <li ref={element} id={id} role="option" aria-selected={chosen} data-kind={kind}>
      <span class="found-name">{name}</span>
      <span class="found-place">{kind === "protocol" ? "code" : place}</span>
      {detail === "" ? null : (
        <span class="found-detail">
          {kind === "text" ? <Snippet paragraph={detail} words={words} /> : detail.replaceAll("`", "")}
        </span>
      )}
    </li>
  );
}

interface BoxProperties {
  readonly typed: string;
  readonly found: readonly Findable[];
  readonly at: number;
  readonly onType: (text: string) => void;
  readonly onMove: (to: number) => void;
  readonly onChoose: (entry: Findable | undefined) => void;
}

function Box({ typed, found, at, onType, onMove, onChoose }: BoxProperties): JSX.Element {
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step !== undefined) onMove((at + step + found.length) % Math.max(1, found.length));
    else if (event.key === "Enter") onChoose(found[at]);
    else return;
    event.preventDefault();
  };
  return (
    <input
      type="text"
      inputmode="search"
      enterkeyhint="go"
      role="combobox"
      aria-label="Search the course for a word or a question"
      aria-expanded={found.length > 0}
      aria-controls="search-found"
      aria-activedescendant={found.length > 0 ? `found-${at}` : undefined}
      placeholder="A word, a name or a question"
      autocomplete="off"
      spellcheck={false}
      value={typed}
      onInput={(event) => onType(event.currentTarget.value)}
      onKeyDown={onKeyDown}
    />
  );
}

function List({
  words,
  found,
  at,
  onChoose,
}: Pick<BoxProperties, "found" | "at" | "onChoose"> & Pick<Found, "words">): JSX.Element {
  return (
    <ul
      id="search-found"
      role="listbox"
      aria-label="Found"
      onClick={(event) => {
        const item = event.target instanceof Element ? event.target.closest("li") : null;
        if (item !== null) onChoose(found[[...event.currentTarget.children].indexOf(item)]);
      }}
    >
      {found.map((entry, index) => (
        <Entry
          key={`${entry.kind} ${entry.chapter} ${entry.cell} ${entry.name}`}
          entry={entry}
          words={words}
          id={`found-${index}`}
          chosen={index === at}
        />
      ))}
    </ul>
  );
}

export function Search({ onClose }: { onClose: () => void }): JSX.Element {
  const dialog = useRef<HTMLDialogElement>(null);
  const [all, setAll] = useState<readonly Findable[] | null>(null);
  const [typed, setTyped] = useState("");
  const [at, setAt] = useState(0);
  useEffect(() => {
    dialog.current?.showModal();
    void entries().then((found) => setAll([...found, ...protocols]));
  }, []);
  const result = useMemo(() => search(all ?? [], typed), [all, typed]);
  const found = result.entries;
  const choose = (entry: Findable | undefined): void => {
    if (entry === undefined) return;
    dialog.current?.close();
    if (entry.kind !== "protocol") return go(addressOfEntry(entry));
    void import("../lines/reader").then(({ readNamed }) => readNamed(entry.name.slice(toRead.length)));
  };
  const type = (text: string): void => {
    setTyped(text);
    setAt(0);
  };
  return (
    <dialog
      ref={dialog}
      class="search"
      aria-label="Search the course"
      onClose={onClose}
      onClick={(event) => {
        if (event.target === dialog.current) dialog.current?.close();
      }}
    >
      <div class="search-head">
        <Box typed={typed} found={found} at={at} onType={type} onMove={setAt} onChoose={choose} />
        <button type="button" class="small" onClick={() => dialog.current?.close()}>
          Close
        </button>
      </div>
      <p class="search-note" role="status">
        {all === null ? "" : noteOf(result)}
      </p>
      <List words={result.words} found={found} at={at} onChoose={choose} />
    </dialog>
  );
}
