/**
 * Applies the diagram options `values` and `hide` to a run's drawable items (its `SpaceTimeStory`): adds the nodes' values
 * beside their lifelines, and removes distracting messages, timers and fields.
 */
import { ownField, sameData } from "../../base/data/data";
import type { Data, NodeId } from "../../base/protocol";
import type { Traced } from "../../base/trace/replay";
import { formatCompactData, list, formatKindAndFields, splitCamelCase } from "../words";
import { changes } from "./changes";
import type { Mark, SpaceTimeStory } from "./items";

type Fields = { readonly [field: string]: Data };

const isRecord = (value: Data | undefined): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** Replaces the name of each timer that fires by its label. */
export const withTimerLabels = (story: SpaceTimeStory, label: (timer: string) => string): SpaceTimeStory => ({
  ...story,
  marks: story.marks.map((mark) => (mark.kind === "timer" ? { ...mark, text: label(mark.text) } : mark)),
});

/** Removes the messages, timers and message fields whose names are in `hide`. */
export function withoutHidden(story: SpaceTimeStory, hide: readonly string[]): SpaceTimeStory {
  const stripFields = (message: Data): Data => {
    if (!isRecord(message)) return message;
    const fields = Object.entries(message).filter(([name]) => name === "kind" || !hide.includes(name));
    // If a message's only field is an object, inline that object's fields: `save count 4`.
    const [firstField, ...otherFields] = fields.filter(([name]) => name !== "kind");
    if (!firstField || otherFields.length > 0 || !isRecord(firstField[1]) || "kind" in firstField[1])
      return Object.fromEntries(fields);
    return stripFields({ ...Object.fromEntries(fields.filter(([name]) => name === "kind")), ...firstField[1] });
  };
  return {
    ...story,
    messages: story.messages
      .filter(({ kind }) => !hide.includes(kind))
      .map((item) => ({ ...item, message: stripFields(item.message) })),
    marks: story.marks.filter(({ kind, text }) => kind !== "timer" || !hide.includes(text.replace(/ \d+$/, ""))),
  };
}

/** Labels a message with all its values. A call's result is shortened: `ok 130`, or for a string just `refused`. */
export function valuesLabel(message: Data): string {
  const hasStringResult = isRecord(message) && typeof message["result"] === "string" && message["result"] !== "";
  return formatKindAndFields(message).replace(/^ok result /, hasStringResult ? "" : "ok ");
}

/**
 * Adds a mark wherever a node's displayed values change, and one at the time `from` with its values then.
 * @param names `count`, or `db.count` for one node; true for all fields
 * @throws RangeError if no node ever has a field of such a name
 */
export function withValues(
  story: SpaceTimeStory,
  run: Traced,
  names: true | readonly string[],
  from: number,
): SpaceTimeStory {
  const unmatchedNames = new Set(names === true ? [] : names);
  const isSelected = (node: NodeId, field: string): boolean => {
    const matchingNames = [field, `${node}.${field}`].filter((name) => names === true || names.includes(name));
    for (const name of matchingNames) unmatchedNames.delete(name);
    // "waits for" is not the user's field: `sequential` adds it to list a node's pending calls.
    return names === true ? field !== "waits for" : matchingNames.length > 0;
  };
  const seenFields = new Set<string>();
  const fieldsByNode = new Map<NodeId, Fields>();
  const initialMarks = new Map<NodeId, Mark>();
  const laterMarks: Mark[] = [];
  for (const { event, node, view } of changes(run)) {
    const { at } = run.trace.events[event]!;
    const previousFields = fieldsByNode.get(node) ?? {};
    for (const field of Object.keys(view?.fields ?? {})) seenFields.add(field);
    const fields = Object.entries(view?.fields ?? {}).filter(([field]) => isSelected(node, field));
    fieldsByNode.set(node, Object.fromEntries(fields));
    const hasChanged = ([field, value]: [string, Data]): boolean =>
      ownField(previousFields, field) === undefined || !sameData(previousFields[field], value);
    const fieldsToShow = at <= from ? fields : fields.filter(hasChanged);
    const text = fieldsToShow
      .map(([field, value]) => `${splitCamelCase(field)} = ${formatCompactData(value, 40) || "–"}`)
      .join(", ");
    const mark: Mark = { kind: "value", at: Math.max(at, from), event, node, text };
    if (at <= from) initialMarks.set(node, mark);
    else laterMarks.push(mark);
  }
  if (unmatchedNames.size > 0)
    throw new RangeError(
      `values has ${list([...unmatchedNames])}; the nodes show ${list([...seenFields]) || "no fields"}`,
    );
  return {
    ...story,
    marks: [...story.marks, ...[...initialMarks.values(), ...laterMarks].filter(({ text }) => text !== "")],
  };
}
