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
 * @param currentChapter the course's current version of the chapter; null if `chapter` is null
 * @throws Error that says why the link cannot be read
 */
export async function readLinkTo(
  chapter: string | null,
  currentChapter: Notebook | null,
  address: LinkAddress,
): Promise<LinkedIn> {
  const link = await readLink(address, (id) => textsOf(currentChapter, id));
  if (chapter === null || address.version === linkForm) return { linked: link, course: currentChapter };
  const legacyVersion = address.version === "3" ? "3" : "2";
  const legacyChapter = (await import("./earlier-chapters")).earlierCode(chapter, legacyVersion);
  const legacyLink = await readLink(address, (id) => textsOf(legacyChapter, id));
  const hasCode = ({ original, source }: SentCell): boolean => original !== "" || source !== "";
  // If none of the code has changed, prefer the current chapter, which has saved outputs.
  if (
    legacyVersion === "3" &&
    link.isWhole &&
    fingerprintIn(currentChapter, link) === fingerprintIn(legacyChapter, legacyLink)
  )
    return { linked: link, course: currentChapter };
  return legacyChapter !== null && legacyLink.isWhole && legacyLink.cells.every(hasCode)
    ? { linked: { ...legacyLink, earlierForm: legacyVersion }, course: legacyChapter }
    : { linked: link, course: currentChapter };
}
