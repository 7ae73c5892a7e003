/** What TypeScript says about an answer: an answer may print, and has nothing else of Node's. */
import { createRequire } from "node:module";
import { join } from "node:path";
import type * as distlab from "distlab";
import { describe, expect, test } from "vitest";

const root = join(import.meta.dirname, "../../..");
const { grading } = createRequire(__filename)(join(root, "lib/dist/index.js")) as typeof distlab;
const answer = join(root, "exercises", "01-why-distribute", "not-written.ts");
const said = async (text: string): Promise<readonly string[]> =>
  (await grading.diagnose(root, answer, text)).map(({ line, message }) => `${line}: ${message}`);

test("an answer that prints is not told that there is no console", async () => {
  expect(await said('console.log("so far", 1);\nconsole.table([1]);\nexport {};\n')).toEqual([]);
});

test("an answer may copy with structuredClone", async () => {
  expect(await said("export const n: number = structuredClone({ n: 1 }).n;\n")).toEqual([]);
});

test("what a learner's editor accepts is no error", async () => {
  const text = `export const found = (given: readonly (number | undefined)[]): readonly number[] =>
  given.filter((one) => one !== undefined).toSorted();\n`;
  expect(await said(text)).toEqual([]);
  expect(await said(text.replace(".toSorted()", "").replace("!== undefined", "!== 1"))).toHaveLength(1);
});

test("an answer may group, and use iterator helpers and set operations", async () => {
  const text = "export const odd = Object.groupBy(new Set([1]).union(new Set([2])).keys().drop(1), (n) => n % 2)[1];\n";
  expect(await said(text)).toEqual([]);
});

test("an answer may index a list or a record as the chapters do", async () => {
  const text = `export const has = (log: { term: number }[], match: Record<string, number>, n: number) =>
  log[n - 1].term === 2 && match["B"] >= n;\n`;
  expect(await said(text)).toEqual([]);
  expect(await said(text.replace("[n - 1]", ".at(-1)"))).toEqual(["2: Object is possibly 'undefined'."]);
});

test("an answer that asks for what it is not given is told so", async () => {
  const found = await said("export const home = process.env;\nconsole.shout();\n");
  expect(found).toHaveLength(2);
  expect(found[0]).toMatch(/^1: Cannot find name 'process'/);
  expect(found[1]).toMatch(/^2: Property 'shout' does not exist/);
});

describe("a forgotten yield*", () => {
  const inMain = (body: string): string => `import type { SequentialNode, Steps } from "distlab";
declare const [node, ids, kept]: [SequentialNode, number[], Steps[]];
declare function isAllowed(id?: number): Steps<boolean>;
function* pay(_id?: number) { yield* node.sleep(1); }
export function* main(): Steps<unknown> {
${body}
return 0;
}`;

  test.each([
    ['node.call("mail", { kind: "send" });', "node.call(…) is created but never run"],
    ["pay();", "pay(…) is created but never run"],
    ["ids.length > 0 && pay();", "pay(…) is created"],
    ["ids.forEach((id) => pay(id));", "pay(…) is created"],
    ["ids.map((id) => pay(id));", "pay(…) is created"],
    ["if (isAllowed()) return 1;", "isAllowed(…) is not run, so as a condition it is always true"],
    ["while (ids.length > 0 && !isAllowed()) yield* pay();", "isAllowed(…) is not run"],
    ["yield* node.sleep(isAllowed() ? 1 : 2);", "isAllowed(…) is not run"],
    ["if (ids.some((id) => isAllowed(id))) return 1;", "isAllowed(…) is not run"],
    ["const allowed = isAllowed(); if (allowed) return 1;", "allowed is a call that has not run"],
    ["if (ids.length > 0) return pay();", "pay(…) is not run, so the caller gets the call itself"],
    ["function* settle() { return ids.length > 0 ? isAllowed() : false; }", "isAllowed(…) is not run, so the caller"],
    ["const known = isAllowed(); if (known !== null) return 1;", "known is a call that has not run"],
    ["if (isAllowed() === undefined) return 1;", "isAllowed(…) is not run, so this uses the call itself"],
    ["const paid = pay();", "pay(…) is created but never run"],
    ["const allowed = isAllowed(); console.log({ allowed });", "isAllowed(…) is created"],
    ["const note = (what: unknown) => `got ${what}`; note(isAllowed());", "isAllowed(…) is created"],
    ["const calls = []; calls.push(pay()); yield* node.sleep(calls.length);", "pay(…) is created"],
    ["const calls = ids.map((id) => pay(id));", "pay(…) is created"],
    ["async function buy() { await pay(); ids.push(await pay()); }", "await does not run this call. Write yield*"],
    ["yield* node.local(() => pay());", "The result of this yield* is another call"],
  ])("is found at its line: %s", async (body, text) => {
    expect(await said(inMain(body))).toEqual([expect.stringContaining(`6: ${text}`)]);
  });

  test("is not seen in a call that is run, kept for later or discarded on purpose", async () => {
    const body = `const later = pay(); kept.push(pay()); kept.pop(); void pay();
      let pending: Steps | undefined = pay(); if (pending) yield* pending;
      function plain() { return pay(); } yield* plain();
      function* prepare(): Steps<Steps> { return pay(); } yield* yield* prepare();
      function* run(steps: any) { yield* steps; } yield* run(pay());
      const calls = []; calls.push(pay()); yield* node.all(calls);
      const alias = kept; alias.push(pay()); const job = { steps: pay() }; yield* job.steps;
      if (kept[0] === later) return yield* pay();
      if (yield* isAllowed()) yield* node.all([later, ...ids.map((id) => pay(id))]);`;
    expect(await said(inMain(body))).toEqual([]);
  });
});

describe("a character that looks like code", () => {
  test.each([
    ["“Reply”", 'the typographic quote “ (U+201C) is not allowed in code; write " instead'],
    ['"Reply”', 'the typographic quote ” (U+201D) is not allowed in code; write " instead'],
    ["‘Reply’", "the typographic quote ‘ (U+2018) is not allowed in code; write ' instead"],
    ["3 – 1", "the dash – (U+2013) is not allowed in code; write - instead"],
    ["[…[1]]", "the character … (U+2026) is not allowed in code; write ... instead"],
    ["[1，2]", "the character ， (U+FF0C) is not allowed in code; write , instead"],
    ["1\u2060 + 1", "the invisible character U+2060 is not allowed in code; delete it"],
  ])("is named, without the errors that follow from it: %s", async (code, message) => {
    expect(await said(`// “allowed”\nexport const value = ${code};\n`)).toEqual([`2: ${message}`]);
  });

  test("is not blamed inside a string", async () => {
    expect(await said('export const value: number = "it’s “fine”";\n')).toEqual([
      expect.stringContaining("Type 'string'"),
    ]);
  });
});
