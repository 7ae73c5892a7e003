/** Selects the page's backend: the server or, on a static site, the browser. */
import type { ReadersWork } from "../../work/work-api";
import { isSite } from "./site/site";
import { serverBaseUrl } from "./server-url";
import type { RequestOptions } from "./server-url";
import type { ChapterKernel } from "./kernel";

type ServerModule = typeof import("./server");

let serverModule: ServerModule | null = null;

/** Call this before the page is shown: a save during unload has no time to import modules. */
export async function loadServer(): Promise<void> {
  if (!isSite) serverModule ??= await import("./server");
}

function getServerModule(): ServerModule {
  if (serverModule === null) throw new Error("loadServer comes first");
  return serverModule;
}

/** @param path the chapter's notebook */
export const openServerKernel = (path: string): ChapterKernel => new (getServerModule().SocketKernel)(path, "tslab");

/** JSON in, JSON out; anything but 2xx is a RequestError. Not available on a static site. */
export async function request(path: string, options: RequestOptions = {}): Promise<unknown> {
  return getServerModule().request(path, options);
}

/** The backend that stores the reader's work. */
export const readersWork = async (): Promise<ReadersWork> =>
  isSite ? (await import("./site/readers-work")).siteWork() : getServerModule().serverWork;

/** The URL of an empty, sandboxed document, in which outputs with scripts are shown. */
export const frameAddress: string =
  document.querySelector<HTMLMetaElement>('meta[name="distlab-frame"]')?.content ??
  serverBaseUrl + (isSite ? "frame.html" : "course/frame");
