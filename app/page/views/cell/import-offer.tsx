/** The button below an error that imports the unknown names which the library has, and runs the cell again. */
import { useComputed } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { importEditOf, libraryNames, unknownNamesIn } from "../../editor/library-names";
import { setSource } from "../../model/operations";
import type { OpenChapter } from "../../state/chapter/chapter";

interface Properties {
  readonly chapter: OpenChapter;
  /** The cell's id. */
  readonly id: string;
  /** The compiler's messages. */
  readonly messages: string;
}

export function ImportOffer({ chapter, id, messages }: Properties): JSX.Element | null {
  const { document, kernel } = chapter;
  const [exported, setExported] = useState<readonly string[]>([]);
  const isIdle = useComputed(() => kernel.state.value.kind === "idle").value;
  useEffect(() => {
    if (isIdle && exported.length === 0) void libraryNames(kernel, "").then(setExported);
  }, [isIdle]);
  const source = document.cell(id)?.source ?? "";
  const imported = new Set(source.match(/^import \{[^}]*/gm)?.flatMap((statement) => statement.split(/[^\w$]+/)));
  const names = unknownNamesIn(messages).filter((name) => exported.includes(name) && !imported.has(name));
  if (names.length === 0) return null;
  const importAndRun = (): void => {
    const { from, insert } = importEditOf(source, names);
    document.change((notebook) => setSource(notebook, id, `${source.slice(0, from)}${insert}${source.slice(from)}`));
    document.select(id, { scroll: false });
    chapter.run(id);
  };
  return (
    <button type="button" class="small import-offer" onClick={importAndRun}>
      Import {names.join(", ")} from "distlab"
    </button>
  );
}
