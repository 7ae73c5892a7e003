/** Reads a link against the version of its chapter that the sender had. */
import type { Notebook } from "../../notebook/notebook";
import { linkFormatVersion, decodeLink, type DecodedLink, type SharedCell } from "./link";
import type { LinkAddress } from "./link-address";
import { linkFingerprintIn, sourceVersionsOf } from "./shared-cells";

/** A decoded link, and the version of the chapter that it refers to. */
export interface ResolvedLink {
  readonly link: DecodedLink;
  readonly course: Notebook | null;
}

/**
 * @param currentChapter the course's current version of the chapter; null if `chapter` is null
 * @throws Error that says why the link cannot be read
 */
export async function resolveSharedLink(
  chapter: string | null,
  currentChapter: Notebook | null,
  address: LinkAddress,
): Promise<ResolvedLink> {
  const link = await decodeLink(address, (id) => sourceVersionsOf(currentChapter, id));
  if (chapter === null || address.version === linkFormatVersion) return { link, course: currentChapter };
  const legacyVersion = address.version === "3" ? "3" : "2";
  const legacyChapter = (await import("./earlier-chapters")).legacyCodeOf(chapter, legacyVersion);
  const legacyLink = await decodeLink(address, (id) => sourceVersionsOf(legacyChapter, id));
  const hasCode = ({ original, source }: SharedCell): boolean => original !== "" || source !== "";
  // If none of the code has changed, prefer the current chapter, which has saved outputs.
  if (
    legacyVersion === "3" &&
    link.appliesCleanly &&
    linkFingerprintIn(currentChapter, link) === linkFingerprintIn(legacyChapter, legacyLink)
  )
    return { link, course: currentChapter };
  return legacyChapter !== null && legacyLink.appliesCleanly && legacyLink.cells.every(hasCode)
    ? { link: { ...legacyLink, legacyVersion }, course: legacyChapter }
    : { link, course: currentChapter };
}
