/** A handout of 0.12.0 or before has its library in other folders, so its checks cannot be compared file by file. */
import { existsSync } from "node:fs";
import { join } from "node:path";

export const hasOtherLayoutThan = (root: string, handout: string): boolean =>
  existsSync(join(handout, "lib/grade")) && !existsSync(join(root, "lib/grade"));
