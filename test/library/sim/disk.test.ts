/** What a disk holds after several crashes. */
import { expect, test } from "vitest";
import { Disk } from "../../../lib/sim/node";

test.each(["previous", "torn"] as const)("a lost disk stays empty after a crash of the kind %s", (kind) => {
  const disk = new Disk();
  disk.save({ term: 1 });
  disk.save({ term: 2 });
  disk.crash("lost");
  disk.crash(kind);
  expect(disk.holds).toBeNull();
});
