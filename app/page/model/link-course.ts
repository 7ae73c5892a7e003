/** Reads a link against the version of its chapter that the sender had. */
import type { Notebook } from "../../notebook/notebook";
import { linkForm, readLink, type Linked, type SentCell } from "./link";
import type { LinkAddress } from "./link-address";
import { fingerprintIn, textsOf } from "./sent-cells";

/** A decoded link, and the version of the chapter that it refers to. */
export interface LinkedIn {
  readonly linked: Linked;
  readonly course: Notebook | null;
}

/**
 * @param today the course's current version of the chapter; null if `chapter` is null
 * @throws Error that says why the link cannot be read
 */
export async function readLinkTo(
  chapter: string | null,
  today: Notebook | null,
  address: LinkAddress,
): Promise<LinkedIn> {
  const linked = await readLink(address, (id) => textsOf(today, id));
  if (chapter === null || address.version === linkForm) return { linked, course: today };
  const earlierForm = address.version === "3" ? "3" : "2";
  const course = (await import("./earlier-chapters")).earlierCode(chapter, earlierForm);
  const then = await readLink(address, (id) => textsOf(course, id));
  const isKnown = ({ original, source }: SentCell): boolean => original !== "" || source !== "";
  // If none of the code has changed, today's chapter is better: it has saved results.
  if (earlierForm === "3" && linked.isWhole && fingerprintIn(today, linked) === fingerprintIn(course, then))
    return { linked, course: today };
  return course !== null && then.isWhole && then.cells.every(isKnown)
    ? { linked: { ...then, earlierForm }, course }
    : { linked, course: today };
}
