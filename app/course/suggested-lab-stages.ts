/** The stages of labs that a chapter offers, because its reader now knows enough to do them. */
import type { Chapter, LabOffer } from "./api-types";

/** The id of the chapter that has the offered exercise. */
export const labOf = ({ exercise }: LabOffer): string => exercise.split("/")[0]!;

/** @param chapters the course's chapters: a customised course may lack a lab */
export function labOffersAfter(
  chapter: string,
  chapters: readonly Pick<Chapter, "id" | "offers">[],
): readonly LabOffer[] {
  const offers = chapters.find(({ id }) => id === chapter)?.offers ?? [];
  return offers.filter((offer) => chapters.some(({ id }) => id === labOf(offer)));
}
