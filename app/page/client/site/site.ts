/** Access to a static site's files, and to the reader's files in browser storage. */
import {
  exercisesFile,
  type CompiledChapter,
  type PublishedCells,
  type SiteCourse,
  type SiteExercise,
  type SiteExercises,
  type SiteFindables,
  type SiteList,
} from "../../../site/contents";
import { startApart } from "../frame-worker";
import type { KernelFiles } from "../worker";
import type { Fields } from "../../../work/fields";
import { moveKeptAnswers } from "../../../work/kept-answers";
import { fieldsIn } from "../../../work/record";
import type { TextStore } from "../../../work/text-store";
import { isConnected } from "../connected";
import { isKept, openStore } from "./browser-store";
import { publishedCells } from "./published";

/** The URL of the site's file list; null if the page comes from a server. */
export const listAddress = document.querySelector<HTMLMetaElement>('meta[name="distlab-site"]')?.content ?? null;

export const isSite: boolean = listAddress !== null;

function notConnected(): never {
  throw new Error("there is no connection to the course's website; try again when you are online");
}

/** Browsers say "Failed to fetch", "Load failed" or "NetworkError", whatever the reason is. */
async function notLoaded(address: string): Promise<never> {
  if (!(await isConnected())) return notConnected();
  throw new Error(
    `the browser did not load ${address}. An extension, such as an ad blocker, may stop it: turn it off for this site, and reload the page`,
  );
}

/** Reads a file that is embedded in a single-file export; null if there is none. */
function carried(name: string): Response | null {
  const letters = document.querySelector(`script[data-file="${name}"]`)?.textContent;
  if (letters === undefined || letters === null) return null;
  const packed = new Blob([Uint8Array.from(atob(letters), (letter) => letter.codePointAt(0)!)]);
  return new Response(packed.stream().pipeThrough(new DecompressionStream("gzip")));
}

/**
 * Fetches a file. Its URL changes with its content, so the browser may cache it.
 * @param read reads the response's body
 * @param priority "low" for files that the reader is not waiting for
 */
async function get<Content>(
  address: string,
  read: (response: Response) => Promise<Content>,
  priority: RequestPriority = "auto",
): Promise<Content> {
  const response =
    carried(address) ?? (await fetch(new URL(address, document.baseURI), { priority }).catch(() => notLoaded(address)));
  if (!response.ok) throw new Error(`${address} could not be loaded (status ${response.status}); reload the page`);
  return read(response).catch(notConnected);
}

/** Loads something once. After a failure, for instance without a connection, the next call tries again. */
export function once<Value>(load: () => Promise<Value>): () => Promise<Value> {
  let loaded: Promise<Value> | null = null;
  return () => {
    loaded ??= load().catch((error: unknown) => {
      loaded = null;
      throw error;
    });
    return loaded;
  };
}

const asText = (response: Response): Promise<string> => response.text();

export const siteList = once(async () => JSON.parse(await get(listAddress!, asText)) as SiteList);

async function fileOf<Content>(name: string, read: (response: Response) => Promise<Content>): Promise<Content> {
  const address = (await siteList()).files[name];
  if (address === undefined) throw new Error(`this site has no ${name}`);
  return get(address, read, name.endsWith(".js") ? "low" : "auto");
}

const texts = new Map<string, Promise<string>>();

/** Loads a text file once, and caches it for later workers. */
function textOf(name: string): Promise<string> {
  const known = texts.get(name) ?? fileOf(name, asText);
  texts.set(name, known);
  known.catch(() => texts.delete(name));
  return known;
}

export const siteFiles: KernelFiles = {
  text: textOf,
  bytes: (name) => fileOf(name, (response) => response.arrayBuffer()),
  startJudge: startApart,
};

export const siteText = textOf;

export const siteCourse = once(async () => JSON.parse(await textOf("course.json")) as SiteCourse);

export const siteFindables = async (): Promise<SiteFindables> => JSON.parse(await textOf("findables.json"));

/** Undefined for an exercise that this site does not have. */
export async function siteExercise(id: string): Promise<SiteExercise | undefined> {
  const name = exercisesFile(id.replace(/\/.*/, ""));
  if ((await siteList()).files[name] === undefined) return undefined;
  return (JSON.parse(await textOf(name)) as SiteExercises)[id];
}

export const readersStore = once(async (): Promise<TextStore> => {
  const store = await openStore((await siteList()).id);
  // If the migration fails for lack of space, the next visit tries again.
  await store.inTurn(() => moveKeptAnswers(store)).catch(() => undefined);
  return store;
});

/** Requests persistent storage, so that the reader's files are not evicted. Some browsers prompt the reader. */
export const askToKeep = once(async (): Promise<void> => {
  if (isKept(await readersStore())) await (navigator.storage as StorageManager | undefined)?.persist();
});

/** A JSON object among the reader's files; an empty one where there is none. */
export const readFields = async (path: string): Promise<Fields> =>
  fieldsIn((await (await readersStore()).read(path))?.text) ?? {};

export const writeFields = async (path: string, fields: object): Promise<void> =>
  (await readersStore()).write(path, `${JSON.stringify(fields, null, 2)}\n`);

/** The chapter's compiled cells. @param path "notebooks/05-two-generals.ipynb" */
export function compiledCells(path: string): PublishedCells {
  const name = path.replace(/\.ipynb$/, ".cells.json");
  return publishedCells(async () => JSON.parse(await textOf(name).catch(() => '{"cells":[]}')) as CompiledChapter);
}
