/** Renders one cell, as prerendered HTML or as a live component. */
import type { JSX } from "preact";
import { useMemo, useRef, useState } from "preact/hooks";
import { MadeAtOnce } from "../output/use-near";
import { isPrerendering } from "../state/address";
import type { OpenChapter } from "../state/chapter";
import { CodeCell } from "./code-cell";
import { useFocusRequest } from "./code-editor";
import { stillCells, StillCell } from "./still-cell";
import { TextCell } from "./text-cell";

interface Properties {
  readonly chapter: OpenChapter;
  readonly id: string;
  readonly position: number;
}

/**
 * Each cell watches its own part of the notebook, so that typing in one renders that one alone; the list of them is
 * rendered again only when its shape changes.
 */
export function OneCell({ chapter, id, position }: Properties): JSX.Element | null {
  const cell = useMemo(() => chapter.document.watch(id), [chapter, id]).value;
  const first = useRef(cell);
  const isWanted = useFocusRequest(chapter, id) !== null;
  const [, setAwake] = useState(false);
  const came = useRef(isPrerendering || stillCells.has(id));
  if (cell === undefined) return null;
  if (isWanted || cell !== first.current) stillCells.delete(id);
  if (stillCells.has(id)) return <StillCell id={id} onWake={() => setAwake(true)} />;
  return (
    <MadeAtOnce.Provider value={came.current}>
      {cell.kind === "code" ? (
        <CodeCell chapter={chapter} cell={cell} position={position} />
      ) : (
        <TextCell chapter={chapter} cell={cell} position={position} />
      )}
    </MadeAtOnce.Provider>
  );
}
