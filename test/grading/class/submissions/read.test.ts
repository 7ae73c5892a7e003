/** Whose a file is, which of several counts, and that everything else is named. Nothing is judged here. */
import { chmodSync, mkdirSync, readFileSync, utimesSync } from "node:fs";
import { basename, join } from "node:path";
import { runInNewContext } from "node:vm";
import { gzipSync } from "node:zlib";
import { transformSync } from "esbuild";
import { expect, test } from "vitest";
import { exerciseIds } from "../../../../lib/course/grading/loader";
import { readSubmissions } from "../../../../app/classroom/submissions/read";
import type { ClassSubmissions } from "../../../../app/classroom/submissions/read";
import { tar } from "../../hostile/tar";
import { half, handedIn, id, notebookOf, right, root, stub, zipOf } from "./class";
import type { Files } from "./class";
import { readTar } from "../../../../app/classroom/submissions/tar";
import { textFromHtml } from "../../../../app/classroom/submissions/extract-code";

const other = "05-two-generals/idempotent-receiver";
const read = (paths: readonly string[], exercises?: readonly string[]): Promise<ClassSubmissions> =>
  readSubmissions(paths, { root, ids: exerciseIds(root), ...(exercises === undefined ? {} : { exercises }) });
const plain = (text: string): string => text.replaceAll("export ", "").trim();
const known = new Map([right, half, stub].map((text, index) => [plain(text), ["right", "half", "stub"][index]]));

/** By learner, what counts as the answer. */
const answersOf = ({ submissions }: ClassSubmissions): Readonly<Record<string, string>> =>
  Object.fromEntries(
    submissions.map(({ learner, answers }) => {
      const text = answers.find((answer) => answer.id === id)?.source;
      return [learner, text === undefined ? "none" : (known.get(plain(Buffer.from(text).toString())) ?? "another")];
    }),
  );
const wordsOf = ({ submissions, remarks }: ClassSubmissions): string =>
  [...remarks, ...submissions.flatMap((one) => [...one.problems, ...one.remarks])].join("\n");

const file = "find-disagreement.ts";
const draft = "function findDisagreement() { return [7]; }";

test.each<[string, Files, string, RegExp]>([
  [
    "an answer before a stub",
    { [`a/${file}`]: stub, [`b/${file}`]: half },
    "half",
    /b\/find.* counts; not a\/find.*, which is the unchanged stub/,
  ],
  [
    "a stub that was only formatted",
    { [`a/${file}`]: `${stub.replaceAll("  ", "\t")}// done\n`, [`b/${file}`]: half },
    "half",
    /unchanged stub/,
  ],
  [
    "not what was put aside",
    { [`backup/${file}`]: right, [file]: half },
    "half",
    /not backup\/find.*, which was put aside/,
  ],
  ["not a copy", { "Copy of find-disagreement.ts": right, [file]: half }, "half", /which was put aside/],
  [
    "the latest attempt",
    { [`try1/${file}`]: right, [`try2/${file}`]: half, [`try10/${file}`]: right },
    "right",
    /try10\/find.* counts; not try2\/find.*, which is an earlier attempt/,
  ],
  ["the latest download", { [file]: half, "find-disagreement (1).ts": right }, "right", /earlier attempt/],
  [
    "the latest date in a name",
    { [`2026-01-31/${file}`]: half, [`2026-02-01/${file}`]: right },
    "right",
    /earlier date/,
  ],
  [
    "an answer in a notebook before a stub",
    { [file]: stub, "05.ipynb": notebookOf(right) },
    "right",
    /05.ipynb, the cells tagged .* counts; not find/,
  ],
  [
    "an answer in a file before a stub in a notebook",
    { [file]: right, "05.ipynb": notebookOf(stub) },
    "right",
    /not 05.ipynb/,
  ],
  [
    "not the course's own solution",
    { [`solutions/${id}.ts`]: right, [`exercises/${id}.ts`]: stub },
    "stub",
    /^The course's own solutions, in solutions\/, do not count$/m,
  ],
  [
    "an own answer in solutions/",
    { [`solutions/${id}.ts`]: half, [`exercises/${id}.ts`]: stub },
    "half",
    /unchanged stub/,
  ],
  [
    "what is called so",
    { "ada-find-disagreement.ts": half, [file]: right },
    "right",
    /could be something else by its name/,
  ],
  [
    "another name before a stub",
    { "ada-find-disagreement.ts": half, [file]: stub },
    "half",
    /ada-find-disagreement.ts counts, although/,
  ],
  ["not an empty file", { [file]: "// later\n", [`old/${file}`]: stub }, "stub", /which is empty/],
  ["the final one", { [`final/${file}`]: half, [`v12/${file}`]: right }, "half", /earlier attempt/],
  [
    "a tenth download",
    { "find-disagreement (10).ts": half, "find-disagreement-9.ts": right },
    "half",
    /earlier attempt/,
  ],
  [
    "an attempt before a date",
    { [`try2/${file}`]: half, [`try1/2026-02-01/${file}`]: right },
    "half",
    /earlier attempt/,
  ],
  ["not a later attempt that was put aside", { [`old/try2/${file}`]: right, [file]: half }, "half", /put aside/],
  [
    "the shorter name, if nothing else differs",
    { [`aa/${file}`]: right, [`b/${file}`]: half },
    "half",
    /nothing tells which is newer/,
  ],
  ["the same text twice", { [file]: right, [`more/${file}`]: right }, "right", /has the same text/],
  [
    "a file before a draft outside the tagged cell",
    { [file]: half, "05.ipynb": notebookOf(stub).replace("1 + 1", draft) },
    "half",
    /which has no answer in a tagged cell/,
  ],
])("of several answers counts %s", async (_name, files, expected, remark) => {
  const asFolder = await read([
    handedIn(Object.fromEntries(Object.entries(files).map(([path, text]) => [`ada/${path}`, text]))),
  ]);
  const asArchive = await read([handedIn({ "ada.zip": zipOf(files as Record<string, string>), "bob.ts": "x" })]);
  expect(answersOf(asFolder)).toEqual({ ada: expected });
  expect(answersOf(asArchive)).toMatchObject({ ada: expected });
  for (const all of [asFolder, asArchive]) expect(wordsOf(all)).toMatch(remark);
});

test("of files that differ in nothing else the newest counts", async () => {
  const folder = handedIn({ [`ada/a/${file}`]: half, [`ada/b/${file}`]: right });
  utimesSync(join(folder, "ada/a", file), 1_800_000_000, 1_800_000_000);
  const all = await read([folder]);
  expect(answersOf(all)).toEqual({ ada: "half" });
  expect(wordsOf(all)).toMatch(/a\/find.* counts; not b\/find.*, which is older/);
});

test("a loose file leaves a class a class", async () => {
  const all = await read([
    handedIn({ [`ada/${file}`]: right, [`bob/${file}`]: half, [file]: stub, "grades.csv": "ada;1" }),
  ]);
  expect(answersOf(all)).toEqual({ ada: "right", bob: "half" });
  expect(all.remarks).toEqual([
    expect.stringMatching(/^find-disagreement.ts lies beside the learners' folders/),
    expect.stringMatching(/^grades.csv was not read/),
  ]);
});

test.each<[string, Files]>([
  ["with the course's folders", { [`exercises/${id}.ts`]: right, [`backup/${file}`]: half }],
  ["with attempts only", { [`try1/${file}`]: half, [`try2/${file}`]: right }],
  ["with a folder of notes", { [file]: right, [`more/${file}`]: stub, "notes/plan.md": "x" }],
])("a folder %s is one learner's", async (_name, files) => {
  const folder = handedIn(files);
  expect(answersOf(await read([folder]))).toEqual({ [basename(folder)]: "right" });
});

test("learners' folders that are given one by one are the same class", async () => {
  const folder = handedIn({
    [`ada/${file}`]: right,
    [`bob/homework/${file}`]: half,
    "cid.zip": zipOf({ [file]: right }),
  });
  const expected = { ada: "right", bob: "half", cid: "right" };
  expect(answersOf(await read([folder]))).toEqual(expected);
  expect(answersOf(await read(["ada", "bob", "cid.zip"].map((name) => join(folder, name))))).toEqual(expected);
});

test.each<[string, Files, object]>([
  [
    "Canvas",
    {
      "lovelaceada_123_458_find-disagreement.ts": right,
      "lovelaceada_123_459_notes.pdf": "x",
      "boolegeorge_LATE_124_460_find-disagreement-1.ts": half,
      "curiemarie_125_text.html": "x",
      "anon_aB3x9_461_find-disagreement.ts": right,
    },
    { lovelaceada_123: "right", boolegeorge_124: "half", curiemarie_125: "none", anon_aB3x9: "right" },
  ],
  [
    "Moodle",
    {
      [`Ada Lovelace_12345_assignsubmission_file_/${file}`]: right,
      "Ada Lovelace_12345_assignsubmission_onlinetext_/onlinetext.html": "x",
      [`Zoë O'Neil_12346_assignsubmission_file/${file}`]: half,
      [`George Boole_12347_assignsubmission_file_${file}`]: right,
    },
    { "Ada Lovelace_12345": "right", "Zoë O'Neil_12346": "half", "George Boole_12347": "right" },
  ],
  [
    "Gradescope",
    {
      [`submission_1/${file}`]: right,
      [`submission_2/${file}`]: half,
      "submission_metadata.yml":
        "submission_1:\n  :submitters:\n  - :name: Ada Lovelace\n    :sid: '0012'\n    :email: ada@uni.edu\n" +
        "submission_2:\n  :submitters:\n  - :name: Bob\n    :email: bob@uni.edu\n  - :name: Cid\n    :sid: '14'\n",
    },
    { "Ada Lovelace_0012": "right", "Bob_bob@uni.edu": "half", Cid_14: "half" },
  ],
])("a download from %s is read by learner, as a folder and as it comes", async (_name, files, expected) => {
  const archive = zipOf(files as Record<string, string>);
  const wrapped = zipOf(
    Object.fromEntries(Object.entries(files).map(([path, text]) => [`export/${path}`, text as string])),
  );
  const folder = handedIn({ "in/submissions.zip": archive, "wrapped.zip": wrapped });
  expect(answersOf(await read([handedIn(files)]))).toEqual(expected);
  for (const path of ["in", "in/submissions.zip", "wrapped.zip"]) {
    expect([path, answersOf(await read([join(folder, path)]))]).toEqual([path, expected]);
  }
});

test("two downloads in one folder are one class", async () => {
  const moodle = (name: string, text: string): Files => ({ [`${name}_assignsubmission_file_/${file}`]: text });
  const groups = { monday: { ...moodle("Ada_1", right), ...moodle("Bob_2", half) }, tuesday: moodle("Cid_3", right) };
  const files = Object.entries(groups).flatMap(([group, all]) =>
    Object.entries(all).map(([path, text]) => [`${group}/${path}`, text] as const),
  );
  const more = zipOf({ [`Eve_4_assignsubmission_file_${file}`]: half, [`Fay_5_assignsubmission_file_${file}`]: half });
  const all = await read([handedIn({ ...Object.fromEntries(files), "friday.zip": more })]);
  expect(answersOf(all)).toEqual({ Ada_1: "right", Bob_2: "half", Cid_3: "right", Eve_4: "half", Fay_5: "half" });
});

test("archives are read by their content, also one inside another", async () => {
  const packed = tar({ [`${"long/".repeat(30)}${file}`]: right });
  const all = await read([
    handedIn({
      "a.tar": packed,
      "b.tar.gz": gzipSync(packed),
      "c.TGZ": gzipSync(packed),
      "d.ZIP": zipOf({ [file]: right }),
      "e.zip": zipOf({ "work.zip": zipOf({ [file]: right }), "notes.txt": "x" }),
      [`f/homework.tar`]: packed,
    }),
  ]);
  expect(answersOf(all)).toEqual({ a: "right", b: "right", c: "right", d: "right", e: "right", f: "right" });
});

test("programs are read in whatever letters they were saved, and a guess is told", async () => {
  const text = `${right}// é\n`;
  const all = await read([
    handedIn({
      [`utf8/${file}`]: Buffer.from(`\ufeff${text}`),
      [`utf16/${file}`]: Buffer.from(`\ufeff${text}`, "utf16le"),
      [`windows/${file}`]: Buffer.from(text, "latin1"),
    }),
  ]);
  const sources = all.submissions.map(({ answers }) =>
    Buffer.from(answers[0]!.source).toString().replace("\ufeff", ""),
  );
  expect(sources).toEqual([text, text, text.replace("é", "\uFFFD")]);
  expect(wordsOf(all)).toMatch(/^find-disagreement.ts is not UTF-8, so some letters were read as/);
});

test.each([id, "find-disagreement", " Find-Disagreement "])("a cell with the tag %j is an answer", async (tag) => {
  const notebook = notebookOf(right).replace(id, tag);
  expect(answersOf(await read([handedIn({ "eve.ipynb": notebook })]))).toEqual({ eve: "right" });
});

test("what cannot be judged is a row that says why, and what to hand in", async () => {
  const bomb = gzipSync(Buffer.alloc(130 * 1024 * 1024));
  const deep = zipOf({ "b.zip": zipOf({ "c.zip": zipOf({ "d.zip": zipOf({ [file]: right }) }) }) });
  const files = { "a.rar": "Rar!", "b.7z": "7z", "c.pdf": "%PDF", "d.zip": "no zip", "e.tgz": bomb, "f.zip": deep };
  const began = performance.now();
  const all = await read([handedIn({ ...files, "g/": null, "h.ts": { link: `z/${file}` }, [`z/${file}`]: right })]);
  expect(performance.now() - began).toBeLessThan(20_000);
  expect(all.submissions.map(({ learner }) => learner)).toEqual([..."abcdefghz"]);
  const said = all.submissions.map(({ problems }) => problems.join("; "));
  const reasons = [
    "a.rar",
    "b.7z",
    "c.pdf",
    "no .zip or .tar",
    "more than 128 MB",
    "archive in an archive",
    "nothing was handed in",
    "symbolic link",
  ];
  for (const [index, reason] of reasons.entries()) {
    expect(said[index]).toContain(reason);
    expect(said[index]).toContain("Hand in find-disagreement.ts, alone or in a .zip archive");
  }
  expect(said.at(-1)).toBe("");
});

test.each([
  ["{}", "eve.ipynb is not a notebook: its nbformat is null, and 4 is expected"],
  ["{\n<<<<<<< HEAD\n", "eve.ipynb has two conflicting versions from a merge (line 2)"],
])("the damaged notebook %j is named with its fault", async (text, problem) => {
  const { submissions } = await read([handedIn({ [`eve/${file}`]: right, "eve/eve.ipynb": text })]);
  expect(submissions[0]!.problems).toEqual([`not read: ${problem}`]);
});

test("a folder that may not be read is told by name", async () => {
  const folder = handedIn({ [`ada/${file}`]: right, [`bob/${file}`]: right, "ada/secret/a.ts": "x" });
  for (const name of ["bob", "ada/secret"]) chmodSync(join(folder, name), 0);
  const all = await read([folder]);
  for (const name of ["bob", "ada/secret"]) chmodSync(join(folder, name), 0o700);
  expect(all.submissions.map(({ learner }) => learner)).toEqual(["ada", "bob"]);
  // The superuser may read everything.
  if (process.getuid?.() !== 0) expect(wordsOf(all)).toMatch(/not read: secret may not be read.*permissions/);
});

test("litter is summed up in one line, whatever its depth", async () => {
  const all = await read([
    handedIn({
      ".DS_Store": "x",
      [`ada/a/b/c/d/e/f/g/h/${file}`]: right,
      "ada/.DS_Store": "x",
      "ada/node_modules/x/find-disagreement.ts": half,
      "bob.zip": zipOf({ [file]: right, "__MACOSX/._find-disagreement.ts": "\0" }),
    }),
  ]);
  expect(answersOf(all)).toEqual({ ada: "right", bob: "right" });
  expect(wordsOf(all)).toBe("Ignored system and tool files: .DS_Store (2), __MACOSX (1), node_modules (1)");
});

test("names that differ in capital letters or in how accents are stored are two learners", async () => {
  const [composed, apart] = ["Zoë".normalize("NFC"), "Zoë".normalize("NFD")];
  const names = ["Ada", "ada", composed, apart].map((name, index) => `${index}/${name}/${file}`);
  const folder = handedIn(Object.fromEntries(names.map((name) => [name, right])));
  const all = await read(names.map((name) => join(folder, name, "..")));
  expect(new Set(all.submissions.map(({ learner }) => learner)).size).toBe(4);
  expect(all.remarks.filter((remark) => remark.includes("are two learners"))).toHaveLength(2);
});

test("a copy of the whole course is read where learners write", async () => {
  const copy = {
    "notebooks/05-two-generals.ipynb": notebookOf("1").replaceAll(id, "none"),
    [`exercises/${id}.ts`]: half,
    [`solutions/${id}.ts`]: right,
    [`test/exercises/${id}.ts`]: stub,
    "lib/protocols/participant.ts": "x",
    "vitest.config.ts": "x",
  };
  const all = await read([handedIn({ "ada.zip": zipOf(copy), "bob.zip": zipOf(copy) })]);
  expect(answersOf(all)).toEqual({ ada: "half", bob: "half" });
  expect(all.exercises).toEqual([id]);
  expect(all.submissions[0]!.remarks).toEqual([expect.stringMatching(/copy of the course, only exercises/)]);
});

test("where one exercise counts, a single program of any name is its answer; of several none is guessed", async () => {
  const files = { "ada/hw.ts": right, "bob/hw.js": right, "bob/notes.txt": "x", "cid/a.ts": right, "cid/b.ts": half };
  const all = await read([handedIn({ ...files, [`eve/${other}.ts`]: "x" })], [id]);
  expect(answersOf(all)).toEqual({ ada: "right", bob: "right", cid: "none", eve: "none" });
  expect(all.submissions[2]!.problems.join()).toMatch(
    /a.ts, b.ts: no exercise has this name.*Hand in find-disagreement.ts/,
  );
  expect(all.remarks.join()).toContain(`other exercises were not judged: ${other}`);
});

test("an empty folder that is given is its learner's", async () => {
  const folder = join(handedIn({}), "ada");
  mkdirSync(folder);
  expect((await read([folder], [id])).submissions).toMatchObject([{ learner: "ada", answers: [] }]);
});

test("a folder that is called like an exercise by chance is a learner's", async () => {
  const files = { [`learner-1/${id}.ts`]: right, [`learner-2/${id}.ts`]: half };
  const { submissions } = await read([handedIn(files)]);
  expect(submissions.map(({ learner }) => learner)).toEqual(["learner-1", "learner-2"]);
});

test("answers to exercises that are not named are reported; if none is named, all answers are judged", async () => {
  const course = (path: string): string => readFileSync(join(root, path), "utf8");
  const ahead = { [`cy/${id}.ts`]: right, [`cy/${other}.ts`]: course(`solutions/${other}.ts`) };
  const all = await read([handedIn({ [`ada/${file}`]: right, [`bob/${file}`]: half, ...ahead })], [id]);
  expect(all.remarks.join()).toContain(`not judged: ${other} (1). To include them, use --exercise ${id} ${other}`);
  // An unchanged stub answers no exercise.
  const stubs = { [`bob/${other}.ts`]: course(`test/exercises/${other}.ts`) };
  expect((await read([handedIn({ [`ada/${file}`]: right, ...stubs })])).exercises).toEqual([id]);
  expect((await read([handedIn({ [`ada/${file}`]: right, ...ahead })])).exercises).toEqual([id, other]);
});

test("Gradescope says when a submission was handed in, whatever the times of its files", async () => {
  const metadata =
    "submission_1:\n  :created_at: 2024-02-13 23:31:48.526148000 -08:00\n  :submitters:\n  - :name: Ada\n    :sid: '1'\n";
  const files = { [`submission_1/${file}`]: right, "submission_metadata.yml": metadata };
  const [ada] = (await read([handedIn(files)])).submissions;
  expect(new Date(ada!.handedIn!).toISOString()).toBe("2024-02-14T07:31:48.526Z");
});

const escaped = right
  .replaceAll("&", "&amp;")
  .replaceAll("<", "&lt;")
  .replaceAll(">", "&gt;")
  .replaceAll('"', "&#x22;")
  .replaceAll("  ", "&nbsp; ");
const paragraphs = escaped.split("\n").map((line) => `  <p dir="ltr">${line}</p>`);
const mail = (...parts: string[]): string =>
  [
    "From: Ada <ada@example.org>\r\nDate: Mon, 02 Mar 2026 10:00:00 +0000\r\nMIME-Version: 1.0",
    'Content-Type: multipart/mixed; boundary="b"\r\n',
    ...parts.map((part) => `--b\r\n${part}`),
    "--b--\r\n",
  ].join("\r\n");
const attachment = (name: string, content: Buffer): string =>
  `Content-Disposition: attachment; filename="${name}"\r\nContent-Transfer-Encoding: base64\r\n\r\n${content.toString("base64")}`;
const greeting = "Content-Type: text/plain\r\n\r\nHere is my answer.";

test.each<[string, string, string]>([
  ["Moodle's online text", "onlinetext.html", `<!DOCTYPE html><html><body>${paragraphs.join("\r\n")}</body></html>`],
  ["a code block with prose around it", "onlinetext.html", `<p>Here is mine:</p><pre>${escaped}</pre><p>Thanks!</p>`],
  ["a fenced block in a page", "onlinetext.html", `<p>Mine:</p><p>\`\`\`ts</p>${paragraphs.join("")}<p>\`\`\`</p>`],
  ["a page with line breaks", "onlinetext.html", `<body>\n  <p>${escaped.replaceAll("\n", "<br>")}</p></body>`],
  [
    "the course's text form",
    "05.txt",
    `---\nid: x\n---\n\n%% md a\nIt's mine.\n\n%% ts b\n${right}\n%% ts c\nawait check("${id}");`,
  ],
  ["cells between %% lines", file, `%%\nconsole.log(1);\n%%\n${right}\n%%\nawait check("${id}");`],
  ["Jupytext's form", "chapter.ts", `// %% [markdown]\n// Mine\n\n// %%\n${right}\n// %%\nawait check("${id}");`],
  ["an e-mail's attachment", "Homework.eml", mail(greeting, attachment(file, Buffer.from(right)))],
  ["an archive in an e-mail", "Homework.eml", mail(greeting, attachment("work.zip", zipOf({ [file]: right })))],
  ["an e-mail's text", "Homework.eml", mail(`Content-Type: text/plain; charset=utf-8\r\n\r\n${right}`)],
])("an answer is found in %s", async (_name, name, text) => {
  const { submissions } = await read([handedIn({ [`ada/${name}`]: text, [`bob/${file}`]: half })], [id]);
  const program = (code: string): string =>
    transformSync(code, { loader: "ts", minifyWhitespace: true, legalComments: "none" }).code;
  expect(submissions.map(({ learner, answers }) => [learner, answers.length])).toEqual([
    ["ada", 1],
    ["bob", 1],
  ]);
  expect(program(Buffer.from(submissions[0]!.answers[0]!.source).toString())).toBe(program(right));
});

test("an e-mail whose attachment is named for a place outside is refused", async () => {
  const text = mail(attachment(`../${file}`, Buffer.from(right)));
  const found = await read([handedIn({ "ada/Homework.eml": text, [`bob/${file}`]: half })], [id]);
  expect(answersOf(found)).toEqual({ ada: "none", bob: "half" });
  expect(wordsOf(found)).toContain("was refused");
});

test.each(["-1", "-1000"])("a tar header with the negative size %s is refused", async (size) => {
  const archive = tar({ [file]: "" }, "g");
  archive.write(size.padEnd(12), 124);
  archive.fill(" ", 148, 156);
  const checksum = archive.reduce((sum, byte) => sum + byte, 0);
  archive.write(checksum.toString(8), 148);
  // The test's own timeout cannot stop a synchronous loop.
  const entries: unknown = runInNewContext("readTar(archive)", { readTar, archive }, { timeout: 2000 });
  await expect(entries).rejects.toThrow("it is cut off");
});

test("letters that grow in lower case do not shift the text of a page", () => {
  expect(textFromHtml("<HEAD>İ</HEAD>export İ<style>a</style>b")).toBe("export İb");
});

test("without named exercises, those with a learner's own answer are judged, or else those that files are named for", async () => {
  const two = { [`ada/${file}`]: right, [`bob/${file}`]: half, [`bob/${other}.ts`]: "x" };
  for (const cy of [{ [`cy/${other}.ts`]: "y" }, { [`cy/${file}`]: stub }])
    expect((await read([handedIn({ ...two, ...cy })])).exercises).toEqual([id, other]);
  const solution = { [`ada/solutions/${id}.ts`]: right, [`bob/${other}.ts`]: "x" };
  expect((await read([handedIn(solution)])).exercises).toEqual([other]);
  expect((await read([handedIn({ [`ada/${file}`]: stub })])).exercises).toEqual([id]);
  expect((await read([handedIn({ "ada/a.ts": "x" })])).remarks).toEqual([
    "No file is named for an exercise. Say which exercise counts with --exercise",
  ]);
});

test("a file is known by its functions, unless two unanswered exercises ask for the same ones", async () => {
  const [rival, receive] = ["23-testing/fool-the-tests", "export function receive() {}"];
  const files = {
    "ada/a.ipynb": notebookOf(right).replace(id, ""),
    "ada/b.ts": receive,
    "ada/c.pdf": "",
    "bob/b.ts": receive,
    [`bob/${rival}.ts`]: "x",
  };
  expect((await read([handedIn(files)], [id, other, rival, "07-clocks/vector-clock"])).submissions).toMatchObject([
    {
      answers: [{ id, name: "a.ipynb" }],
      unclear: [
        { name: "c.pdf", perhaps: [] },
        { name: "b.ts", perhaps: [other, rival] },
      ],
      remarks: [
        `For ${id}, a.ipynb counts, because it declares findDisagreement`,
        `In a.ipynb, the answer to ${id} has findDisagreement from cell 2`,
        "Not judged, as they match no exercise: c.pdf, b.ts",
      ],
    },
    { answers: [{ id: other, name: "b.ts" }, { id: rival }], unclear: [] },
  ]);
});

test("the teacher can assign a file of any kind, also one that is named for another exercise", async () => {
  const files = { "ada/a.md": right, "bob/a.ipynb": notebookOf(half).replace(id, other), [`cy/${other}.ts`]: right };
  const all = await readSubmissions([handedIn(files)], { root, ids: [id, other], exerciseOf: () => id });
  expect(all.submissions.map(({ answers }) => [answers[0]!.id, String(answers[0]!.source)])).toEqual([
    [id, right],
    [id, expect.stringMatching(/^(export )?function findDisagreement/m)],
    [id, right],
  ]);
});

test.each<[string, Files, number | undefined]>([
  // These have only the learner's clock.
  ["an e-mail", { "ada.eml": mail(attachment(file, Buffer.from(right))) }, undefined],
  ["a tar archive", { "ada.tar": tar({ [file]: right }) }, undefined],
  [
    "a folder with a timestamp",
    { [`ada/a/${file}`]: right, "ada/timestamp.txt": "2026-03-04 10:00 UTC" },
    Date.UTC(2026, 2, 4, 10),
  ],
  [
    "the newer of two answers",
    { [`ada/${file}`]: right, [`ada/${other}.ts`]: "x", "ada/05-two-generals/timestamp.txt": "2026-03-05 10:00 UTC" },
    Date.UTC(2026, 2, 5, 10),
  ],
  [
    "an archive in Gradescope's export",
    {
      "submission_1/a.zip": zipOf({ [file]: right }),
      "submission_metadata.yml":
        "submission_1:\n  :created_at: 2026-03-06 10:00:00 Z\n  :submitters:\n  - :name: Ada\n",
    },
    Date.UTC(2026, 2, 6, 10),
  ],
])("the hand-in time of %s", async (_, files, time) => {
  expect((await read([handedIn(files)])).submissions.map((one) => one.handedIn)).toEqual([time]);
});

test("a timestamp without a full date is not used", async () => {
  const all = await read([handedIn({ [`ada/${file}`]: right, "ada/timestamp.txt": "1 May", [`bob/${file}`]: half })]);
  expect(wordsOf(all)).toContain("timestamp.txt was not used");
});

test("an answer that has lost its tag counts beside a tagged one of its chapter", async () => {
  const notebook = notebookOf("const unrelated = 1;").replace(id, other).replace("1 + 1", draft);
  const { submissions } = await read([handedIn({ "ada/05.ipynb": notebook, [`bob/${file}`]: half })], [id, other]);
  expect(String(submissions[0]!.answers.find((answer) => answer.id === id)?.source)).toContain("return [7]");
});

test("a 21st archive and a file over 4 MB are not read; what is not used is named", async () => {
  const archives = Object.fromEntries(
    Array.from({ length: 21 }, (_, index) => [`ada/${10 + index}.zip`, zipOf({ "a.pdf": "" })]),
  );
  const folder = handedIn({
    ...archives,
    "ada/b.txt": "x".repeat(2 ** 22 + 1),
    [`ada/${file}`]: right,
    "ada/timestamp.txt": "1 May",
    [`bob/${file}`]: half,
  });
  expect((await read([folder])).submissions[0]).toMatchObject({
    problems: [
      "not read: 30.zip is one archive more than the 20 allowed",
      "not read: b.txt has 4.1 MB; 4 MB are allowed",
    ],
    remarks: [
      expect.stringMatching(/^timestamp.txt was not used/),
      expect.stringMatching(/, 17.zip\/a.pdf and 12 more$/),
    ],
    unclear: [],
  });
});

test("a file of exactly 4 MB is read", async () => {
  const folder = handedIn({ "ada/a.txt": "x".repeat(2 ** 22), [`ada/${file}`]: right, [`bob/${file}`]: half });
  expect((await read([folder])).submissions[0]!.problems).toEqual([]);
});

test("a folder and a file of one name are one learner's, and two paths of one name are not", async () => {
  const folder = handedIn({ [`a/ada/${file}`]: right, "a/ada.ipynb": notebookOf(stub), [`b/ada/${file}`]: half });
  expect(answersOf(await read([join(folder, "a")]))).toEqual({ ada: "right" });
  expect(answersOf(await read([join(folder, "a/ada"), join(folder, "b/ada")]))).toEqual({
    ada: "right",
    "ada (2)": "half",
  });
});

test("a tar archive's long name is read from its pax header, and holds for one file", async () => {
  const header = tar({ PaxHeader: "11 mtime=1\n18 path=Zoë/a.ts\n" }, "x").subarray(0, -1024);
  const entries = await readTar(Buffer.concat([header, tar({ short: "x".repeat(512), "b.ts": "" })]));
  expect(entries.map(({ path }) => path)).toEqual(["Zoë/a.ts", "b.ts"]);
});

test("a file that has another exercise's name answers the exercise whose functions it has", async () => {
  const folder = handedIn({
    "Ada/idempotent-receiver.ts": half,
    "Ben/idempotent-receiver.ts": right,
    [`Ben/${file}`]: readFileSync(join(root, `solutions/${other}.ts`), "utf8"),
  });
  for (const exercises of [[id], [id, other]])
    expect(answersOf(await read([folder], exercises))).toEqual({ Ada: "half", Ben: "right" });
});

test("a file keeps its name's exercise if it has that exercise's functions too, in whatever form", async () => {
  const both = `${readFileSync(join(root, `solutions/${other}.ts`), "utf8")}\nexport { find as findDisagreement };`;
  const { submissions } = await read([handedIn({ [`Ada/${file}`]: both, [`Ben/${file}`]: half })], [id, other]);
  expect(submissions[0]!.answers.map((answer) => answer.id)).toEqual([id]);
});
