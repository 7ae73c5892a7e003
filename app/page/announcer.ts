/** Announces events to screen readers through ARIA live regions, one sentence at a time. */

const regions = new Map<"polite" | "assertive", HTMLElement>();

function region(urgency: "polite" | "assertive"): HTMLElement {
  const known = regions.get(urgency);
  if (known !== undefined) return known;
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
  region("polite");
  region("assertive");
}

export function announce(sentence: string, urgency: "polite" | "assertive" = "polite"): void {
  const element = region(urgency);
  // Clear the region first, or a repeated sentence is not spoken again.
  element.textContent = "";
  setTimeout(() => {
    element.textContent = sentence;
  }, 40);
}
