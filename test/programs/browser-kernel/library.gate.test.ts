/** The library in a browser's tab: it comes in parts, and every export can be used in every cell. */
import * as distlab from "distlab";
import { afterAll, afterEach, beforeEach, expect, test } from "vitest";
import { TabCompiler } from "../../../app/page/client/compiler";
import type { Message } from "../../../app/page/client/kernel";
import { TabKernel } from "../../../app/page/client/tab-kernel";
import { builtFiles } from "./workers";

const compiler = new TabCompiler(builtFiles);
afterAll(() => compiler.close());

let asked: string[];
let isOnline: boolean;
let arrival: Promise<void> | undefined;
let kernel: TabKernel;

beforeEach(() => {
  asked = [];
  isOnline = true;
  arrival = undefined;
  kernel = new TabKernel(
    {
      ...builtFiles,
      text: async (name) => {
        asked.push(name);
        if (name === "library.js" && !isOnline) throw new Error("there is no connection");
        if (name.startsWith("protocols-")) await arrival;
        return builtFiles.text(name);
      },
    },
    { compiler },
  );
});
afterEach(() => kernel.close());

async function lastOf(code: string): Promise<unknown> {
  const messages: Message[] = [];
  await kernel.execute(code, code, (message) => messages.push(message), { controls: [], repeats: null });
  return messages.at(-1)?.content;
}

const shown = (text: string): object => ({ data: { "text/plain": text } });

test("a cell that simulates and draws gets only the protocols that it names", async () => {
  const code = `import { simulate, table, twoGenerals } from "distlab";
[typeof simulate({ protocol: twoGenerals({ acknowledgements: 1 }) }), typeof table([{ a: 1 }])].join()`;
  expect(await lastOf(code)).toMatchObject(shown("object,object"));
  expect(asked.filter((name) => /^(?:library|protocols-.*)\.js$/.test(name))).toEqual(["protocols-messaging.js"]);
});

test("the first script has only the simulator, sequential code, predictions and the usual drawings", async () => {
  const files = (await builtFiles.text("cells.js")).match(/(?<="\/course\/lib\/dist\/)[^"]+(?=\.js": ?function)/g)!;
  const partOf = (file: string): string => /^(?:draw\/|course\/grading\/)?[\w-]+/.exec(file)![0];
  const drawings =
    "bundler canvas chart control drawing element machines measure narration player round show space space-time table theme timeline units verdict words";
  const others = "base course/grading/predict index sim";
  expect(new Set(files.map(partOf))).toEqual(
    new Set([...drawings.split(" ").map((name) => `draw/${name}`), ...others.split(" ")]),
  );
});

const parts = Object.entries<string[]>(JSON.parse(await builtFiles.text("library-parts.json")));

test.each(parts.filter(([part]) => part !== "library"))("%s has all that its exports need", async (_, names) => {
  const code = `import { ${names} } from "distlab";\n[${names}].filter((value) => value !== undefined).length`;
  expect(await lastOf(code)).toMatchObject(shown(String(names.length)));
  expect(asked).not.toContain("library.js");
});

test("a cell that is stopped while it waits for a part leaves the variables as they are", async () => {
  await lastOf("const kept = 7;");
  arrival = new Promise(() => undefined);
  const waiting = lastOf('import { raft } from "distlab";\ntypeof raft');
  await expect.poll(() => asked).toContain("protocols-raft.js");
  await kernel.interrupt();
  expect(await waiting).toMatchObject({ evalue: "the cell was stopped." });
  expect(await lastOf("kept")).toMatchObject(shown("7"));
});

test("a cell that searches gets them, and so does one that names no export", async () => {
  const code =
    'import { explore, twoGenerals } from "distlab";\ntypeof explore({ protocol: twoGenerals({ acknowledgements: 1 }) })';
  expect(await lastOf(code)).toMatchObject(shown("object"));
  await kernel.restart();
  const names = `import * as lab from "distlab";
Object.entries(lab).filter(([, value]) => value !== undefined).map(([name]) => name).sort().join(" ")`;
  expect(await lastOf(names)).toMatchObject(shown(Object.keys(distlab).toSorted().join(" ")));
  expect(asked.filter((name) => name === "library.js")).toHaveLength(2);
});

test("without a connection the cell says so, and it runs when there is one again", async () => {
  const code = 'import { models } from "distlab";\ntypeof models';
  isOnline = false;
  expect(await lastOf(code)).toMatchObject({ evalue: "there is no connection" });
  isOnline = true;
  expect(await lastOf(code)).toMatchObject(shown("object"));
});
