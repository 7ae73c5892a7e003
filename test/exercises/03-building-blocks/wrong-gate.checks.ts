/** Judges `03-building-blocks/wrong-gate` by the entries that clients get, and by the database's state. */
import { linkFault } from "distlab";
import type { Data } from "distlab";
import { need, precedes, repairExercise, store } from "../repairs";

type Entry = { revision: number; gate: string };
type Asked = { kind: "lookUp" } | ({ kind: "change" } & Entry);
type Database = { entry: Entry; reads: number };

const entryOf = (revision: number): Entry => ({ revision, gate: `G${10 + revision}` });
const change = (revision: number): Asked => ({ kind: "change", ...entryOf(revision) });
const lookUps = (count: number): Asked[] => Array.from({ length: count }, () => ({ kind: "lookUp" }));

function isEntry(value: Data | undefined): boolean {
  const { revision, gate } = (value ?? {}) as Partial<Entry>;
  return Number.isInteger(revision) && typeof gate === "string";
}

/** JSON in which the order of an object's fields does not matter. */
const textOf = (value: Data): string =>
  JSON.stringify(value, (_key, part: Data) =>
    typeof part === "object" && part !== null && !Array.isArray(part)
      ? Object.fromEntries(Object.entries(part).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : part,
  );

const db = store<Database>(
  { entry: entryOf(0), reads: 0 },
  {
    read(state) {
      state.reads += 1;
      return state.entry;
    },
    write(state, { entry }: { entry: Entry }) {
      need(isEntry(entry), "entry must be { revision, gate }");
      if (entry.revision > state.entry.revision) state.entry = entry;
    },
  },
);

const cache = store<{ value: Data }>(
  { value: null },
  {
    get: (state) => state.value,
    set: (state, { value = null }: { value?: Data }) => void (state.value = value),
    delete: (state) => void (state.value = null),
    swap(state, { from = null, to = null }: { from?: Data; to?: Data }) {
      if (textOf(state.value) !== textOf(from)) return false;
      state.value = to;
      return true;
    },
  },
);

export default repairExercise<Asked>({
  claim: "no look-up returns an entry that an answered change has replaced",
  hints: [
    "When was the entry that stays in the cache read, and when was it stored?",
    "A write to the cache can arrive at any later time. Only the cache itself can refuse it.",
    "Let changes and look-ups both write to the cache, with `swap`, and only ever to a higher revision. Try again if a swap fails.",
  ],
  difference:
    "The solution never empties the cache, and moves it only to higher revisions. A change could instead leave a unique marker, which a look-up replaces with `swap`.",
  services: () => ({ db, cache }),
  wave: (number) => [lookUps(2), [change(2 * number - 1), ...lookUps(1)], [change(2 * number), ...lookUps(1)]],
  audit: () => lookUps(1),
  quiet: [...lookUps(10), change(1), ...lookUps(10)],
  incident: {
    visits: [
      { atMs: 1, to: "A", requests: lookUps(1) },
      { atMs: 100, to: "B", requests: [change(1)] },
      { atMs: 4000, to: "B", requests: lookUps(1) },
    ],
    faults: (run) => void run.inject(linkFault("db", "A", { atMs: 0, untilMs: 100, latencyMs: 300 })),
  },
  contention: {
    kinds: ["swap", "set", "delete"],
    loser: (losses) => [change(2 * losses + 1), ...lookUps(1)],
    rival: (number) => [change(2 * number), ...lookUps(1)],
  },
  expectedReply: ({ kind }, result) => (kind === "change" || isEntry(result) ? undefined : "{ revision, gate }"),
  safety({ calls, answered, stateOf, isQuiet }) {
    const { entry, reads } = stateOf<Database>("db");
    if (isQuiet && reads > 5)
      return {
        rule: "the cache takes the load",
        sentence: `db is read ${reads} times; at most 5 are allowed`,
        about: "read",
      };
    for (const call of answered) {
      if (call.operation.kind === "change") {
        const { revision, gate } = call.operation;
        if (revision <= entry.revision) continue;
        const sentence = `the change to revision ${revision} is answered, but db has revision ${entry.revision}`;
        return { rule: "an answered change is in db", sentence, about: gate };
      }
      const { revision, gate } = call.result as Entry;
      const isKnown = calls.some(({ operation }) => operation.kind === "change" && operation.revision === revision);
      if (gate !== entryOf(revision).gate || !(isKnown || revision === 0)) {
        const sentence = `a look-up returns gate ${gate} with revision ${revision}, which no change has set`;
        return { rule: "a look-up returns a real entry", sentence, about: gate };
      }
      for (const earlier of answered) {
        const { operation } = earlier;
        if (operation.kind !== "change" || operation.revision <= revision || !precedes(earlier, call)) continue;
        const sentence = `a look-up returns revision ${revision}, although it began after the change to revision ${operation.revision} was answered`;
        return { rule: "no look-up is stale", sentence, about: gate, contradicts: earlier };
      }
    }
    return undefined;
  },
});
