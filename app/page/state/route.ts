/** Where the reader is, as the address says it (see address.ts). */
import { signal } from "@preact/signals";
import { isThisPage } from "./followed";
import { leaveFor } from "./leave";
import { linkIn } from "../model/link-address";
import { addressOf, hashOf, otherPage, readRoute, type PlaceIn, type Route } from "./address";
import { notePlaceLeft } from "./place";

export { addressOf, homeAddress, predictionsAddress, questionsAddress } from "./address";

export const route = signal<Route>(readRoute(hashOf()));

addEventListener("hashchange", () => {
  const other = otherPage(hashOf());
  if (other === null) route.value = readRoute(hashOf());
  else location.replace(other);
});

/** Names the section in the address without leaving a step in the browser's history. */
export function noteSection(chapter: string, section: string | null): void {
  // The address holds what the reader has not kept anywhere else.
  if (linkIn(hashOf()) === null && readRoute(hashOf()).workbench === undefined)
    noteAddress(chapter, section === null ? null : { section });
}

/** Names a place in the address, as a step of its own: Back returns to where the reader was. */
export function stepTo(chapter: string, place: PlaceIn): void {
  if (linkIn(hashOf()) !== null) return;
  notePlaceLeft();
  history.pushState(null, "");
  noteAddress(chapter, place);
}

/** Takes the code out of the address: a reload does not bring it back. */
export const forgetCode = (chapter: string): void => noteAddress(chapter, null);

function noteAddress(chapter: string, place: PlaceIn | null): void {
  const address = new URL(addressOf(chapter, place), location.href);
  // Whether it is presented, and which server it is from, stay as they are.
  address.search = location.search;
  history.replaceState(null, "", address);
}

/** Follows an address, also where it is the present one: the reader may have scrolled away. */
export function go(address: string): void {
  const { href } = new URL(address, location.href);
  if (href === location.href) route.value = readRoute(hashOf());
  else if (isThisPage(href)) location.assign(href);
  else void leaveFor(href);
}
