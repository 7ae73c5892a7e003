// Chooses the build targets that `npm test` needs, from the test paths on its command line.

/** The build target for each path below test/. The first matching pattern wins; other paths need the whole build. */
const targetsByPattern = [
  [/^(?:protocols|verify|sim|draw|figures|structures|trace|what-if|seeds|adversary|labs|sequential)\//, "library"],
  [/^app\/grade\/(?:portable|handed-out|$)/, "all"],
  [/^(?:grade|lines|real|chapters|tidy|app\/(?:kernel|cluster|etcd|grade|notebook|work|page))\//, "commands"],
  [/^(?:full\/(?:edits|first-releases|releases|last-releases|tslab|models|widening)\/|[\w-]+\.test\.ts$)/, "commands"],
];

/**
 * @param {readonly string[]} args vitest's arguments. Except after `-t` and `--project`, an option's separate value is
 * taken for an unknown path, which selects the whole build.
 */
export function targetsOf(args) {
  const filters = args.filter((arg, index) => !arg.startsWith("-") && !["-t", "--project"].includes(args[index - 1]));
  const targets = filters.map((filter) => {
    const path = /^(?:\.\/)?test\/(.*)/.exec(filter.replaceAll("\\", "/"))?.[1] ?? "";
    return targetsByPattern.find(([pattern]) => pattern.test(path))?.[1] ?? "all";
  });
  return targets.length === 0 ? ["all"] : [...new Set(targets)];
}
