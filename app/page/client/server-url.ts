/** The server's base URL, request options and path escaping. */

/** The server's root: the page's own folder, or `?base=/user/ada/` where something else serves the page's files. */
function findBaseUrl(): string {
  const baseParameter = new URLSearchParams(location.search).get("base");
  const pageFolder = new URL(".", document.baseURI);
  if (baseParameter === null) return pageFolder.href;
  const url = new URL(baseParameter.endsWith("/") ? baseParameter : `${baseParameter}/`, location.origin);
  return url.origin === location.origin ? url.href : pageFolder.href;
}

export const serverBaseUrl: string = findBaseUrl();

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
