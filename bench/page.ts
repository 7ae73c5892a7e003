/** `npm run bench -- page`: how soon the page answers its reader, in Chromium. */
import { linesRows } from "./page/lines";
import { openingRows } from "./page/opening";
import { playerRows } from "./page/player";
import { sliderRows } from "./page/slider";
import type { BenchmarkRow } from "./rows";

export async function run(): Promise<readonly BenchmarkRow[]> {
  return [...(await openingRows()), ...(await sliderRows()), ...(await playerRows()), ...(await linesRows())];
}
