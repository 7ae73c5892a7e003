/** The first start of a clone: where the home folder or the clone itself cannot be written. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { chmodSync, cpSync, existsSync, mkdirSync, readFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { needs } from "../../support/needs";

const setup = JSON.stringify(join(import.meta.dirname, "../../../app/bin/setup.mjs"));

test("npm keeps its files elsewhere where the home folder cannot be written", () => {
  const cacheWith = (environment: string) => {
    const code = `const { npmEnvironment } = await import(${setup});
      console.log(npmEnvironment(${environment}, "/dev/null/home").npm_config_cache);`;
    return spawnSync(process.execPath, ["--input-type=module", "-e", code], { encoding: "utf8" }).stdout.trim();
  };
  expect(dirname(cacheWith("{}"))).toBe(tmpdir());
  expect(cacheWith('{ npm_config_cache: "/mine" }')).toBe("/mine");
});

test("a package that npm was not allowed to build says so", () => {
  const root = mkdtempSync(join(tmpdir(), "distlab-setup-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(join(root, "app/bin"), { recursive: true });
  writeFileSync(join(root, "package.json"), '{ "name": "distlab-course", "type": "module" }');
  for (const name of ["distlab.mjs", "setup.mjs"]) {
    cpSync(join(import.meta.dirname, "../../../app/bin", name), join(root, "app/bin", name), { recursive: true });
  }
  const program = join(root, "app/bin/distlab.mjs");
  const { status, stderr } = spawnSync(process.execPath, [program, "list"], { encoding: "utf8" });
  expect(stderr).toContain("has not been built");
  expect(stderr).toContain(`\`npm install-scripts approve ${basename(root)}\``);
  expect(stderr).toContain("`--ignore-scripts=false`");
  expect(status).toBe(1);
});

test("a clone of somebody else's that was never set up is told in two sentences", () => {
  const root = mkdtempSync(join(tmpdir(), "distlab-setup-"));
  onTestFinished(() => {
    chmodSync(root, 0o755);
    rmSync(root, { recursive: true });
  });
  mkdirSync(join(root, "app/bin"), { recursive: true });
  writeFileSync(join(root, "package.json"), '{ "name": "distlab-course", "type": "module" }');
  for (const name of ["distlab.mjs", "setup.mjs", "build.mjs", "../tools/build"]) {
    cpSync(join(import.meta.dirname, "../../../app/bin", name), join(root, "app/bin", name), { recursive: true });
  }
  chmodSync(root, 0o555);
  // Permissions do not hold for root.
  const user = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : {};
  const { status, stderr } = spawnSync(process.execPath, [join(root, "app/bin/distlab.mjs"), "list"], {
    ...user,
    cwd: "/",
    encoding: "utf8",
  });
  expect(stderr).toBe(
    `distlab: the course in ${root} has not been set up yet, and you cannot write there.\n` +
      "Ask its owner to run `npm start` in it once, or clone the course into a folder of your own.\n",
  );
  expect(status).toBe(1);
});

test("the first start tells npm where packages are, and leaves linked ones alone", () => {
  const packages = {
    "node_modules/a/node_modules/@b/c": { version: "1.0.0", integrity: "x" },
    "node_modules/alias": { name: "real", version: "2.0.0", integrity: "y" },
    "node_modules/distlab": { resolved: "lib", link: true },
  };
  const code = `const { withAddresses } = await import(${setup});
    const lock = withAddresses(${JSON.stringify({ packages })}, "https://packages.example/npm/");
    console.log(Object.values(lock.packages).map(({ resolved }) => resolved).join(" "));`;
  expect(spawnSync(process.execPath, ["--input-type=module", "-e", code], { encoding: "utf8" }).stdout).toBe(
    "https://packages.example/npm/@b/c/-/c-1.0.0.tgz https://packages.example/npm/real/-/real-2.0.0.tgz lib\n",
  );
});

/** Runs a command in a checkout whose build is this script, and whose command line says what is built so far. */
function afterBuild(build: string, command: string) {
  const root = mkdtempSync(join(tmpdir(), "distlab-setup-"));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const files = {
    "package.json": '{ "type": "module", "devDependencies": {} }',
    "node_modules/.yarn-integrity": "",
    "lib/index.ts": "",
    "app/bin/build.mjs": `import { existsSync, writeFileSync } from "node:fs";\n${build}`,
    "app/dist/cli/main.js": `import { existsSync, writeFileSync } from "node:fs";
      await globalThis[Symbol.for("distlab.building-incidents")];
      console.log("at first", existsSync("rest"));
      writeFileSync("running", "");
      await globalThis[Symbol.for("distlab.building")];
      console.log("later", existsSync("rest"));`,
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  for (const name of ["distlab.mjs", "setup.mjs", "../tools/build"]) {
    cpSync(join(import.meta.dirname, "../../../app/bin", name), join(root, "app/bin", name), { recursive: true });
  }
  return spawnSync(process.execPath, ["app/bin/distlab.mjs", command], {
    cwd: root,
    encoding: "utf8",
    timeout: 30_000,
  });
}

/** Where somebody waits for its message, it ends only after the command line has begun. */
const inTwoParts = `process.send?.("serves");
  process.send?.("incidents");
  const until = Date.now() + 20_000;
  while (process.send && !existsSync("running") && Date.now() < until) await new Promise((go) => setTimeout(go, 10));
  writeFileSync("rest", "");`;

test.each([
  ["start", "at first false\nlater true\n"],
  ["site", "at first true\nlater true\n"],
])("only start begins before the build has ended: %s", (command, stdout) => {
  expect(afterBuild(inTwoParts, command)).toMatchObject({ status: 0, stdout });
});

test("does not start after a build that fails before a server could start", () => {
  const stderr = expect.stringContaining("The build failed");
  expect(afterBuild("process.exit(3);", "start")).toMatchObject({ status: 3, stdout: "", stderr });
});

test("says so when the build is killed, as for lack of memory", () => {
  const stderr = expect.stringContaining("The build failed");
  expect(afterBuild('process.kill(process.pid, "SIGKILL");', "start")).toMatchObject({ status: 1, stdout: "", stderr });
});

test("a second command waits for the first installation", needs("a shell", process.platform !== "win32"), async () => {
  const cwd = mkdtempSync(join(tmpdir(), "distlab-setup-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const folder of ["app/bin", "app/tools/build"])
    cpSync(join(import.meta.dirname, "../../..", folder), join(cwd, folder), { recursive: true });
  writeFileSync(join(cwd, "package.json"), '{ "type": "module", "devDependencies": {} }');
  writeFileSync(join(cwd, "package-lock.json"), '{ "packages": {} }');
  const npm = `#!/bin/sh\n[ "$1" = ci ] || exit 0\necho ci >>calls\nuntil [ -e go ]; do sleep 0.05; done
    mkdir -p node_modules && cp package-lock.json node_modules/.package-lock.json`;
  writeFileSync(join(cwd, "npm"), npm, { mode: 0o755 });
  const env = { ...process.env, PATH: `${cwd}:${process.env["PATH"]}` };
  const start = () =>
    spawn(process.execPath, ["-e", 'import("./app/bin/setup.mjs").then((m) => m.setUp([]))'], { cwd, env });

  const first = start();
  await expect.poll(() => existsSync(join(cwd, "calls"))).toBe(true);
  const second = start();
  const exits = Promise.all([once(first, "exit"), once(second, "exit")]);
  const [message] = await once(second.stderr, "data");
  writeFileSync(join(cwd, "go"), "");
  expect(await exits).toEqual([
    [0, null],
    [0, null],
  ]);
  expect(String(message)).toContain("waiting for another installation");
  expect(readFileSync(join(cwd, "calls"), "utf8")).toBe("ci\n");
});

test.each([
  ["npx distlab in the clone", "exec", "npm/11", ".", false],
  ["npx with a git URL", "exec", "npm/11", "..", true],
  ["yarn that npx has started", "exec", "yarn/1.22", ".", true],
  ["npm pack", "pack", "npm/11", ".", true],
])("whether prepare builds for %s", (_case, command, agent, project, builds) => {
  const cwd = mkdtempSync(join(tmpdir(), "distlab-prepare-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  cpSync(join(import.meta.dirname, "../../../app/bin/prepare.mjs"), join(cwd, "prepare.mjs"));
  writeFileSync(join(cwd, "setup.mjs"), 'export const canBuild = () => true, setUp = () => console.log("built");');
  const env = { npm_command: command, npm_config_user_agent: agent, npm_config_local_prefix: join(cwd, project) };
  const { status, stdout } = spawnSync(process.execPath, ["prepare.mjs"], { cwd, env, encoding: "utf8" });
  expect([status, stdout]).toEqual([0, builds ? "built\n" : ""]);
});
