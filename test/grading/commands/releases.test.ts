/** `--release` with the course's own labs. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { parseReleases } from "../../../app/cli/commands/publishing-options";
import type { Context } from "../../../app/cli/context";
import { collectCourseData } from "../../../app/site/course";
import { readPublication } from "../../../app/course/read-publication";

const root = join(import.meta.dirname, "../../..");

test("a site has the released stages and no others", async () => {
  const context = { root } as Context;
  const choices = { only: ["24-build-a-store"], solutions: await parseReleases(["store:2"], context) };
  const { exercises } = await collectCourseData(root, readPublication(root, choices));
  const { solution, stageSolutions = [] } = exercises["24-build-a-store/store"]!;
  expect([solution, stageSolutions.flatMap((text, index) => (text === null ? [] : [index + 1]))]).toEqual([
    null,
    [1, 2],
  ]);
  await expect(parseReleases(["store:7"], context)).rejects.toThrow("1, 2, 3, 4, 5, 6");
  await expect(parseReleases(["availability:1"], context)).rejects.toThrow("has no stages");
});
