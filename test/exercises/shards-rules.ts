/** The rules of `27-shards-that-move/shards`, and the story of one shard. No rule reads a group's state. */
import { checkLinearizable, models } from "distlab";
import type { Data, LabNote, LabProblem, LabRule, LabStep, LabStory, Operation, World } from "distlab";
import { fieldsOf } from "./shards-nodes";
import type { Client, Controller, ShardMap, Task } from "./shards-nodes";

export const groups = ["A", "B", "C"];
export const clients = ["ann", "bob"];
/** The usual clients, and any others that have tasks. */
export const clientsOf = (tasks: readonly Task[]): string[] => [
  ...new Set([...clients, ...tasks.map(({ client }) => client)]),
];
/** How many characters a group may keep for maps and bookkeeping. */
export const diskMax = 4000;

export const rules = {
  once: "an append takes effect once",
  linearizable: "the answers are linearizable",
  answer: "every request is answered",
  deleted: "old copies are deleted",
} as const;

const model = models.keyValue({ initial: "" });

/** The two common violations, in plainer words than a search for a linearization can give. */
function wrongRead(read: Operation, appendsByValue: ReadonlyMap<string, readonly Operation[]>): LabProblem | undefined {
  if (typeof read.result !== "string") return undefined;
  const seen = `${read.client} reads ${JSON.stringify(read.result.slice(0, 80))} from ${fieldsOf(read.operation)["key"] as string}`;
  for (const [value, appends] of appendsByValue) {
    const [{ client }, copies] = [appends[0]!, read.result.split(value).length - 1];
    const acknowledged = appends.filter(({ returned = Infinity }) => returned < read.invoked).length;
    const times = appends.length === 1 ? "once" : `${appends.length} times`;
    if (copies > appends.length)
      return { rule: rules.once, sentence: `${seen}, but ${client} appended "${value}" only ${times}` };
    if (copies >= acknowledged) continue;
    const what =
      acknowledged === 1 ? `${client}'s append of "${value}" was` : `${acknowledged} appends of "${value}" were`;
    return { rule: rules.linearizable, sentence: `${seen}, but ${what} already acknowledged` };
  }
  return undefined;
}

function wrongHistory(history: readonly Operation[]): LabProblem | undefined {
  const appendsByValue = new Map<string, Operation[]>();
  for (const append of history) {
    const { value } = fieldsOf(append.operation);
    if (typeof value === "string") appendsByValue.set(value, [...(appendsByValue.get(value) ?? []), append]);
  }
  for (const read of history) {
    const problem = wrongRead(read, appendsByValue);
    if (problem) return problem;
  }
  const { verdict, why } = checkLinearizable(history, model);
  if (verdict !== "violation" && verdict !== "unknown") return undefined;
  return { rule: rules.linearizable, sentence: why, isUndecided: verdict === "unknown" };
}

export function rightAnswers(tasks: readonly Task[]): LabRule {
  const shardOf = new Map(tasks.map(({ key, shard }) => [key, shard]));
  // Shrinking asks after every event, but only a finished read can break the rule.
  const checkedReads = new WeakMap<World, number>();
  return (world) => {
    const reads = world.history.filter(({ result }) => typeof result === "string").length;
    if (reads === (checkedReads.get(world) ?? 0)) return undefined;
    for (const [key, about] of shardOf) {
      const problem = wrongHistory(world.history.filter(({ operation }) => fieldsOf(operation)["key"] === key));
      if (problem) return { ...problem, about };
    }
    checkedReads.set(world, reads);
    return undefined;
  };
}

export function allAnswered(tasks: readonly Task[], last: ShardMap): LabRule {
  const tasksByClient = clientsOf(tasks).map(
    (client) => [client, tasks.filter((task) => task.client === client)] as const,
  );
  return (world) => {
    for (const [client, ownTasks] of tasksByClient) {
      const open = ownTasks[(world.state(client) as Client).done];
      if (!open) continue;
      const sentence = `${client}'s ${open.token ? "append to" : "read of"} ${open.key} never succeeds; the newest map gives ${open.shard} to ${last[open.shard]}`;
      return { rule: rules.answer, sentence, about: open.shard };
    }
    return undefined;
  };
}

/** For a run in which only `shard` holds values. */
export const onlyOwnerStores =
  (shard: string, owner: string): LabRule =>
  (world, system) => {
    for (const group of groups) {
      const size = group === owner ? 0 : system.sizeOf(world.saved(group));
      if (size <= diskMax) continue;
      const sentence = `all values are in ${shard}, which belongs to ${owner}, but ${group} still has ${size} characters on its disk (at most ${diskMax})`;
      return { rule: rules.deleted, sentence, about: shard };
    }
    return undefined;
  };

const sizeOf = (data: Data = null): number => JSON.stringify(data).length;

const isRecord = (data: Data | undefined): boolean => typeof data === "object" && data !== null && !Array.isArray(data);

/** The changes to fields that are named after the shard, such as `slots.s1.status`. Its values are shown separately. */
function changesTo(
  shard: string,
  before: Data | undefined,
  after: Data | undefined,
  path: readonly string[] = [],
): LabNote[] {
  const depth = path.findIndex((name) => name.includes(shard));
  if (before === after || path.at(-1)?.includes(`${shard}/`) || (depth >= 0 && path.length > depth + 2)) return [];
  if (isRecord(before) && isRecord(after)) {
    const [old, now] = [fieldsOf(before), fieldsOf(after)];
    return Object.keys({ ...old, ...now }).flatMap((name) => changesTo(shard, old[name], now[name], [...path, name]));
  }
  const [was, is] = [before, after].map((value = null) =>
    typeof value === "object" && value ? "{…}" : String(value ?? "none").slice(0, 30),
  );
  return depth < 0 || was === is ? [] : [{ text: `${path.join(".")} ${was} → ${is}`, field: `state.${path[0]}` }];
}

/** A note if an append adds another copy of one of the tokens that the group holds. */
function repeatNotes({ message, before, after }: LabStep, held: readonly string[]): string[] {
  const { kind, value } = fieldsOf(message);
  const token = held.find((one) => kind === "append" && typeof value === "string" && value.startsWith(one));
  if (token === undefined) return [];
  const [old, now] = [before, after].map((state) => JSON.stringify(state).split(token).length);
  return now! > old! ? [`stores "${token}" once more`] : [];
}

/** The path to the innermost field that has most of the data's characters, down to a record of values. */
function largestField(data: Data): readonly string[] {
  if (!isRecord(data)) return [];
  const [name, part] = Object.entries(fieldsOf(data)).find(([, one]) => 2 * sizeOf(one) > sizeOf(data)) ?? [];
  return name === undefined || name.includes("/") ? [] : [name, ...largestField(part!)];
}

/** For a group that keeps an old copy on its disk: its last save, and a later step that frees only its memory. */
function diskStory(steps: readonly LabStep[], owner: string): { notes: Map<LabStep, LabNote>; hint?: string } {
  const lastSave = groups
    .filter((group) => group !== owner)
    .map((group) => steps.findLast(({ node, saved }) => node === group && saved !== undefined))
    .find((step) => sizeOf(step?.saved) > diskMax);
  if (lastSave === undefined) return { notes: new Map() };
  const { node: group, saved = null } = lastSave;
  const field = largestField(saved).join(".").slice(0, 60);
  const text = `its last save has ${sizeOf(saved)} characters${field && `, most of them in ${field}`}`;
  const notes = new Map([[lastSave, { text, isKey: true }]]);
  const deletion = steps.findLast(({ node, before }) => node === group && sizeOf(before) > diskMax);
  if (deletion === undefined || deletion.number <= lastSave.number || sizeOf(deletion.after) > diskMax)
    return { notes };
  notes.set(deletion, { text: "saves nothing, so its disk keeps the copy", isKey: true });
  return { notes, hint: `${group} has deleted its copy in memory. Which line saves that deletion?` };
}

/** A shard is recognised by its appended texts, wherever a design keeps or sends them. */
export function shardStory(
  { about, rule }: LabProblem,
  steps: readonly LabStep[],
  tasks: readonly Task[],
  maps: readonly ShardMap[],
): LabStory {
  if (typeof about !== "string") return { subject: "the run" };
  const tokens = [...new Set(tasks.flatMap(({ shard, token }) => (shard === about && token ? token : [])))];
  function tokensIn(data: Data): string[] {
    const text = JSON.stringify(data);
    return tokens.filter((token) => text.includes(token));
  }
  function sentNotes(sent: LabStep["sent"][number]): LabNote[] {
    const { to, message } = sent;
    if (groups.includes(to)) {
      const carried = tokensIn(message).join("");
      return carried ? [{ text: `sends "${carried}" to ${to}`, sent }] : [];
    }
    const { id, result } = fieldsOf(message);
    const { ok, value } = fieldsOf(result);
    const task = tasks.filter(({ client }) => client === to)[Number(id) - 1];
    if (!task || task.shard !== about || ok !== true) return [];
    const text = task.token
      ? `acknowledges ${to}'s append of "${task.token}"`
      : `answers ${to}'s read with ${JSON.stringify(value)?.slice(0, 60)}`;
    return [{ text, sent }];
  }
  function groupNotes(step: LabStep): (string | LabNote)[] {
    const { before, after, sent } = step;
    const [old, now] = [tokensIn(before), tokensIn(after)];
    const gained = now.filter((token) => !old.includes(token)).join("");
    const lost = old.filter((token) => !now.includes(token)).join("");
    return [
      ...repeatNotes(step, old),
      ...(gained ? [`now holds "${gained}"`] : []),
      ...(lost && after !== null ? [`no longer holds "${lost}"`] : []),
      ...sent.flatMap(sentNotes),
    ];
  }
  const newestAt = (step: LabStep): number => (step.state("controller") as Controller | null)?.newest ?? 0;
  // A shard that never arrives was last seen in one of these steps, even if an earlier handover had the same notes.
  const isHandover = ({ kind, from = "", before, after }: LabStep): boolean =>
    kind === "deliver" && groups.includes(from) && changesTo(about, before, after).length > 0;
  const lastHandovers = groups.map((group) => steps.findLast((step) => step.node === group && isHandover(step)));
  const disk = rule === rules.deleted ? diskStory(steps, maps.at(-1)![about]!) : undefined;
  return {
    subject: `shard ${about}`,
    hint: disk?.hint,
    isAboutEarlierStep: disk?.hint !== undefined,
    notes(step) {
      if (step.kind === "lose" || step.kind === "duplicate") return [];
      if (groups.includes(step.node)) {
        const changes = changesTo(about, step.before, step.after)
          .slice(0, 2)
          .map((note) => ({ ...note, isKey: rule === rules.answer && lastHandovers.includes(step) }));
        return [...changes, ...groupNotes(step), ...[disk?.notes.get(step) ?? []].flat()];
      }
      if (step.node !== "controller" || step.kind !== "timer") return [];
      const number = newestAt(step);
      const [from, to] = [maps[number - 1]![about], maps[number]![about]];
      return from === to ? [] : [`map ${number} moves ${about} from ${from} to ${to}`];
    },
    involves: ({ node, from = "", message }) =>
      groups.includes(node) && groups.includes(from) && JSON.stringify(message).includes(about),
    nodes: [...new Set(maps.map((map) => map[about]!).toReversed())],
    columns: groups.map((node) => ({
      title: `${node} holds`,
      node,
      cell: (step) => ({
        boxes: tokensIn(step.state(node)).map((text) => ({ text })),
        ...(maps[newestAt(step)]![about] === node && { caption: `owner in map ${newestAt(step)}` }),
      }),
    })),
  };
}
