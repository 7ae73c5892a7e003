/** `distlab cluster` with a file of one's own, through the built command line: a forgetful store, and a protocol. */
import { expect, test } from "vitest";
import { cluster, solution } from "./own-cluster";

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
});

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
});

test("a file that cannot run is told so before any process starts", async () => {
  expect((await cluster("export const size = 3;", [])).error).toContain("exports neither a store nor a protocol");
  expect((await cluster(till("state.sum = Math.random();"), [], ["--nodes", "2"])).error).toContain(
    "names its nodes: till",
  );
  const random = till("").replace("sum: 0", "sum: Math.random()");
  expect(await cluster(random, [])).toMatchObject({ status: 1, error: expect.stringContaining("used Math.random()") });
});
