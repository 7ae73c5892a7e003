/**
 * What the page keeps beside the reader's files (unsaved text, places, results) is known by keys that all sites of a host
 * share. A site that was given a name has keys of its own (`distlab site --name spring`).
 */
const site = document.querySelector<HTMLMetaElement>('meta[name="distlab-site"]')?.dataset["name"];
/** The learners of a JupyterHub share one origin, and may share a browser. */
const name = site ?? /\/user\/([^/]+)\//.exec(document.URL?.split(/[?#]/)[0] ?? "")?.[1];

export const ownKey = (key: string): string => `distlab${name === undefined ? "" : `-${name}`}:${key}`;
