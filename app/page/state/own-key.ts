/**
 * Namespaces the storage keys for drafts, reading positions and results. All sites on a host share them, unless a site
 * has a name (`distlab site --name spring`).
 */
const site = document.querySelector<HTMLMetaElement>('meta[name="distlab-site"]')?.dataset["name"];
/** The learners of a JupyterHub share one origin, and may share a browser. */
const name = site ?? /\/user\/([^/]+)\//.exec(document.URL?.split(/[?#]/)[0] ?? "")?.[1];

export const ownKey = (key: string): string => `distlab${name === undefined ? "" : `-${name}`}:${key}`;
