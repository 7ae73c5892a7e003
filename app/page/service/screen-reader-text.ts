/** What a screen reader hears of a service's new run. It loads on demand, like the picture. */
import { unpackModel } from "../../../lib/service/picture/model";
import { storyOf } from "../../../lib/service/picture/key-moments";

/** The words of the most telling stop, unless that belongs to the earlier design. */
export function sentenceOfService(output: unknown): string {
  const { stops, worst } = storyOf(unpackModel(output));
  return stops.slice(worst).find(({ isBefore }) => !isBefore)!.text;
}
