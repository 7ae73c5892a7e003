/** A protocol of one's own with the built command line: the templates, and what a file can get wrong. */
import { spawn } from "node:child_process";
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { main, root } from "./built";
import { blocksOf, patched } from "./manual-steps";
import { misspelt, outside, project, read, refusalOf, template, type, typeWith } from "./own-project";

// The section on sequential code runs with the examples.
const tutorial = read(join(root, "docs/tutorial.md")).split("## Write it as sequential code")[0]!;
const blocks = blocksOf(tutorial);

test("seeds finds the split vote as a deadlock, and draws it with --trace", () => {
  const withGoal = template.replaceAll("sometimes", "canAlwaysReach").replace("[100, 300]", "[100, 100]");
  const { status, stdout } = typeWith(withGoal, "seeds --seeds 10 --no-types --trace");
  expect(status).toBe(1);
  expect(stdout).toContain('From here nothing more can happen, and "a leader is elected" does not hold');
  expect(stdout).toContain("VIOLATION");
});

test("the template of a service has a bug, which is told once and by its lines; repaired, its search ends", () => {
  expect(type("new shop --template service", outside)).toMatchObject({ status: 0, stderr: "" });
  const folder = join(outside, "shop");
  const file = join(folder, "protocol.ts");
  const [listing, repair] = blocksOf(
    read(join(root, "docs/sequential-code.md")).split("## Reading a counterexample")[1]!,
  );
  const { status, stdout, stderr } = type("explore protocol.ts", folder);
  expect({ status, stderr }).toEqual({ status: 1, stderr: "" });
  expect(stdout).toContain(listing!.text);
  const lineOfCredit =
    read(file)
      .split("\n")
      .findIndex((line) => line.includes("db.credit(")) + 1;
  expect(stdout).toContain(`(balance 30 → 60, keys gains [t1])  // protocol.ts:${lineOfCredit}\n`);
  expect(stdout).not.toContain("│");
  expect(type("explore protocol.ts --trace --no-types", folder).stdout).toContain("db → api  ok id 1.1 result false");
  writeFileSync(file, patched(read(file), repair!.text));
  expect(type("explore protocol.ts", folder)).toMatchObject({ status: 0 });
});

test("the tutorial's bank takes the money twice", () => {
  const { status, stdout } = typeWith(blocks.at(-1)!.text, "explore --json --no-types");
  expect(status).toBe(1);
  expect(JSON.parse(stdout)).toMatchObject({
    holds: false,
    verdicts: [{ property: "pays once", outcome: "violated", text: "violated after 4 steps" }],
  });
});

test("a seed that failed is drawn by run, and the project's test fails with the shortest run", () => {
  const forgetful = template.replace("out.save({ votedFor: from });", "");
  const { status, stdout } = typeWith(forgetful, "run --seed 168 --no-types");
  expect(status).toBe(1);
  expect(stdout).toMatch(/VIOLATION.*A and C lead/);
  const failed = typeWith(
    read(join(project, "protocol.test.ts")).replace("explore(setup)", 'explore({ ...setup, knockedOut: ["save"] })'),
    "run --no-types",
  );
  expect(failed.status).toBe(1);
  expect(failed.stdout).toContain("at most one leader: violated after 8 steps");
});

test.each([
  [
    "a handler that throws",
    template.replace("state.votedFor = from;", 'throw new Error("no");'),
    /threw Error: no\n[^]*The handler failed at line 28 of mine\.ts/,
  ],
  [
    "a misspelt option",
    template.replace("faults:", "fault:"),
    /^error: mine\.ts: unknown option `fault`; did you mean `faults`\?\n$/,
  ],
  [
    "a misspelt import",
    template.replaceAll("always", "alway"),
    /^error: mine\.ts: distlab has no function or value alway\. If an earlier release had this name, CHANGELOG\.md says what to write\.\n$/,
  ],
  ["no default export", "export const protocol = {};", /write export default \{ protocol, properties, faults \}\n$/],
])("%s is named", (_what, text, expected) => {
  const { status, stdout, stderr } = typeWith(text, "explore --no-types");
  expect(status).toBe(1);
  expect(stdout + stderr).toMatch(expected);
});

test("explore and seeds stop at a misspelt field, and name nothing of Node", async () => {
  const { status, stdout, stderr } = typeWith(misspelt, "seeds");
  expect([status, stdout]).toEqual([1, ""]);
  expect(stderr).toMatch(
    /^error: mine\.ts was not checked.*\n {2}mine\.ts:11: Property 'trem' does not.*\n.*--no-types.*\n$/,
  );
  expect(await refusalOf("mine.ts")).toBe(stderr);
});

test.each([
  ["explore", { verdicts: [{ outcome: "unknown" }] }],
  ["seeds --seeds 8 --jobs 1", { passed: 8, undecided: [{ property: "a term rises" }] }],
])("%s without types is unknown if a claim has read nothing", (command, report) => {
  const { status, stdout } = typeWith(misspelt, `${command} --no-types --json`);
  expect(JSON.parse(stdout)).toMatchObject({ ...report, holds: false, doubts: [expect.stringContaining("undecided")] });
  expect(status).toBe(1);
});

test("run stops a program with a slip before it runs", () => {
  const program = `import { explore } from "distlab";\n${misspelt.replace("export default ", "const setup = ")}console.log(explore(setup).holds);`;
  const { status, stdout, stderr } = typeWith(program, "run");
  expect([status, stdout]).toEqual([1, ""]);
  expect(stderr).toContain("mine.ts:12: Property 'trem' does not");
});

test("the project's test passes for a right design that has only a goal", () => {
  const goal =
    'canAlwaysReach<State>("a node votes", (world) => world.nodes.some((node) => world.saved(node) !== null))';
  const onlyGoal = template
    .replace("always, fail, sometimes", "canAlwaysReach")
    .replace(/properties: \[.*\],\n/s, `properties: [${goal}],\n`);
  writeFileSync(join(project, "goal.ts"), onlyGoal);
  const goalTest = read(join(project, "protocol.test.ts")).replace("./protocol", "./goal");
  expect(typeWith(goalTest, "run --no-types")).toMatchObject({ status: 0, stdout: expect.stringContaining("pass 1") });
});

test.each(["explore", "seeds --seeds 20 --jobs 1", "run"])(
  "%s observes a shared variable, and allows a memo",
  (command) => {
    const fileWith = (statements: string): string => `import { always } from "distlab";
console.log("loaded");
let winner;
const wins = (node) => (winner ??= node) === node;
const memo = {};
const start = (self, saved, out) => (out.setTimer("stand", [10, 20]), { self, leads: false });
const protocol = { name: "node", members: ["A", "B"], start, onMessage() {}, onTimer(state) { ${statements} } };
export default { protocol, properties: [always("one leader", (w) => !(w.state("A")?.leads && w.state("B")?.leads))] };`;
    const checking = (text: string) => typeWith(text, `${command} --no-types`);
    const shared = checking(fileWith("state.leads = wins(state.self);"));
    expect(shared).toMatchObject({ status: 1, stdout: expect.stringMatching(/^\? node: node . behaves differently/m) });
    const withMemo = fileWith('memo[state.self] ??= state.self === "A"; state.leads = memo[state.self];');
    const { status, stdout } = checking(withMemo);
    expect([status, stdout.match(/loaded/g)]).toEqual([0, ["loaded"]]);
    // Such a file cannot be reloaded, so the guess from its source stands.
    expect(checking(`await null;\n${withMemo}`).stdout).toContain("writes to `memo`");
  },
);

test("explore gives the errors of the project's tsc, also in an imported file, and no others", async () => {
  const files = {
    "imported.ts": misspelt,
    "globals.ts": "declare const extraDrops: number | undefined;",
    "importer.ts": `import setup from "./imported";
const names = (process.env.NAMES ?? "").split(",").map((name) => name.trim());
const bounds: { drops?: number } = { drops: names.length > 1 ? extraDrops : undefined };
export default { ...setup, faults: bounds };`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(project, name), text);
  onTestFinished(() => Object.keys(files).forEach((name) => rmSync(join(project, name))));
  expect(await refusalOf("importer.ts")).toMatch(
    /^error: .*\n {2}imported\.ts:11: Property 'trem'.*\n.*--no-types.*\n$/,
  );
});

test("nothing is overwritten, and no option is without effect", () => {
  expect(type("new my-protocol", outside)).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("already exists"),
  });
  expect(type("run protocol.ts --check").stderr).toBe("error: --check is for notebooks, not for protocol.ts\n");
  expect(type("run 05 --seed 2").stderr).toBe("error: --seed is for a file with a protocol, not for notebooks\n");
});

test("--open serves the file's notebook", async () => {
  writeFileSync(join(project, "other.ts"), template);
  const child = spawn(process.execPath, [main, "run", "other.ts", "--open"], {
    cwd: project,
    env: { ...process.env, CI: "1" },
  });
  const ended = new Promise((resolve) => child.once("exit", resolve));
  onTestFinished(() => (child.kill(), ended.then(() => undefined)));
  let told = "";
  child.stdout.on("data", (chunk) => (told += String(chunk)));
  await expect.poll(() => told).toMatch(/token=\w+#\/other\n/);
  const address = new URL(/http:\S+/.exec(told)![0]);
  const headers = { Authorization: `token ${address.searchParams.get("token")}` };
  const answer = await fetch(new URL("/api/contents/notebooks/other.ipynb?content=1", address), { headers });
  expect(await answer.text()).toContain(String.raw`import setup from \"./other\"`);
});
