/** The cell that feedback prints for a failing run is one that can be pasted: it runs, and shows that run. */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { replayText } from "../../../lib/course/grading/feedback/replay-text";
import { startSharingKernel, type SharingKernel } from "../../support/shared-compiler";

const repository = fileURLToPath(new URL("../../..", import.meta.url));
const id = "40-counting/once";

/** A client sends one message, which the network duplicates. */
const checks = `import { always, grading } from "distlab";
const client = { name: "client", start: (_self, _saved, out) => (out.send("server", { kind: "Add" }), {}), onMessage() {} };
const server = (answer) => ({ name: "server", start: () => ({ count: 0 }), onMessage: answer.handler("receive") });
export default grading.exercise({
  kind: "write", exports: ["receive"], hints: ["Look.", "Remember."], difference: "",
  checks: [
    grading.example({ name: "there is a handler", points: 1, run: (answer) => void answer.handler("receive") }),
    grading.seeds({ name: "it counts once", points: 1, seeds: 1, simulate: (answer) => ({
      run: (seed) => ({
        protocol: { client, server: server(answer) },
        network: { duplication: 1 },
        properties: [always("once", (world) => (world.state("server")?.count ?? 0) < 2 || "twice with seed " + seed)],
      }),
    }) }),
  ],
});`;
const answer = "function receive(state: { count: number }) { state.count += 1; }";

const root = mkdtempSync(join(tmpdir(), "distlab-replay-"));
let kernel: SharingKernel;

/** A course of one exercise, whose answer is wrong. */
beforeAll(async () => {
  for (const name of ["lib", "node_modules", "package.json"]) symlinkSync(join(repository, name), join(root, name));
  mkdirSync(join(root, "notebooks"));
  for (const folder of ["exercises", "test/exercises"])
    mkdirSync(join(root, folder, "40-counting"), { recursive: true });
  writeFileSync(join(root, `test/exercises/${id}.ts`), "/** Count once. */\nexport function receive() {}");
  writeFileSync(join(root, `test/exercises/${id}.checks.ts`), checks);
  writeFileSync(join(root, `exercises/${id}.ts`), `export ${answer}`);
  kernel = await startSharingKernel({ cwd: root });
});
afterAll(async () => {
  await kernel.shutdown();
  rmSync(root, { recursive: true, force: true });
});

interface Shown {
  readonly text: string;
  readonly types: readonly string[];
}

async function shownBy(code: string): Promise<Shown> {
  const { status, outputs } = await kernel.execute(code);
  const data = outputs.flatMap((output) => ("data" in output ? [output.data] : []));
  const text = data.map((bundle) => String(bundle["text/plain"] ?? "")).join("\n");
  expect([status, outputs.filter(({ output_type: type }) => type === "error")]).toEqual(["ok", []]);
  return { text, types: data.flatMap((bundle) => Object.keys(bundle)) };
}

/** The cell among the words of a check. */
function cellIn(text: string): string {
  const [, rest = ""] = text.split("To replay it in a notebook cell:\n");
  const lines = rest.split("\n");
  const cell = lines.slice(0, lines.indexOf("")).map((line) => line.trim());
  return cell.join("\n");
}

const last = /[23]\. server receives .*Add.* from client/;

describe("the cell that is printed", () => {
  test("for an answer in its file shows the same run, whole, with its diagram", async () => {
    const checked = await shownBy(`import { check } from "distlab";\nawait check("${id}");`);
    const again = await shownBy(cellIn(checked.text));
    expect(checked.text).toMatch(last);
    expect(again.text).toMatch(last);
    expect(again.types).toEqual(expect.arrayContaining(["image/svg+xml"]));
    expect(again.text).not.toContain("To replay it");
  });

  test("for an answer in a cell names what is declared there", async () => {
    const checked = await shownBy(`${answer}\nimport { check } from "distlab";\nawait check("${id}", { receive });`);
    expect(cellIn(checked.text)).toContain("implementation: { receive }");
    expect((await shownBy(cellIn(checked.text))).text).toMatch(last);
  });

  test("for other seeds shows a run of these seeds", async () => {
    const cell = replayText({ id, number: 2, seedOffset: 12_345, place: "file", exports: ["receive"] });
    expect((await shownBy(cell)).text).toMatch(/twice with seed 12346/);
  });

  test("says that a check passes, and which checks there are", async () => {
    expect((await shownBy(`import { replay } from "distlab";\nawait replay("${id}", 1);`)).text).toMatch(
      /✓ there is a handler/,
    );
    const { outputs } = await kernel.execute(`await replay("${id}", 9);`);
    expect(JSON.stringify(outputs)).toContain("it must be a whole number from 1 to 2");
  });
});
