/** Access to a static site's files, and to the reader's files in browser storage. */
import type { ReleaseRecords } from "../../../course/earlier-chapter-versions";
import {
  exercisesFile,
  recordsFile,
  type CompiledChapter,
  type PrecompiledCells,
  type SiteCourse,
  type SiteExercise,
  type SiteExercises,
  type SiteSearchIndex,
  type SiteManifest,
} from "../../../site/formats";
import { startIsolatedWorker } from "../sandboxed-worker";
import type { KernelFiles } from "../worker";
import { parseJsonFields, type JsonFields } from "../../../work/json-fields";
import type { TextStore } from "../../../work/text-store";
import { isConnected, shouldRenewPage } from "../connectivity";
import { isPersistentStore, openStore } from "./browser-store";
import { createPrecompiledLookup } from "./precompiled-cells";
import { track } from "../../pending-work";

/** The URL of the site's file list; null if the page comes from a server. */
export const fileListAddress = document.querySelector<HTMLMetaElement>('meta[name="distlab-site"]')?.content ?? null;

/** Whether the page is part of a static site, with no server behind it. */
export const isSite: boolean = fileListAddress !== null;

function throwOffline(): never {
  throw new Error("there is no connection to the course's website; try again when you are online");
}

/** Explains a failed fetch. The browser's own message, such as "Failed to fetch", is the same whatever the cause. */
async function throwFetchError(address: string): Promise<never> {
  if (!(await isConnected())) return throwOffline();
  throw new Error(
    `the browser did not load ${address}. An extension, such as an ad blocker, may stop it: turn it off for this site, and reload the page`,
  );
}

/** Reads a file that is embedded in a single-file export; null if there is none. */
function readEmbeddedFile(name: string): Response | null {
  const base64 = document.querySelector(`script[data-file="${name}"]`)?.textContent;
  if (base64 === undefined || base64 === null) return null;
  const compressed = new Blob([Uint8Array.from(atob(base64), (character) => character.codePointAt(0)!)]);
  return new Response(compressed.stream().pipeThrough(new DecompressionStream("gzip")));
}

/** The host no longer has a file, or never had it. */
class MissingFileError extends Error {}

/**
 * Fetches a file. Its URL changes with its content, so the browser may cache it.
 * @param read reads the response's body
 * @param priority "low" for files that the reader is not waiting for
 */
async function fetchFile<Content>(
  address: string,
  read: (response: Response) => Promise<Content>,
  priority: RequestPriority = "auto",
): Promise<Content> {
  const response =
    readEmbeddedFile(address) ??
    (await track("request", fetch(new URL(address, document.baseURI), { priority })).catch(() =>
      throwFetchError(address),
    ));
  const failure = `${address} could not be loaded (status ${response.status}); reload the page`;
  if (!response.ok) throw response.status === 404 ? new MissingFileError(failure) : new Error(failure);
  return track("request", read(response)).catch(throwOffline);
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

const fetchManifest = async (address: string): Promise<SiteManifest> => JSON.parse(await fetchFile(address, asText));

/** The URL of the file list of the version that is published now; undefined if the host does not say. */
export async function newestFileListAddress(): Promise<string | undefined> {
  const response = await fetch(new URL("index.html", document.baseURI), { cache: "reload" }).catch(() => null);
  return /name="distlab-site" content="([^"]+)"/.exec((await response?.text()) ?? "")?.[1];
}

/** Reloads the page if a newer version of the site has removed the file, which the reader's drafts outlast. */
async function renewOrThrow(error: unknown): Promise<never> {
  if (error instanceof MissingFileError && (await shouldRenewPage())) location.reload();
  throw error;
}

/** Loads the site's manifest, which maps each file's name to its URL. */
export const siteFileList = once(() => fetchManifest(fileListAddress!).catch(renewOrThrow));

const scriptsOf = ({ files, page }: SiteManifest): string =>
  [...page, ...Object.values(files)].filter((address) => address.endsWith(".js")).join();

/**
 * A file's URL in the version that is published now, if this page can go on with it: both versions have the same scripts,
 * and it is no notebook, whose URL the page takes for its version.
 */
async function newerAddressOf(name: string): Promise<string | undefined> {
  const address = await newestFileListAddress();
  if (address === undefined || address === fileListAddress || name.endsWith(".ipynb")) return undefined;
  const newer = await fetchManifest(address);
  return scriptsOf(newer) === scriptsOf(await siteFileList()) ? newer.files[name] : undefined;
}

async function loadSiteFile<Content>(name: string, read: (response: Response) => Promise<Content>): Promise<Content> {
  const address = (await siteFileList()).files[name];
  if (address === undefined) throw new Error(`this site has no ${name}`);
  return fetchFile(address, read, name.endsWith(".js") ? "low" : "auto").catch(async (error: unknown) => {
    const newerAddress = error instanceof MissingFileError ? await newerAddressOf(name) : undefined;
    return newerAddress === undefined ? renewOrThrow(error) : fetchFile(newerAddress, read);
  });
}

const textCache = new Map<string, Promise<string>>();

/** Loads a text file once, and caches it for later workers. */
function loadText(name: string): Promise<string> {
  const text = textCache.get(name) ?? loadSiteFile(name, asText);
  textCache.set(name, text);
  text.catch(() => textCache.delete(name));
  return text;
}

export const siteFiles: KernelFiles = {
  text: loadText,
  bytes: (name) => loadSiteFile(name, (response) => response.arrayBuffer()),
  startJudge: startIsolatedWorker,
};

/** Loads one of the site's text files by name. */
export const siteText = loadText;

/** Loads the site's list of chapters and their prediction questions. */
export const siteCourse = once(async () => JSON.parse(await loadText("course.json")) as SiteCourse);

export const loadSiteSearchEntries = async (): Promise<SiteSearchIndex> => JSON.parse(await loadText("findables.json"));

/** Loads an exercise's stub, solution and metadata. Undefined if this site does not have the exercise. */
export async function siteExercise(id: string): Promise<SiteExercise | undefined> {
  const name = exercisesFile(id.replace(/\/.*/, ""));
  if ((await siteFileList()).files[name] === undefined) return undefined;
  return (JSON.parse(await loadText(name)) as SiteExercises)[id];
}

/** Loads a chapter's records of earlier releases. Empty for a notebook of the reader's own. */
export async function siteRecords(chapter: string): Promise<ReleaseRecords> {
  if ((await siteFileList()).files[recordsFile(chapter)] === undefined) return { releases: [], cells: {} };
  return JSON.parse(await loadText(recordsFile(chapter))) as ReleaseRecords;
}

/** Opens the browser storage that holds the reader's files. */
export const readersStore = once(async (): Promise<TextStore> => openStore((await siteFileList()).id));

/** Requests persistent storage, so that the reader's files are not evicted. Some browsers prompt the reader. */
export const requestPersistentStorage = once(async (): Promise<void> => {
  if (isPersistentStore(await readersStore())) await (navigator.storage as StorageManager | undefined)?.persist();
});

/** Reads a JSON object from one of the reader's files; an empty object if the file is missing or damaged. */
export const readFields = async (path: string): Promise<JsonFields> =>
  parseJsonFields((await (await readersStore()).read(path))?.text) ?? {};

export const writeFields = async (path: string, fields: object): Promise<void> =>
  (await readersStore()).write(path, `${JSON.stringify(fields, null, 2)}\n`);

/**
 * A chapter's precompiled cells.
 * @param path "notebooks/05-two-generals.ipynb"
 */
export function compiledCells(path: string): PrecompiledCells {
  const name = path.replace(/\.ipynb$/, ".cells.json");
  return createPrecompiledLookup(
    async () => JSON.parse(await loadText(name).catch(() => '{"cells":[]}')) as CompiledChapter,
  );
}
