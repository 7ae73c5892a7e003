/** `distlab cluster` with a file of one's own, through the built command line: a store, a forgetful one, and a protocol. */
import { spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { parseCommand } from "../../../app/cluster/commands";

const root = join(import.meta.dirname, "../../..");
const folder = mkdtempSync(join(tmpdir(), "distlab-own-cluster-"));
afterAll(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));

/** @param onOut is given all of the standard output whenever it grows */
function cluster(text: string, script: readonly string[], flags: readonly string[] = [], onOut = (_out: string) => {}) {
  writeFileSync(join(folder, "mine.ts"), text);
  const args = [join(root, "app/dist/cli/main.js"), "cluster", "mine.ts", ...flags];
  const child = spawn(process.execPath, args, { cwd: folder, env: { ...process.env, DISTLAB_HOME: folder } });
  child.stdin.end(script.join("\n"));
  let [out, error] = ["", ""];
  child.stdout.on("data", (chunk) => onOut((out += String(chunk))));
  child.stderr.on("data", (chunk) => (error += String(chunk)));
  return new Promise<{ status: number | null; out: string; error: string }>((resolve) => {
    child.once("close", (status) => resolve({ status, out, error }));
  });
}

const solution = (name: string) => readFileSync(join(root, "solutions/24-build-a-store", name), "utf8");

test(
  "the script of the manual: a store keeps what was typed when its leader is killed",
  { tags: "sample" },
  async () => {
    const script = /```text\n(.*?)```/s.exec(readFileSync(join(root, "docs/real-processes.md"), "utf8"))![1]!;
    const { status, out, error } = await cluster(solution("store.ts"), script.split("\n"));
    expect(error).toMatch(/leader is [ABC]/);
    expect(out).toMatch(/^ok\nok\n"red-ish"\n.*\n4 operations acknowledged, 0 without an answer\nlinearizable/);
    expect(status).toBe(0);
  },
);

test("a store that saves nothing is found out after a kill -9 from outside", async () => {
  const forgetful = solution("store.stage-1.ts").replaceAll("out.save(", "void (");
  let isKilled = false;
  const script = ["put x 1", "status", "wait 2s", "check"];
  const { status, out, error } = await cluster(forgetful, script, ["--nodes", "1"], (text) => {
    const [, pid] = /^A +(\d+) +up/m.exec(text) ?? [];
    if (pid !== undefined && !isKilled) isKilled = process.kill(Number(pid), "SIGKILL");
  });
  expect(error).toContain("A ended: ");
  expect(out).toContain("not linearizable");
  expect(status).toBe(1);
}, 120_000);

const till = (onMessage: string) => `import { always, sometimes } from "distlab/core";
const till = { name: "till", start: () => ({ sum: 0 }),
  onMessage(state, message, from, out) { ${onMessage} } };
export default { protocol: { till }, clients: { *ann(client) { yield client.call({ to: "till", request: { add: 1 } }); } }, properties: [
  always("at most 5", (world) => (world.state("till")?.sum ?? 0) <= 5),
  sometimes("ann is answered", (world) => world.history[0]?.result !== undefined)] };`;

test("any protocol runs with its clients, takes a message, and is judged by its own properties", async () => {
  const text = till('state.sum += message.add; console.log("took", message.add); out.send(from, state.sum);');
  const { status, out, error } = await cluster(text, ['send till {"add": 9}']);
  expect(error).toContain("till: took 9");
  expect(out).toMatch(/^till: (9|10)\n.*\n✗ at most 5: violated at \d+ ms.*\n✓ ann is answered: happened\n$/);
  expect(status).toBe(1);
}, 120_000);

test("a file that cannot run is told so before any process starts", async () => {
  expect((await cluster("export const size = 3;", [])).error).toContain("exports neither a store nor a protocol");
  expect((await cluster(till("state.sum = Math.random();"), [], ["--nodes", "2"])).error).toContain(
    "names its nodes: till",
  );
  const random = till("").replace("sum: 0", "sum: Math.random()");
  expect(await cluster(random, [])).toMatchObject({ status: 1, error: expect.stringContaining("used Math.random()") });
});

test("a value keeps its spaces, and a # inside quotes begins no comment", () => {
  expect(parseCommand("put x a  b # why")).toEqual({
    kind: "request",
    operation: { kind: "put", key: "x", value: "a  b" },
  });
  expect(parseCommand('send A "#1" # why')).toEqual({ kind: "send", node: "A", message: "#1" });
  expect(() => parseCommand("send A {kind: Ping}")).toThrow("a message in JSON");
  expect(() => parseCommand("put x")).toThrow("put takes a key and a value");
});
