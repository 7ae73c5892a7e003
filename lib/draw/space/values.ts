/** The diagram options `values` and `hide`: adds node values beside the lifelines, and removes distracting fields. */
import { ownField, sameData } from "../../model/data";
import type { Data, NodeId } from "../../protocol";
import type { Traced } from "../../trace/replay";
import { data, list, phrase, spaced } from "../words";
import { changes } from "./changes";
import type { Mark, Story } from "./story";

type Fields = { readonly [field: string]: Data };

const isRecord = (value: Data | undefined): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** Leaves out the messages and timers that have one of these names, and the fields of messages that do. */
export function withoutHidden(story: Story, hide: readonly string[]): Story {
  const shown = (message: Data): Data => {
    if (!isRecord(message)) return message;
    const fields = Object.entries(message).filter(([name]) => name === "kind" || !hide.includes(name));
    // An object that is all that a message carries needs no name: `save count 4`.
    const [only, ...others] = fields.filter(([name]) => name !== "kind");
    if (!only || others.length > 0 || !isRecord(only[1]) || "kind" in only[1]) return Object.fromEntries(fields);
    return shown({ ...Object.fromEntries(fields.filter(([name]) => name === "kind")), ...only[1] });
  };
  return {
    ...story,
    messages: story.messages
      .filter(({ kind }) => !hide.includes(kind))
      .map((one) => ({ ...one, message: shown(one.message) })),
    marks: story.marks.filter(({ kind, text }) => kind !== "timer" || !hide.includes(text.replace(/ \d+$/, ""))),
  };
}

/** A message with all its values. The result of a call needs no name: `ok 130`; a word stands alone: `refused`. */
export function valuesLabel(message: Data): string {
  const isWord = isRecord(message) && typeof message["result"] === "string" && message["result"] !== "";
  return phrase(message).replace(/^ok result /, isWord ? "" : "ok ");
}

/**
 * Adds a mark wherever a node's view shows other values than before, and one at `from` for what it holds then.
 * @param names `count`, or `db.count` for one node; true for all fields
 * @throws RangeError where no node ever has a field of such a name
 */
export function withValues(story: Story, run: Traced, names: true | readonly string[], from: number): Story {
  const unmet = new Set(names === true ? [] : names);
  const isNamed = (node: NodeId, field: string): boolean => {
    const given = [field, `${node}.${field}`].filter((name) => names === true || names.includes(name));
    for (const name of given) unmet.delete(name);
    return names === true ? field !== "waits for" : given.length > 0;
  };
  const known = new Set<string>();
  const held = new Map<NodeId, Fields>();
  const atFirst = new Map<NodeId, Mark>();
  const later: Mark[] = [];
  for (const { event, node, view } of changes(run)) {
    const { at } = run.trace.events[event]!;
    const before = held.get(node) ?? {};
    for (const field of Object.keys(view?.fields ?? {})) known.add(field);
    const fields = Object.entries(view?.fields ?? {}).filter(([field]) => isNamed(node, field));
    held.set(node, Object.fromEntries(fields));
    const isNew = ([field, value]: [string, Data]): boolean =>
      ownField(before, field) === undefined || !sameData(before[field], value);
    const said = at <= from ? fields : fields.filter(isNew);
    const text = said.map(([field, value]) => `${spaced(field)} = ${data(value, 40) || "–"}`).join(", ");
    const mark: Mark = { kind: "value", at: Math.max(at, from), event, node, text };
    if (at <= from) atFirst.set(node, mark);
    else later.push(mark);
  }
  if (unmet.size > 0)
    throw new RangeError(`values has ${list([...unmet])}; the nodes show ${list([...known]) || "no fields"}`);
  return { ...story, marks: [...story.marks, ...[...atFirst.values(), ...later].filter(({ text }) => text !== "")] };
}
