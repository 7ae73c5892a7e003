/** Announces events to screen readers through ARIA live regions, one sentence at a time. */

const regions = new Map<"polite" | "assertive", HTMLElement>();

function liveRegionFor(urgency: "polite" | "assertive"): HTMLElement {
  const existing = regions.get(urgency);
  if (existing !== undefined) return existing;
  const element = document.createElement("div");
  element.className = "unseen";
  element.setAttribute("role", urgency === "assertive" ? "alert" : "status");
  element.setAttribute("aria-live", urgency);
  document.body.append(element);
  regions.set(urgency, element);
  return element;
}

/** Call this once at startup: screen readers ignore a live region that appears together with its text. */
export function prepareAnnouncer(): void {
  liveRegionFor("polite");
  liveRegionFor("assertive");
}

export function announce(sentence: string, urgency: "polite" | "assertive" = "polite"): void {
  const element = liveRegionFor(urgency);
  // Clear the region first, or a repeated sentence is not spoken again.
  element.textContent = "";
  setTimeout(() => {
    element.textContent = sentence;
  }, 40);
}
