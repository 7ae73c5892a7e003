/**
 * The chapters as earlier releases had them, for what readers have sent or noted since: the code that links refer to, and
 * the cells and sections that addresses name. It is loaded only when such a link or address is opened.
 */
import { isObject } from "../../notebook/json";
import { readNotebook, type Notebook } from "../../notebook/notebook";
import { outline } from "../../notebook/outline";
import form3 from "./earlier-chapters-3.json";
import form2 from "./earlier-chapters.json";
import type { EarlierForm } from "./link";

interface EarlierChapter {
  /** What addresses said behind "#", in page order, with spaces between them: "cell-title section-two-generals …". */
  readonly places: string;
  readonly code: readonly { readonly id: string; readonly source: string; readonly distlab?: object }[];
}

/** By the form of the links that refer to them. */
const earlier = {
  2: new Map<string, EarlierChapter>(Object.entries(form2)),
  3: new Map<string, EarlierChapter>(Object.entries(form3)),
};

/** A chapter's code cells as they were; null for a notebook that has no earlier code. */
export function earlierCode(chapter: string, form: EarlierForm): Notebook | null {
  const cells = earlier[form]
    .get(chapter)
    ?.code.map(({ id, source, distlab = {} }) => ({ cell_type: "code", id, source, metadata: { distlab } }));
  return cells === undefined ? null : readNotebook({ nbformat: 4, cells });
}

/**
 * The cell that stands where a cell or section stood: itself, the cell whose metadata says that it `replaces` it, or else
 * the nearest one above it that is still there.
 * @param place as an address names it: "cell-two-bobs", "section-retries"
 * @returns null for a place that the chapter never had
 */
export function cellInPlaceOf(chapter: string, place: string, today: Notebook): string | null {
  const present = new Map<string, string>([
    ...today.cells.flatMap(({ id, metadata: { distlab } }) =>
      (isObject(distlab) ? [distlab["replaces"] ?? []].flat() : []).map((old) => [String(old), id] as const),
    ),
    ...today.cells.map(({ id }) => [`cell-${id}`, id] as const),
    ...outline(today).map(({ slug, cellId }) => [`section-${slug}`, cellId] as const),
  ]);
  const releases = [earlier[3], earlier[2]].map((release) => release.get(chapter)?.places.split(" ") ?? []);
  const places = releases.find((all) => all.includes(place)) ?? [];
  const at = places.indexOf(place);
  if (at < 0) return present.get(place) ?? null;
  const found = places.slice(0, at + 1).findLast((one) => present.has(one));
  return present.get(found ?? "") ?? today.cells[0]?.id ?? null;
}
