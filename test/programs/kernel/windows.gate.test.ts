/**
 * Interrupts as on Windows, where no signal can end a cell's code: the inspector does, and then no `catch` and no
 * `finally` runs, neither the cell's nor the kernel's.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { gone } from "../../support/processes";
import { errorOf, nextMessage, printed, useKernel, valueText, whenReady } from "./support";

const asWindows = `--require ${JSON.stringify(join(import.meta.dirname, "as-windows.cjs"))}`;
const kernel = useKernel({ env: { NODE_OPTIONS: asWindows } });
const interruptSoon = (): void => void setTimeout(() => void kernel().interrupt(), 300);

test("the kernel takes this system for Windows", async () => {
  expect(valueText(await kernel().execute("process.platform"))).toBe("win32");
});

test.each([
  ["an endless loop", 'console.log("ready"); for (;;);'],
  ["the drawing of a value", '({ toMimeBundle() { console.log("ready"); for (;;); } })'],
  ["the drawing of a value that was awaited", 'await null;\n({ toMimeBundle() { console.log("ready"); for (;;); } })'],
])("%s ends", async (_name, code) => {
  const ended = whenReady(kernel(), code, () => void kernel().interrupt());
  expect(errorOf(await ended)).toMatchObject({ ename: "Interrupted" });
  expect(valueText(await kernel().execute("1 + 1"))).toBe("2");
});

/** Sends a request, and waits until the kernel is idle again. @returns the message of the given type that came before */
async function answered(type: string, content: object, awaited: string): Promise<Record<string, unknown>> {
  const answer = nextMessage(kernel(), ({ header }) => header.msg_type === awaited);
  const { header } = kernel().channels.request("shell", { type, content: content as never });
  const idle = nextMessage(
    kernel(),
    ({ parent_header: parent, content: said }) => parent.msg_id === header.msg_id && said["execution_state"] === "idle",
  );
  interruptSoon();
  await idle;
  return (await answer).content;
}

test("a question to the library ends, and the page is told", async () => {
  const never = 'Object.assign(globalThis, { [Symbol.for("distlab.whatIf")]: () => { for (;;); } });';
  await kernel().execute(never);
  const question = { comm_id: "q", target_name: "distlab.what-if", data: {} };
  expect(await answered("comm_open", question, "comm_close")).toEqual({ comm_id: "q", data: {} });
  expect(valueText(await kernel().execute("1 + 1"))).toBe("2");
});

test("an expression beside a cell ends, and the cell has its reply", async () => {
  const content = { code: "3", user_expressions: { endless: "(() => { for (;;); })()" } };
  expect(await answered("execute_request", content, "execute_reply")).toMatchObject({ status: "ok" });
  expect(valueText(await kernel().execute("1 + 1"))).toBe("2");
});

test("a command is ended with all that it has started", async () => {
  const folder = mkdtempSync(join(tmpdir(), "distlab-taskkill-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  // What Windows' own program does with these options.
  const program = '#!/bin/sh\n[ "$1 $3 $4" = "/pid /t /f" ] && pkill -KILL -P "$2"; kill -KILL "$2"\n';
  writeFileSync(join(folder, "taskkill"), program, { mode: 0o755 });
  const paths = `process.env.PATH = ${JSON.stringify(`${folder}:`)} + process.env.PATH;`;
  await kernel().execute(`${paths} process.env.comspec = "/bin/sh";`);
  const ended = whenReady(kernel(), "!sh -c 'echo $$ ready; exec sleep 1000'; true", () => void kernel().interrupt());
  const [, pid] = /^(\d+) ready/.exec(printed(await ended)) ?? [];
  expect(Number(pid)).toBeGreaterThan(0);
  await gone(Number(pid));
});
