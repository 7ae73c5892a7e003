/** The server's base URL, request options and path escaping. */

/** The server's root: the page's own folder, or `?base=/user/ada/` where something else serves the page's files. */
function baseUrl(): string {
  const wanted = new URLSearchParams(location.search).get("base");
  const own = new URL(".", document.baseURI);
  if (wanted === null) return own.href;
  const url = new URL(wanted.endsWith("/") ? wanted : `${wanted}/`, location.origin);
  return url.origin === location.origin ? url.href : own.href;
}

export const base: string = baseUrl();

export interface RequestOptions {
  readonly method?: string;
  readonly body?: unknown;
  /** Lets a save outlive the page. */
  readonly keepalive?: boolean;
}

/** A path's segments, each escaped, slashes kept. */
export function escapePath(path: string): string {
  return path.split("/").map(encodeURIComponent).join("/");
}
