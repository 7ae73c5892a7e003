/**
 * A player's live regions. They are marked with `data-speaks`, and get their `aria-live` only when the reader uses the
 * player, because a screen reader would otherwise speak every player of a page as it is drawn.
 */

export function speakOnceUsed(player: Element): void {
  const begin = (): void => {
    for (const region of player.querySelectorAll("[data-speaks]:not([aria-live])"))
      region.setAttribute("aria-live", region.getAttribute("data-speaks")!);
  };
  for (const type of ["focusin", "pointerdown", "keydown", "click"]) player.addEventListener(type, begin, true);
}

/** Switches a region on or off. It stays silent if its player has not been used. */
export function setLive(region: Element, isLive: boolean): void {
  for (const name of ["data-speaks", "aria-live"])
    if (region.hasAttribute(name)) region.setAttribute(name, isLive ? "polite" : "off");
}
