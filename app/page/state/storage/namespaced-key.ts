/**
 * Namespaces the storage keys for drafts, reading positions and results. All sites on a host share them, unless a site
 * has a name (`distlab site --name spring`).
 */
const siteName = document.querySelector<HTMLMetaElement>('meta[name="distlab-site"]')?.dataset["name"];
/** The site's name, or else the JupyterHub user's: the users of a hub share one origin, and may share a browser. */
const keyNamespace = siteName ?? /\/user\/([^/]+)\//.exec(document.URL?.split(/[?#]/)[0] ?? "")?.[1];

export const namespacedKey = (key: string): string =>
  `distlab${keyNamespace === undefined ? "" : `-${keyNamespace}`}:${key}`;
