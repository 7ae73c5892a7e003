/** The current route as a signal, and navigation (see address.ts). */
import { signal } from "@preact/signals";
import { isThisPage } from "./followed";
import { leaveFor } from "./leave";
import { linkIn } from "../model/link-address";
import { addressOf, hashOf, otherPage, readRoute, type PlaceIn, type Route } from "./address";
import { notePlaceLeft } from "./place";

export { addressOf, homeAddress, predictionsAddress, questionsAddress } from "./address";

export const route = signal<Route>(readRoute(hashOf()));

addEventListener("hashchange", () => {
  const redirectUrl = otherPage(hashOf());
  if (redirectUrl === null) route.value = readRoute(hashOf());
  else location.replace(redirectUrl);
});

/** Puts the section in the URL without adding a history entry. */
export function noteSection(chapter: string, section: string | null): void {
  // Do not overwrite a shared link, whose code exists only in the URL, or a workbench URL.
  if (linkIn(hashOf()) === null && readRoute(hashOf()).workbench === undefined)
    replaceUrl(chapter, section === null ? null : { section });
}

/** Puts a section or cell in the URL as a new history entry, so that Back returns to the previous position. */
export function stepTo(chapter: string, anchor: PlaceIn): void {
  if (linkIn(hashOf()) !== null) return;
  notePlaceLeft();
  history.pushState(null, "");
  replaceUrl(chapter, anchor);
}

/** Removes a shared link from the URL, so that a reload does not show it again. */
export const forgetCode = (chapter: string): void => replaceUrl(chapter, null);

function replaceUrl(chapter: string, anchor: PlaceIn | null): void {
  const address = new URL(addressOf(chapter, anchor), location.href);
  // Preserve the `present` and `base` query parameters.
  address.search = location.search;
  history.replaceState(null, "", address);
}

/** Navigates to a URL, even the current one, since the reader may have scrolled away. */
export function go(address: string): void {
  const { href } = new URL(address, location.href);
  if (href === location.href) route.value = readRoute(hashOf());
  else if (isThisPage(href)) location.assign(href);
  else void leaveFor(href);
}
