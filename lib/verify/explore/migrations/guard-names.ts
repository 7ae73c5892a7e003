/**
 * Legacy names of guards, the named conditions in a protocol's handlers that an experiment can disable. The code of
 * links and edited notebooks passes these names to `explore`, `knockOut` and `withoutGuards`, so they cannot be
 * replaced when a link is read. Nor when an option is read: a reader's own protocol may have a guard of such a name.
 */

/** Maps a renamed guard's name to its previous one. A guard that was renamed twice has two entries. */
const formerGuardNames: ReadonlyMap<string, string> = new Map(
  Object.entries({
    "never lowers its promise": "never promises a lower ballot",
    "never promises a lower ballot": "promises only upwards",
    "never accepts a lower ballot than promised": "accepts nothing below its promise",
    "proposes accepted entries again": "proposes again what it has learnt",
    "applies no entry after a gap": "applies nothing behind a gap",
    "waits for causally earlier messages": "waits for what comes before",
    "records only messages sent before the marker": "records what was sent before the marker",
    "keeps only newer versions": "keeps what is newer",
    "packs each order once": "packs only what it has not seen",
    "aborts only if nothing was accepted": "aborts only where nothing was accepted",
    "waits for a majority to accept": "a majority has accepted",
    "a new view keeps prepared requests": "a new view begins with what was prepared",
    "a new primary proposes prepared requests again": "a new primary proposes again what was prepared",
    "catches up with the client before it answers a read": "a read waits for what its client has seen",
    "applies each request once": "takes each request once",
    "ignores promotions older than its epoch": "obeys no command that is older than its epoch",
    "writes a newer version than any it has read": "writes above what it meets",
    "votes only in the current term": "votes only in its own term",
    "votes once per term": "votes once a term",
    "votes only for an up-to-date log": "votes only for a complete log",
    "counts only votes from its own term": "counts votes only of its own term",
    "refuses votes while a leader may hold a lease": "lets no lease down",
    "applies each command once": "carries out a command once",
    "uses its lease only until it expires": "answers at once only while its lease lasts",
    "uses its lease only after committing an entry of its own term": "answers at once only from its own term on",
    "adds or removes one server at a time": "adds or removes one server",
    "waits until the last membership change is committed": "changes the members one at a time",
    "follows only the leader of the current term": "follows only the leader of its own term",
    "removes only conflicting entries": "removes only what conflicts",
    "counts only replies from its own term": "counts only answers of its own term",
    "counts replicas only for entries of its own term": "counts only entries of its own term",
    "never installs an older snapshot": "a snapshot never leads back",
    "reads only after a majority has confirmed the leader": "reads only after a majority has heard from it",
    "reads only after applying all earlier commits": "reads only once everything committed before is applied",
    "accepts only signed orders": "believes only what is signed",
    "aborts on its own only before its vote": "leaves by itself only before its vote",
    "precommits only if all have voted yes": "precommits only when all have voted yes",
    "waits for the coordinator after voting yes": "waits for the coordinator once it has promised",
    "never changes a decision": "an outcome is final",
    "commits only if all have voted yes": "commits only when all have promised",
  }),
);

/** All legacy names of a guard, the latest first. */
export function formerNamesOf(guard: string): readonly string[] {
  const previous = formerGuardNames.get(guard);
  return previous === undefined ? [] : [previous, ...formerNamesOf(previous)];
}

const legacyNames = new Set(formerGuardNames.values());

/** The present names of the guards that have had another. */
export const renamedGuards: readonly string[] = [...formerGuardNames.keys()].filter((name) => !legacyNames.has(name));

/** Whether `names` contains the guard's current or legacy name. */
export function namesGuard(names: { has(name: string): boolean }, guard: string): boolean {
  if (names.has(guard)) return true;
  const legacyName = formerGuardNames.get(guard);
  return legacyName !== undefined && namesGuard(names, legacyName);
}
