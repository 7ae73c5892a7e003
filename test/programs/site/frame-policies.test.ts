/** What the frames for outputs and for a link's code may load. */
import { expect, test } from "vitest";
import { framePolicy, workerFramePolicy } from "../../../app/site/sandboxed-iframes";

const directivesOf = (policy: string) =>
  new Map(policy.split("; ").map((one) => [one.split(" ")[0], one.split(" ").slice(1)]));

test.each(["img-src", "font-src", "media-src"])("an output may embed its %s as data", (name) => {
  expect(directivesOf(framePolicy).get(name)).toContain("data:");
});

test.each([framePolicy, workerFramePolicy])(
  "a frame has an opaque origin, and loads nothing from a server: %#",
  (policy) => {
    const directives = directivesOf(policy);
    expect([directives.get("sandbox"), directives.get("default-src")]).toEqual([["allow-scripts"], ["'none'"]]);
    const sources = [...directives].flatMap(([name, values]) => (name!.endsWith("-src") ? values : []));
    expect(sources.filter((source) => !/^(?:data:|blob:|'none'|'(?:wasm-)?unsafe-\w+')$/.test(source))).toEqual([]);
  },
);
