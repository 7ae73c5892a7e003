/** Chapter 20's ending is true with mixes of right answers, and with random faults. */
import { hash32, partition, randomFaults } from "distlab";
import { expect, test } from "vitest";
import { endingOf, expectWholeStory, storyWith } from "./last-storm";

test.each([...Array(30).keys()])("mix %d of right answers gives the whole story", (mix) =>
  expectWholeStory((paths, part) => paths[hash32(`${mix} ${part}`) % paths.length]!),
);

test.each([...Array(30).keys()])("random faults %d lose no money", (seed) => {
  const { options, nodes } = endingOf().run;
  const spared = nodes.filter((node) => !options.faults!.some((fault) => "node" in fault && fault.node === node));
  const atMs = 400 + 60 * seed;
  const cut = partition([[nodes[seed % nodes.length]!]], { atMs, healAtMs: atMs + 700 });
  expect(
    storyWith([cut, ...randomFaults({ nodes: spared, seed, untilMs: 2500, crashes: 3, partitions: 0 })]),
  ).not.toContain("should add up");
});
