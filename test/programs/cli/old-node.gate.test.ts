/** The command refuses a Node that is older than package.json allows, before it loads anything that needs a newer one. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { engines } from "../../../package.json";

const command = join(import.meta.dirname, "../../../app/bin/distlab.mjs");
const oldest = Number(engines.node.replace(">=", ""));

function runAs(version: string, ...args: string[]) {
  const pretend = `data:text/javascript,Object.defineProperty(process.versions, "node", { value: "${version}" })`;
  return spawnSync(process.execPath, ["--import", pretend, command, ...args], { encoding: "utf8", timeout: 60_000 });
}

test.each(["--version", "start"])("%s names the Node that it needs, and the one that it has", (argument) => {
  const version = `${oldest - 1}.9.0`;
  expect(runAs(version, argument)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining(`distlab needs Node ${oldest} or newer; this is ${version}.`),
  });
});

test("the oldest Node of package.json is accepted", () => {
  expect(runAs(`${oldest}.0.0`, "--version").status).toBe(0);
});
