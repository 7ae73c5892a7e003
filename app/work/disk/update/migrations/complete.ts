/** `completeOlderUpdate` reports and completes the chapter merges that the updaters of 0.3.0 to 0.11.0 leave undone. */
import type { Say } from "../apply";
import { describeOlderMerges } from "./broken-merges";
import { restoreDroppedCells } from "./dropped-cells";

export async function completeOlderUpdate(course: string, say: Say): Promise<void> {
  for (const line of await describeOlderMerges(course).catch(() => [])) say(line);
  await restoreDroppedCells(course, say).catch(({ message }: Error) =>
    say(`distlab: the chapters could not be compared with their backups in .distlab/kept/: ${message}`),
  );
}
