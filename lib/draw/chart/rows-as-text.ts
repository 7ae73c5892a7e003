/** Lists in words the rows that a Vega scene shows. A row that several layers draw is listed once, and equal rows are counted. */

type Datum = { readonly [field: string]: unknown };

/** A mark of Vega's scene graph, with one item for each row or group. */
export interface SceneMark {
  readonly marktype: string;
  readonly name?: string;
  readonly items: readonly SceneItem[];
}

interface SceneItem {
  /** The marks inside a group. */
  readonly items?: readonly SceneMark[];
  readonly datum?: Datum;
  /** `r: 1; w: 2`, which Vega-Lite writes unless `aria` is off. */
  readonly description?: unknown;
}

export function drawnRows(scene: SceneMark): readonly string[] {
  const rows = new Map<string, readonly string[]>();
  const drawnItems: { readonly layer: string | undefined; readonly key: string }[] = [];
  const visit = ({ marktype, name, items }: SceneMark, facet: Datum): void => {
    const counts = new Map<string, number>();
    for (const { description, datum = {}, items: marks = [] } of items) {
      for (const mark of marks) visit(mark, name?.endsWith("cell") ? { ...facet, ...datum } : facet);
      if (typeof description !== "string") continue;
      const content = JSON.stringify([facet, withoutLayoutFields(datum)]);
      counts.set(content, (counts.get(content) ?? 0) + 1);
      const key = `${counts.get(content)} ${content}`;
      drawnItems.push({ layer: name, key });
      rows.set(key, merged(rows.get(key) ?? facetParts(facet, datum), description.split("; "), marktype === "text"));
    }
  };
  visit(scene, {});
  const countsByText = new Map<string, Map<string | undefined, number>>();
  for (const { layer, key } of drawnItems) {
    const text = rows.get(key)!.join("; ");
    const countsByLayer = countsByText.get(text) ?? new Map<string | undefined, number>();
    countsByText.set(text, countsByLayer.set(layer, (countsByLayer.get(layer) ?? 0) + 1));
  }
  return [...countsByText].map(([text, countsByLayer]) => {
    const count = Math.max(...countsByLayer.values());
    return count === 1 ? text : `${text} (${count} times)`;
  });
}

/** Vega-Lite adds fields to the rows of a layer that is stacked or sorted. */
const withoutLayoutFields = (datum: Datum): readonly unknown[] =>
  Object.entries(datum).filter(([field]) => !/_(?:start|end|sort_index)$/.test(field));

/** A mark's description does not say in which facet it stands. Vega adds `count` to each facet. */
const facetParts = (facet: Datum, datum: Datum): readonly string[] =>
  Object.entries(facet)
    .filter(([field, value]) => field !== "count" && datum[field] === value)
    .map(([field, value]) => `${field}: ${String(value)}`);

const titleOf = (part: string): string => part.slice(0, part.lastIndexOf(": ") + 1) || part;

/** Adds a layer's values to a row. A label's value replaces the one of that title, since it has the visible format. */
function merged(known: readonly string[], parts: readonly string[], isLabel: boolean): readonly string[] {
  const added = parts.filter((part) => !known.includes(part));
  const replacedTitles = isLabel ? added.map(titleOf) : [];
  return [...known.filter((part) => !replacedTitles.includes(titleOf(part))), ...added];
}
