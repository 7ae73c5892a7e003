/**
 * Finds drafts stored under another port. localStorage is per origin, so drafts are out of reach when the course moves
 * to another port. Cookies are shared by all ports of a host, so a cookie records which port has drafts.
 */
const cookieName = (port: string): string => `distlab-waits-${port}`;
const yearInSeconds = 31_536_000;

/** Sets the cookie that says this port has a draft of `path`; null clears it. */
export function setDraftCookie(path: string | null): void {
  const chapter = path === null ? null : (/\d\d-[a-z0-9-]+/.exec(path)?.[0] ?? "");
  const maxAge = chapter === null ? 0 : yearInSeconds;
  document.cookie = `${cookieName(location.port)}=${chapter ?? ""}; Path=/; SameSite=Strict; Max-Age=${maxAge}`;
}

export interface PortWithDrafts {
  readonly port: string;
  /** The URL of the chapter with the draft. */
  readonly address: string;
}

/** The other ports that have drafts. */
export function otherPortsWithDrafts(): readonly PortWithDrafts[] {
  return document.cookie.split("; ").flatMap((cookie) => {
    const [, port, chapter] = /^distlab-waits-(\d+)=([a-z0-9-]*)$/.exec(cookie) ?? [];
    if (port === undefined || port === location.port) return [];
    return [{ port, address: `${location.protocol}//${location.hostname}:${port}/#/${chapter}` }];
  });
}
