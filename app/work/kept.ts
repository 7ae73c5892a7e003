/** Backups of texts that are about to be replaced, in `.distlab/kept/` under the original path and a timestamp. */
import type { KeptText } from "../course/contract";
import type { Store } from "./store";

/** The length of a timestamp such as "2026-01-31T12-00-00.000Z". */
const stampLength = 24;

const nameOf = (path: string): string => path.slice(path.lastIndexOf("/") + 1);

/**
 * The path of a file's backup.
 * @param at the backup's timestamp (ISO 8601)
 */
export const keptPlace = (path: string, at: string): string =>
  `.distlab/kept/${path.slice(0, -nameOf(path).length)}${at.replaceAll(":", "-")}-${nameOf(path)}`;

/** The original path of a backup. */
export const keptFrom = (place: string): string =>
  place.slice(".distlab/kept/".length, -nameOf(place).length) + nameOf(place).slice(stampLength + 1);

/** Whether the file `name` in the backup folder is a backup of `path`. */
export const isVersionOf = (path: string, name: string): boolean => name.slice(stampLength) === `-${nameOf(path)}`;

/** The paths of a file's backups, newest first. */
export async function keptPlaces(store: Store, path: string): Promise<readonly string[]> {
  const places = await store.list(`.distlab/kept/${path.slice(0, path.lastIndexOf("/"))}`);
  return places
    .filter((place) => isVersionOf(path, nameOf(place)))
    .toSorted()
    .toReversed();
}

export async function keptTexts(store: Store, path: string): Promise<readonly KeptText[]> {
  const texts = (await keptPlaces(store, path)).map(async (place): Promise<KeptText[]> => {
    const file = await store.read(place);
    const stamp = nameOf(place).slice(0, stampLength);
    return file === null ? [] : [{ at: stamp.replace(/T(\d\d)-(\d\d)-/, "T$1:$2:"), content: file.text }];
  });
  return (await Promise.all(texts)).flat();
}

/** The path of an existing backup with this content, or null. */
async function knownPlace(store: Store, path: string, version: string): Promise<string | null> {
  for (const place of await keptPlaces(store, path)) {
    if ((await store.read(place))?.version === version) return place;
  }
  return null;
}

/** An unused backup path for this time, or for the next free millisecond. */
async function freePlace(store: Store, path: string, at: string): Promise<string> {
  const place = keptPlace(path, at);
  return (await store.read(place)) === null
    ? place
    : freePlace(store, path, new Date(Date.parse(at) + 1).toISOString());
}

/**
 * Backs up a text of a file, unless an identical backup exists.
 * @param at the backup's timestamp
 * @returns the backup's path
 */
export async function keepText(store: Store, path: string, text: string, at = new Date().toISOString()) {
  const known = await knownPlace(store, path, store.versionOf(text));
  const place = known ?? (await freePlace(store, path, at));
  if (known === null) await store.write(place, text, at);
  return place;
}

/**
 * Backs up a file byte for byte, unless an identical backup exists.
 * @returns the backup's path; null if the file does not exist
 */
export async function keepFile(store: Store, path: string): Promise<string | null> {
  const file = await store.read(path);
  if (file === null) return null;
  const known = await knownPlace(store, path, file.version);
  const place = known ?? (await freePlace(store, path, new Date().toISOString()));
  if (known === null) await store.copy(path, place);
  return place;
}
