/** Links that carry a cell's code: short, of harmless letters, and readable for ever. */
import { deflateRawSync } from "node:zlib";
import { expect, test } from "vitest";
import { encodeLink, decodeLink } from "../../../app/page/model/share-link";
import { parseLinkAddress } from "../../../app/page/model/link-address";

const original = Array.from({ length: 30 }, (_, at) => `const line${at} = simulate({ seed: ${at} });`).join("\n");
const edited = original
  .replace("seed: 3 }", "seed: 417, loss: 0.3 }")
  .replace("const line5", "// Zoë: »why?«\nconst line5");
const seed = { control: "slider", label: "seed", initial: 1, value: 417 };

const read = (hash: string, text: string | undefined) =>
  decodeLink(parseLinkAddress(hash)!, () => (text === undefined ? [] : [text]));

const byHand = (content: unknown): string => `run-4-a_${deflateRawSync(JSON.stringify(content)).toString("base64url")}`;

test.each([
  ["an edited cell", original, edited],
  ["an unedited one", original, original],
  ["an emptied one", original, ""],
  ["one that the course does not have", "", "const mine = 1;\n\nmine"],
  ["one that was written anew", original, "const mine = 1;"],
])("%s comes out as it went in, with its controls", async (_, course, source) => {
  const hash = await encodeLink({ cells: [{ cell: "two-bobs", original: course, source, controls: [seed] }] });
  expect(hash).toMatch(/^[A-Za-z0-9_-]+$/);
  expect(await read(`#${hash}`, course)).toEqual({
    cells: [{ cell: "two-bobs", original: course, source, controls: [seed] }],
    appliesCleanly: true,
  });
});

test("only the difference is sent", async () => {
  const hash = await encodeLink({ cells: [{ cell: "two-bobs", original, source: edited, controls: [] }] });
  expect(hash.length).toBeLessThan(200);
});

test("a link of the first version still opens, also where the course has changed the cell and kept its earlier text", async () => {
  const hash = "code-1-two-bobs_i1bKyjbKK1DSiY421DHSiVZKzs8rLlFIUrBVMLZWio2NjQUA";
  expect(await read(hash, "const a = 1;\nconst b = 2;")).toMatchObject({
    cells: [{ cell: "two-bobs", source: "const a = 1;\nconst b = 3;" }],
  });
  const renewed = await decodeLink(parseLinkAddress(hash)!, () => ["const all = 0;", "const a = 1;\nconst b = 2;"]);
  expect(renewed).toMatchObject({ appliesCleanly: true, cells: [{ source: "const a = 1;\nconst b = 3;" }] });
});

test("when the course has changed the cell, what was written can still be read", async () => {
  const hash = await encodeLink({ cells: [{ cell: "two-bobs", original, source: edited, controls: [seed] }] });
  for (const text of [original.replace("line7", "another"), undefined]) {
    const { appliesCleanly, cells } = await read(hash, text);
    const { source, controls } = cells[0]!;
    expect({ appliesCleanly, controls }).toEqual({ appliesCleanly: false, controls: [] });
    expect(source).toBe(
      "const line3 = simulate({ seed: 417, loss: 0.3 });\nconst line4 = simulate({ seed: 4 });\n// Zoë: »why?«",
    );
  }
});

test.each([
  ["cut by a chat", (hash: string) => hash.slice(0, -12), "part of it is missing or damaged"],
  ["without any code", (hash: string) => hash.replace(/_.*/, "_"), "part of it is missing or damaged"],
  ["from the future", (hash: string) => hash.replace("code-4", "code-5"), "made by a newer version"],
])("a link %s says so", async (_, change, why) => {
  const hash = await encodeLink({ cells: [{ cell: "two-bobs", original, source: edited, controls: [] }] });
  await expect(read(change(hash), original)).rejects.toThrow(why);
});

test("more code than any notebook has is neither sent nor unpacked", async () => {
  const source = "x".repeat(5_000_000);
  const sent = encodeLink({ cells: [{ cell: "two-bobs", original: "", source, controls: [] }] });
  await expect(sent).rejects.toThrow("a link can hold 200,000");
  await expect(read(byHand({ cells: [["two-bobs", "", [[0, 0, [source]]]]] }), original)).rejects.toThrow("damaged");
});

test.each([
  { cells: [] },
  { cells: [["a", 5, []]] },
  { cells: [["a", null, [], [null]]] },
  { cells: [["a", null, []]], title: {} },
  { cells: [["a", null, []]], run: { output: 0, changes: "crash", checksum: "" } },
])("%j is damaged", (content) => expect(read(byHand(content), original)).rejects.toThrow("damaged"));

test("a run of the course's own cell is plain data, and opens whatever the cell's text is by now", async () => {
  const run = { output: 0, changes: [{ at: 301, kind: "crash", node: "C" }], checksum: "abcde" } as const;
  const hash = await encodeLink({ cells: [{ cell: "cut", original, source: original, controls: [] }], run });
  expect(hash).toMatch(/^run-4-cut_[\w-]{100,160}$/);
  expect(await read(hash, edited)).toEqual({
    cells: [{ cell: "cut", original: edited, source: edited, controls: [] }],
    run,
    appliesCleanly: true,
  });
});

test.each(["#cell-two-bobs", "#section-one-row", "#/05-two-generals", "", "#code-1-two-bobs", "#code-1-a_b%20c"])(
  "%j is no code",
  (hash) => expect(parseLinkAddress(hash)).toBeNull(),
);
