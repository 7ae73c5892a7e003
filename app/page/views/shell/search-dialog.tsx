/** The search dialog: arrow keys select a result, and Enter opens it. */
import summaries from "built:protocol-summaries";
import type { JSX } from "preact";
import { useEffect, useMemo, useRef, useState, useLayoutEffect } from "preact/hooks";
import { loadSearchEntries, chapterNumberOf, type SearchIndexEntry } from "../../client/course";
import { formatSearchNote, search, snippetOf, type SearchOutcome } from "../../model/search";
import { chapterOf, currentCourse } from "../../state/course/course";
import { addressOfEntry } from "../../state/navigation/address";
import { navigateTo } from "../../state/navigation/route";
import style from "./search-dialog.css" with { type: "text" };

const protocolPrefix = "Read the protocol: ";
const protocolEntries = Object.entries(summaries).map(([name, detail]): SearchIndexEntry => ({
  kind: "protocol",
  name: protocolPrefix + name,
  detail,
  chapter: "",
  cell: null,
}));

let cachedEntries: Promise<readonly SearchIndexEntry[]> | null = null;

/** Loads the search entries. Falls back to the chapters' titles if the request fails. */
function loadEntries(): Promise<readonly SearchIndexEntry[]> {
  cachedEntries ??= loadSearchEntries().catch(() => {
    cachedEntries = null;
    const chapters = currentCourse.peek()?.chapters ?? [];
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

/** An excerpt of a paragraph, with the query's `words` highlighted. */
function Snippet({ paragraph, words }: { paragraph: string; words: SearchOutcome["words"] }): JSX.Element {
  return (
    <>
      {snippetOf(paragraph, words).flatMap(({ text, isMatch }, index) => [
        isMatch ? <mark key={index}>{text}</mark> : text,
        " ",
      ])}
    </>
  );
}

function ResultItem({
  entry,
  words,
  id,
  isSelected,
}: {
  entry: SearchIndexEntry;
  /** The query's words, to highlight. */
  words: SearchOutcome["words"];
  /** The element's DOM id. */
  id: string;
  isSelected: boolean;
}): JSX.Element {
  const { kind, name, detail, chapter } = entry;
  const element = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (isSelected) element.current?.scrollIntoView({ block: "nearest" });
  }, [isSelected]);
  const chapterLabel = chapterNumberOf(chapter) || chapterOf(chapter)?.title;
  const locationLabel =
    kind === "chapter" ? chapterNumberOf(chapter) : kind === "question" ? "short answer" : `${kind} · ${chapterLabel}`;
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
  readonly query: string;
  readonly results: readonly SearchIndexEntry[];
  readonly selectedIndex: number;
  readonly onType: (text: string) => void;
  /** Called when an arrow key selects another result. */
  readonly onMove: (newIndex: number) => void;
  /** Opens a result. `entry` is undefined if Enter is pressed while there are no results. */
  readonly onChoose: (entry: SearchIndexEntry | undefined) => void;
}

function SearchInput({ query, results, selectedIndex, onType, onMove, onChoose }: SearchInputProperties): JSX.Element {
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
  results,
  selectedIndex,
  onChoose,
}: Pick<SearchInputProperties, "results" | "selectedIndex" | "onChoose"> & Pick<SearchOutcome, "words">): JSX.Element {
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
          isSelected={index === selectedIndex}
        />
      ))}
    </ul>
  );
}

interface Properties extends Pick<SearchInputProperties, "query" | "onType"> {
  readonly onClose: () => void;
  /** Whether the reader has pressed Enter before this script had loaded. */
  readonly hasEarlyEnter: () => boolean;
}

export function SearchDialog({ hasEarlyEnter, query, onType, onClose }: Properties): JSX.Element {
  const dialog = useRef<HTMLDialogElement>(null);
  const [allEntries, setAllEntries] = useState<readonly SearchIndexEntry[] | null>(null);
  // Whether the reader has pressed Enter before the entries had loaded.
  const [isEnterPending, setEnterPending] = useState(false);
  const [selectedIndex, setSelectedIndex] = useState(0);
  // Opens at once: until then, `typeAhead` takes every Enter.
  useLayoutEffect(() => {
    dialog.current?.showModal();
    setEnterPending(hasEarlyEnter());
    dialog.current?.querySelector("input")?.setSelectionRange(query.length, query.length);
    void loadEntries().then((results) => setAllEntries([...results, ...protocolEntries]));
  }, []);
  const result = useMemo(() => search(allEntries ?? [], query), [allEntries, query]);
  const results = result.entries;
  const choose = (entry: SearchIndexEntry | undefined): void => {
    if (entry === undefined) return setEnterPending(allEntries === null);
    dialog.current?.close();
    if (entry.kind !== "protocol") return navigateTo(addressOfEntry(entry));
    void import("../../lines/protocol-dialog").then(({ openProtocolByName }) =>
      openProtocolByName(entry.name.slice(protocolPrefix.length)),
    );
  };
  useEffect(
    () => (isEnterPending && allEntries !== null ? choose(results[0]) : undefined),
    [allEntries, isEnterPending],
  );
  const changeQuery = (text: string): void => {
    setEnterPending(false);
    onType(text);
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
      <style>{style}</style>
      <div class="search-head">
        <SearchInput
          query={query}
          results={results}
          selectedIndex={selectedIndex}
          onType={changeQuery}
          onMove={setSelectedIndex}
          onChoose={choose}
        />
        <button type="button" class="small" onClick={() => dialog.current?.close()}>
          Close
        </button>
      </div>
      <p class="search-note" role="status">
        {allEntries === null ? "Loading the search…" : formatSearchNote(result)}
      </p>
      <ResultList words={result.words} results={results} selectedIndex={selectedIndex} onChoose={choose} />
    </dialog>
  );
}
