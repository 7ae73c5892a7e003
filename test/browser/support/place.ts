/** Who serves the course to the tests of the page: the course's server, except in test/browser/hosting/. */
import type { BrowserContext } from "playwright-core";

/** A course that is served. */
export interface CourseServer {
  /** The address of its first page, without the last slash. */
  readonly origin: string;
  /** Lets a browser in. */
  enter(context: BrowserContext): Promise<void>;
  /** What the server answers, or would: "course/progress" … */
  ask(path: string): Promise<unknown>;
  /** Ends all kernels, so that the next test begins with fresh ones. */
  endKernels(): Promise<void>;
  close(): Promise<void>;
}

/**
 * - `server`: the course's own, as `npm start` has it
 * - `site`: any web server, with the course as static files
 * - `offline`: the same without a connection, after a first visit
 * - `isolated`: the same with pages that belong to no site, as in a sandboxed frame, where a browser keeps nothing
 */
export type Place = "server" | "site" | "offline" | "isolated";

export const place = (process.env["DISTLAB_PLACE"] ?? "server") as Place;
/** For tests of what only a server has: files on a disk, kernels that outlive a page. */
export const hasServer = place === "server";
/** For tests that come back to what the browser has kept. */
export const keepsWork = place !== "isolated";
