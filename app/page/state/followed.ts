/** Links from one page of the course to another. A page's first script needs this, too, so it imports nothing. */

/** Whether a URL is this page's, ignoring the fragment. */
export function isThisPage(address: string): boolean {
  const withoutPlace = (href: string): string => href.replace(/#.*/, "");
  return withoutPlace(new URL(address).href) === withoutPlace(location.href);
}

/** The other page of the course that a click opens in this tab, if it does that. */
export function leadsTo(event: MouseEvent): string | null {
  const link = event.target instanceof Element ? event.target.closest<HTMLAnchorElement>("a[href]") : null;
  const asksForMore = event.button !== 0 || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey;
  if (link === null || asksForMore || link.target !== "") return null;
  return new URL(link.href).origin !== location.origin || isThisPage(link.href) ? null : link.href;
}

const key = "distlab:followed";

export const noteFollowed = (): void => sessionStorage.setItem(key, "");

/** Whether the reader reached this page through a link in the course. Clears the flag. */
export function hasFollowed(): boolean {
  const followed = sessionStorage.getItem(key) !== null;
  sessionStorage.removeItem(key);
  return followed;
}
