/** The library by itself: packed, installed into an empty folder, and used in Node and in a browser. */
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { expect, test } from "vitest";
import { launch } from "../../browser/support/harness";
import { installedLibrary } from "./installed-library";
import { repository, run } from "./support";

const { project, node } = installedLibrary();

const program = `
import { canAlwaysReach, explore, simulate } from "distlab/core";
const ping = {
  name: "ping",
  start(self, _saved, out) {
    if (self === "A") out.send("B", "ping");
    return { answered: false };
  },
  onMessage(state, message, from, out) {
    if (message === "ping") out.send(from, "pong");
    else state.answered = true;
  },
};
const answered = canAlwaysReach("A is answered", (world) => world.state("A").answered);
const { holds } = explore({ protocol: ping, nodes: 2, properties: [answered], faults: { drops: 1 } });
globalThis.found = JSON.stringify([simulate({ protocol: ping, nodes: 2 }).states.A, holds]);
console.log(globalThis.found);`;
const expected = '[{"answered":true},false]';

test("it takes at most 10 MB, and brings one other package", () => {
  const packages = join(project, "node_modules");
  const files = readdirSync(packages, { recursive: true, encoding: "utf8" }).map((file) =>
    statSync(join(packages, file)),
  );
  expect(files.reduce((sum, file) => sum + (file.isFile() ? file.size : 0), 0)).toBeLessThan(10e6);
  expect(readdirSync(packages).filter((name) => !name.startsWith("."))).toEqual(["distlab", "seedrandom"]);
});

test("it has the course's licence, and a README whose example runs", () => {
  const read = (name: string) => readFileSync(join(project, "node_modules/distlab", name), "utf8");
  expect(read("LICENSE")).toBe(readFileSync(join(repository, "LICENSE"), "utf8"));
  expect(node("readme.mjs", /```ts([^]*?)```/.exec(read("README.md"))![1]!)).toBe("false");
});

test("a program with simulate and explore runs in Node", () => {
  expect(node("program.mjs", program)).toBe(expected);
});

test("the same program runs in Chromium, from a bundle of at most 225 kB", async () => {
  const stdin = { contents: program, resolveDir: project };
  const [bundle] = (await build({ stdin, bundle: true, minify: true, write: false, tsconfigRaw: {} })).outputFiles;
  expect(bundle!.contents.length).toBeLessThan(225_000);
  const browser = await launch();
  try {
    const page = await browser.newPage();
    await page.addScriptTag({ content: bundle!.text });
    expect(await page.evaluate("found")).toBe(expected);
  } finally {
    await browser.close();
  }
});

test("it installs beside the oldest esbuild that it accepts, and bundles a player with it", () => {
  const code = `
    const { player, simulate, twoGenerals } = require("distlab");
    console.log(player(simulate({ protocol: twoGenerals({ acknowledgements: 1 }) })).toMimeBundle()["text/html"]);`;
  run(project, "npm", "install", "--no-audit", "--no-fund", "--save-exact", "esbuild@0.21.0");
  expect(node("player.cjs", code)).toContain("addEventListener");
});
