/** Symmetry refuses a property that tells nodes apart, even if it does so only in one deep state. */
import { always, everyStep, explore } from "distlab";
import type { Protocol } from "distlab";
import { expect, test } from "vitest";

const nodes = ["A", "B", "C", "D"];
const twoGroups = [nodes.slice(0, 2), nodes.slice(2)];
const pairs = nodes.flatMap((one, index) => nodes.slice(index + 1).map((other) => [one, other] as const));

const counter: Protocol<{ count: number }, never, "tick"> = {
  name: "counter",
  members: nodes,
  start(_self, _saved, out) {
    out.setTimer("tick", [1, 1]);
    return { count: 0 };
  },
  onMessage() {},
  onTimer(state, _timer, out) {
    state.count += 1;
    if (state.count < 7) out.setTimer("tick", [1, 1]);
  },
};

test.each(pairs)("a claim about %s and %s, in one group or in two", (one, other) => {
  const claim = always<typeof counter>("they do not finish first", (world) =>
    nodes.some((node) => world.state(node)!.count !== (node === one || node === other ? 7 : 6)),
  );
  const isAcrossGroups = twoGroups[0]!.includes(one) && twoGroups[1]!.includes(other);
  for (const symmetry of isAcrossGroups ? [[nodes], twoGroups] : [[nodes]])
    expect(() => explore({ protocol: counter, properties: [claim], symmetry })).toThrow("tells them apart");
});

test.each(nodes)("a claim about the steps of %s", (named) => {
  const claim = everyStep(
    "it does not finish",
    (state: { count: number }) => state.count,
    (_before, after, node) => node !== named || after < 7,
  );
  expect(() => explore({ protocol: counter, properties: [claim], symmetry: twoGroups })).toThrow(/tells .* apart/);
});
