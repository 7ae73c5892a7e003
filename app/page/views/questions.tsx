/** The page of all questions that the course answers: each leads to its answer. */
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { findables, type Findable } from "../client/course";
import { reasonOf } from "../model/errors";
import { countOf, matching, questionsBySubject, type Subject } from "../model/questions";
import { addressOfEntry } from "../state/address";
import { NotLoaded } from "./banners";
import { PlainPage } from "./plain-page";

type Loaded = ReturnType<typeof questionsBySubject> | { readonly failed: string } | null;

const Link = ({ entry }: { entry: Findable }): JSX.Element => <a href={addressOfEntry(entry)}>{entry.question}</a>;

/** Subjects are folded, so that they serve as the table of contents, until the reader filters them. */
function Subjects({
  heading,
  subjects,
  isOpen,
}: {
  heading: string;
  subjects: readonly Subject[];
  isOpen: boolean;
}): JSX.Element | null {
  if (subjects.length === 0) return null;
  return (
    <section>
      <h2>{heading}</h2>
      {subjects.map(({ title, notebooks }) => (
        <details key={title} open={isOpen}>
          <summary>
            {title} <small>{countOf([{ title, notebooks }])}</small>
          </summary>
          <ul>
            {notebooks.map(({ main, others }) => (
              <li key={main.chapter}>
                <Link entry={main} />
                <ul>
                  {others.map((entry) => (
                    <li key={entry.question}>
                      <Link entry={entry} />
                    </li>
                  ))}
                </ul>
              </li>
            ))}
          </ul>
        </details>
      ))}
    </section>
  );
}

function Filtered({ all }: { all: ReturnType<typeof questionsBySubject> }): JSX.Element {
  const [query, setQuery] = useState(() => String(history.state?.query ?? ""));
  // Back from an answer leads to the same list.
  const remember = (): void => history.replaceState({ ...history.state, query }, "");
  const [short, chapters] = [matching(all.shortAnswers, query), matching(all.chapters, query)];
  const [count, isFiltered] = [countOf([...short, ...chapters]), query.trim() !== ""];
  return (
    <>
      <input
        type="search"
        aria-label="Filter the questions"
        placeholder="Filter: retry, lock, Kafka …"
        value={query}
        onBlur={remember}
        onInput={({ currentTarget }) => setQuery(currentTarget.value)}
      />
      <p class="soft" role="status">
        {count === 0 ? "No question has all of these words." : `${count} ${count === 1 ? "question" : "questions"}`}
      </p>
      <Subjects heading="Short answers" subjects={short} isOpen={isFiltered} />
      <Subjects heading="Answered in the chapters" subjects={chapters} isOpen={isFiltered} />
    </>
  );
}

export function Questions({ onMenu }: { onMenu: () => void }): JSX.Element {
  const [loaded, setLoaded] = useState<Loaded>(null);
  const load = (): void =>
    void findables().then(
      (entries) => setLoaded(questionsBySubject(entries)),
      (error: unknown) => setLoaded({ failed: reasonOf(error) }),
    );
  useEffect(load, []);
  return (
    <PlainPage name="questions" title="Questions and answers" isBusy={loaded === null} onMenu={onMenu}>
      <p class="soft">A short answer takes five minutes, and shows its reason in a run that you can change.</p>
      {loaded === null ? null : "failed" in loaded ? (
        <NotLoaded what="The questions" reason={loaded.failed} load={load} />
      ) : (
        <Filtered all={loaded} />
      )}
    </PlainPage>
  );
}
