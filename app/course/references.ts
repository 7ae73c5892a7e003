/** Follows the imports and links between the course's files, to find what a handout, a grader or an exercise needs. */
import { existsSync, readFileSync, statSync } from "node:fs";
import { join, posix } from "node:path";

export const filesOfExercise = (id: string): readonly string[] => [
  `exercises/${id}.ts`,
  `test/exercises/${id}.ts`,
  `test/exercises/${id}.checks.ts`,
];

/** How a kind of file refers to others, and the folders into which such a reference is followed. */
const referenceKinds = [
  { file: /\.md$/, reference: /\]\(([\w./-]+)[#)]/g, target: /^docs\// },
  {
    file: /\.(?:[cm]?[jt]sx?|css|ipynb)$/,
    reference: /["'](\.\.?\/[^"'\\\n]+)\\?["']/g,
    target: /^(?:app|lib|test\/exercises)\//,
  },
] as const;

type Files = Pick<ReadonlySet<string>, "has">;

/** Those of `paths` that are in `all`, and every file in `all` that their imports and links lead to. */
export function withReferences(root: string, all: Files, paths: readonly string[]): ReadonlySet<string> {
  const reached = new Set(paths.filter((path) => all.has(path)));
  for (const path of reached) {
    const kind = referenceKinds.find(({ file }) => file.test(path));
    if (kind === undefined) continue;
    for (const [, written] of readFileSync(join(root, path), "utf8").matchAll(kind.reference)) {
      const stem = posix.join(path, "..", written!);
      const candidates = [
        stem,
        stem.replace(/\.js$/, ".ts"),
        ...[".ts", ".tsx", ".js", "/index.ts"].map((end) => stem + end),
      ];
      const target = candidates.find((candidate) => all.has(candidate));
      if (target !== undefined && kind.target.test(target)) reached.add(target);
    }
  }
  return reached;
}

/** The files in test/exercises/. Each is looked up when it is asked for, since listing them all takes too long for a check. */
const exerciseFilesIn = (root: string): Files => ({
  has: (path) =>
    path.startsWith("test/exercises/") && existsSync(join(root, path)) && statSync(join(root, path)).isFile(),
});

/** The paths of an exercise's checks, and of the files that they import, apart from the library. */
export const checksPaths = (root: string, id: string, all: Files = exerciseFilesIn(root)): readonly string[] => [
  ...withReferences(root, all, [`test/exercises/${id}.checks.ts`]),
];
