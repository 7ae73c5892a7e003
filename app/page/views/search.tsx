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

const protocolPrefix = "Read the protocol: ";
const protocolEntries = Object.entries(summaries).map(([name, detail]): Findable => ({
  kind: "protocol",
  name: protocolPrefix + name,
  detail,
  chapter: "",
  cell: null,
}));

let cachedEntries: Promise<readonly Findable[]> | null = null;

/** Loads the search entries. Falls back to the chapters' titles if the request fails. */
function loadEntries(): Promise<readonly Findable[]> {
  cachedEntries ??= findables().catch(() => {
    cachedEntries = null;
    const chapters = theCourse.peek()?.map.chapters ?? [];
    return chapters.map(({ id, title, question }) => ({
      kind: "chapter" as const,
      name: title,
      detail: question ?? "",
      chapter: id,
      cell: null,
    }));
  });
  return cachedEntries;
}

function Snippet({ paragraph, words }: { paragraph: string; words: Found["words"] }): JSX.Element {
  return (
    <>
      {snippetOf(paragraph, words).flatMap(({ text, isFound }, index) => [
        isFound ? <mark key={index}>{text}</mark> : text,
        " ",
      ])}
    </>
  );
}

function ResultItem({
  entry,
  words,
  id,
  chosen: isSelected,
}: {
  entry: Findable;
  words: Found["words"];
  id: string;
  chosen: boolean;
}): JSX.Element {
  const { kind, name, detail, chapter } = entry;
  const element = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (isSelected) element.current?.scrollIntoView({ block: "nearest" });
  }, [isSelected]);
  const chapterLabel = isShortAnswer(chapter) ? "short answer" : numberOf(chapter) || chapterOf(chapter)?.title;
  const locationLabel =
    kind === "chapter" ? numberOf(chapter) : kind === "question" ? chapterLabel : `${kind} · ${chapterLabel}`;
  return (
    <li ref={element} id={id} role="option" aria-selected={isSelected} data-kind={kind}>
      <span class="found-name">{name}</span>
      <span class="found-place">{kind === "protocol" ? "code" : locationLabel}</span>
      {detail === "" ? null : (
        <span class="found-detail">
          {kind === "text" ? <Snippet paragraph={detail} words={words} /> : detail.replaceAll("`", "")}
        </span>
      )}
    </li>
  );
}

interface SearchInputProperties {
  readonly typed: string;
  readonly found: readonly Findable[];
  readonly at: number;
  readonly onType: (text: string) => void;
  readonly onMove: (newIndex: number) => void;
  readonly onChoose: (entry: Findable | undefined) => void;
}

function SearchInput({
  typed: query,
  found: results,
  at: selectedIndex,
  onType,
  onMove,
  onChoose,
}: SearchInputProperties): JSX.Element {
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step !== undefined) onMove((selectedIndex + step + results.length) % Math.max(1, results.length));
    else if (event.key === "Enter") onChoose(results[selectedIndex]);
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
      aria-expanded={results.length > 0}
      aria-controls="search-found"
      aria-activedescendant={results.length > 0 ? `found-${selectedIndex}` : undefined}
      placeholder="A word, a name or a question"
      autocomplete="off"
      spellcheck={false}
      value={query}
      onInput={(event) => onType(event.currentTarget.value)}
      onKeyDown={onKeyDown}
    />
  );
}

function ResultList({
  words,
  found: results,
  at: selectedIndex,
  onChoose,
}: Pick<SearchInputProperties, "found" | "at" | "onChoose"> & Pick<Found, "words">): JSX.Element {
  return (
    <ul
      id="search-found"
      role="listbox"
      aria-label="Found"
      onClick={(event) => {
        const item = event.target instanceof Element ? event.target.closest("li") : null;
        if (item !== null) onChoose(results[[...event.currentTarget.children].indexOf(item)]);
      }}
    >
      {results.map((entry, index) => (
        <ResultItem
          key={`${entry.kind} ${entry.chapter} ${entry.cell} ${entry.name}`}
          entry={entry}
          words={words}
          id={`found-${index}`}
          chosen={index === selectedIndex}
        />
      ))}
    </ul>
  );
}

export function Search({ onClose }: { onClose: () => void }): JSX.Element {
  const dialog = useRef<HTMLDialogElement>(null);
  const [allEntries, setAllEntries] = useState<readonly Findable[] | null>(null);
  const [query, setQuery] = useState("");
  const [selectedIndex, setSelectedIndex] = useState(0);
  useEffect(() => {
    dialog.current?.showModal();
    void loadEntries().then((results) => setAllEntries([...results, ...protocolEntries]));
  }, []);
  const result = useMemo(() => search(allEntries ?? [], query), [allEntries, query]);
  const results = result.entries;
  const choose = (entry: Findable | undefined): void => {
    if (entry === undefined) return;
    dialog.current?.close();
    if (entry.kind !== "protocol") return go(addressOfEntry(entry));
    void import("../lines/reader").then(({ readNamed }) => readNamed(entry.name.slice(protocolPrefix.length)));
  };
  const changeQuery = (text: string): void => {
    setQuery(text);
    setSelectedIndex(0);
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
        <SearchInput
          typed={query}
          found={results}
          at={selectedIndex}
          onType={changeQuery}
          onMove={setSelectedIndex}
          onChoose={choose}
        />
        <button type="button" class="small" onClick={() => dialog.current?.close()}>
          Close
        </button>
      </div>
      <p class="search-note" role="status">
        {allEntries === null ? "" : noteOf(result)}
      </p>
      <ResultList words={result.words} found={results} at={selectedIndex} onChoose={choose} />
    </dialog>
  );
}
