// `npm run docs`: makes the API reference, docs/api/index.html, from the comments of the library's public names
// and the examples in docs/examples.md.
// It is not committed: it is made from what is, in some ten seconds, and would change with every comment.
import { readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { root, setUp } from "./setup.mjs";

setUp([]);
const { Application, Comment, CommentTag } = await import("typedoc");
const out = join(root, "docs/api");
const application = await Application.bootstrapWithPlugins({
  name: "distlab",
  entryPoints: [join(root, "lib/index.ts")],
  tsconfig: join(root, "lib/tsconfig.json"),
  out,
  readme: "none",
  disableSources: true,
  excludePrivate: true,
  excludeInternal: true,
  hideGenerator: true,
  // Types that only name a part of another are not public, and need no page of their own.
  validation: { notExported: false, invalidLink: true, notDocumented: false },
  logLevel: "Warn",
});
const project = await application.convert();
if (project === undefined || application.logger.hasErrors()) process.exit(1);
const examples = readFileSync(join(root, "docs/examples.md"), "utf8");
for (const [, heading, code] of examples.matchAll(/^### (.*?)$.*?(^```ts$.*?^```$)/gms)) {
  for (const name of heading.match(/\w+/g)) {
    const declared = project.children.find((child) => child.name === name);
    const shown = declared.signatures?.[0] ?? declared;
    shown.comment ??= new Comment();
    shown.comment.blockTags.push(new CommentTag("@example", [{ kind: "code", text: code }]));
  }
}
// The first page: the names of `distlab/core`, under the headings that they have in its file.
const lead =
  "Most programs need only these names, which `distlab/core` exports. The list at the side has all of `distlab`.";
project.readme = [{ kind: "text", text: `# distlab\n\n${lead}` }];
for (const [, subject, lines] of readFileSync(join(root, "lib/core.ts"), "utf8").matchAll(
  /^\/\/ (.*)\n((?:.+\n)+)/gm,
)) {
  project.readme.push({ kind: "text", text: `\n\n## ${subject}\n` });
  for (const name of [...lines.matchAll(/^export \{([^}]*)/gm)].flatMap(([, list]) => list.match(/\w+/g))) {
    const target = project.children.find((child) => child.name === name);
    project.readme.push({ kind: "text", text: "\n- " }, { kind: "inline-tag", tag: "@link", text: name, target });
  }
}
await application.generateDocs(project, out);
const names = (project.children ?? []).length;
console.log(`${names} public names: ${relative(process.cwd(), join(out, "index.html"))}`);
