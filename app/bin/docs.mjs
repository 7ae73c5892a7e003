// `npm run docs`: makes the API reference, docs/api/index.html, from the comments of the library's public names and the
// examples in docs/examples.md. It is not committed: it is generated in about ten seconds, and would change with every
// comment.
import { readFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { root, setUp } from "./setup.mjs";

/** The subjects in order, each with prefixes of paths in lib/. The longest prefix of a name's file decides. */
const subjects = {
  "Writing a protocol": ["protocol.ts", "model/", "step/", "options/"],
  "Sequential code and experiments": ["sequential/", "experiments/"],
  Simulation: ["sim/"],
  Traces: ["trace/"],
  "Many runs, and shrinking": ["adversary/", "seeds/"],
  "Model checking": ["verify/"],
  Histories: ["verify/history/", "trace/history.ts"],
  "Drawings and figures": ["draw/"],
  "What if": ["what-if/"],
  "Data structures and formulas": ["structures/"],
  "Protocols: messaging, services and streams": ["protocols/messaging/", "protocols/services/", "protocols/streams/"],
  "Protocols: failure detection and elections": ["protocols/failure-detection/", "protocols/election/"],
  "Protocols: replication": ["protocols/replication/"],
  "Protocols: consensus": ["protocols/paxos/", "protocols/raft/", "protocols/byzantine/"],
  "Protocols: transactions": [
    "protocols/commit/",
    "protocols/sagas/",
    "protocols/sharded-bank/",
    "protocols/transactional-store/",
  ],
  "Protocols with a mistake": ["protocols/broken/"],
  "Real processes": ["real/"],
  Labs: ["labs/"],
  "Exercises and grading": ["grade/", "exercise-types/"],
  "Only for earlier releases": [
    "aliases/",
    "protocols/services/look-aside-cache.ts",
    "protocols/services/payment-service.ts",
    "protocols/streams/consumer-group.ts",
    "structures/lamport-clock.ts",
    "structures/lru-cache.ts",
    "structures/registers.ts",
  ],
};

/** @param {string} file a path in lib/ */
function subjectOf(file) {
  const [best] = Object.entries(subjects)
    .flatMap(([subject, prefixes]) => prefixes.map((prefix) => ({ subject, prefix })))
    .filter(({ prefix }) => file.startsWith(prefix))
    .toSorted((one, other) => other.prefix.length - one.prefix.length);
  if (best === undefined) throw new Error(`lib/${file} has no subject; add it to the subjects in app/bin/docs.mjs`);
  return best.subject;
}

setUp([]);
const { Application, Comment, CommentTag, Converter } = await import("typedoc");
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
  categoryOrder: Object.keys(subjects),
  navigation: { includeCategories: true },
  // Within a subject, values come before types.
  kindSortOrder: ["Namespace", "Function", "Variable", "Class"],
  // Types that only name a part of another are not public, and need no page of their own.
  validation: { notExported: false, invalidLink: true, notDocumented: false },
  logLevel: "Warn",
});
// An alias resolves to the declaration of the present name, so aliases are recognised by name.
const aliases = new Set(
  readFileSync(join(root, "lib/aliases/names.ts"), "utf8").match(/\w+(?=(?:,[\w\s,]*)?\s*\} from)/g),
);
application.converter.on(Converter.EVENT_RESOLVE_BEGIN, (context) => {
  // TypeDoc gives the page to the first of two names that it meets. The page belongs to the present name.
  for (const link of context.project.children) {
    const page = link.tryGetTargetReflectionDeep?.();
    if (page === undefined || !aliases.has(page.name)) continue;
    [page.name, link.name] = [link.name, page.name];
    for (const signature of page.signatures ?? []) signature.name = page.name;
  }
  for (const child of context.project.children) {
    const symbol = context.getSymbolFromReflection(child.tryGetTargetReflectionDeep?.() ?? child);
    const file = relative(join(root, "lib"), symbol.declarations[0].getSourceFile().fileName).replaceAll(sep, "/");
    const text = subjectOf(aliases.has(child.name) ? "aliases/names.ts" : file);
    const shown = child.comment ? child : (child.signatures?.[0] ?? child);
    shown.comment ??= new Comment();
    shown.comment.blockTags.push(new CommentTag("@category", [{ kind: "text", text }]));
  }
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
  "Most programs need only these names, which `distlab/core` exports. The list at the side has all of `distlab`, " +
  "by subject. Its last group has the names that the course no longer uses, which still work.";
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
