/** The grader for Gradescope, in the folders that its documentation describes, where namespaces are forbidden. */
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { runJudge } from "../../../app/classroom/process";
import { defaultLimits, findSandbox } from "../../../app/classroom/sandbox";
import { archiveSource } from "../../../app/classroom/submissions/archive";
import { zipOf } from "../../../app/classroom/zip";
import { schemaFaults } from "../class/formats/schemas";
import { half } from "../class/submissions/class";
import { type Results, at, files, isRoot, judged, machine, node } from "./gradescope-machine";

test("a submission gets its score", async () => {
  const { score, output } = await judged(half, "my answer.ts");
  expect(score).toBe(5);
  expect(output).toContain(isRoot ? "Sandbox: node permissions." : "Sandbox: ");
});

test("a learner is told if the machine ends the grader, and a teacher if the image is too old for its Node", () => {
  const program = at("source/node/bin/node");
  rmSync(program);
  onTestFinished(() => writeFileSync(program, node.bytes, { mode: 0o755 }));
  const replace = (script: string): void => writeFileSync(program, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  replace("kill -9 $PPID");
  for (const folder of ["submission", "results"]) mkdirSync(at(folder), { recursive: true });
  writeFileSync(at("results/results.json"), "");
  expect(spawnSync(at("run_autograder"), { cwd: machine }).signal).toBe("SIGKILL");
  const results = JSON.parse(readFileSync(at("results/results.json"), "utf8")) as Results;
  expect(schemaFaults("gradescope", results)).toEqual([]);
  expect(results).toMatchObject({ score: 0, output: expect.stringContaining("stopped before it had finished") });

  // `apt-get` brings the library that Node needs from version 25 on.
  const tools = at("tools");
  mkdirSync(tools);
  const setUp = (installed: string) => {
    writeFileSync(join(tools, "apt-get"), `#!/bin/sh\n[ "$1" = update ] || ${installed}\n`, { mode: 0o755 });
    return spawnSync("bash", [at("source/setup.sh")], { env: { PATH: `${tools}:/usr/bin:/bin` }, encoding: "utf8" });
  };
  replace(`[ -e ${at("libatomic")} ]`);
  const old = setUp("false");
  expect([old.status, old.stderr]).toEqual([1, "Choose a newer base image: Ubuntu 22.04 or later.\n"]);
  expect(setUp(`touch ${at("libatomic")}`).status).toBe(0);
});

test("an answer is nobody there", async () => {
  const entry = at("who.cjs");
  const mine = at("mine.txt");
  writeFileSync(
    entry,
    `const fs = require("node:fs"); let wrote = "wrote";
     try { fs.writeFileSync(${JSON.stringify(mine)}, "11 of 11"); } catch { wrote = "could not write"; }
     fs.writeSync(3, [process.getuid(), wrote].join(" "));`,
  );
  const sandbox = findSandbox(machine, "node permissions");
  const { report } = await runJudge({ sandbox, limits: defaultLimits, entry, task: "", folder: machine });
  expect(report).toBe(`${isRoot ? 65534 : process.getuid?.()} could not write`);
  expect(sandbox.description.includes("an unprivileged user")).toBe(isRoot);
});

test("the archive has both programs at its top, and they may be run", async () => {
  const [setup, run] = [
    files.find(({ name }) => name === "setup.sh")!,
    files.find(({ name }) => name === "run_autograder")!,
  ];
  const archive = zipOf([setup, run]);
  const names = (await (await archiveSource(archive))("")).map(({ name }) => name);
  expect(names).toEqual(["setup.sh", "run_autograder"]);
  // Where the directory begins; the mode stands 38 bytes into an entry, and its name 46.
  const first = archive.readUInt32LE(archive.length - 6);
  const second = first + 46 + "setup.sh".length;
  const modes = [first, second].map((entry) => archive.readUInt32LE(entry + 38) >>> 16);
  expect(modes).toEqual([0o100755, 0o100755]);
});
