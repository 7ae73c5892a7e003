// Which targets of the build a run of tests needs, by the folders of the files that it names.

/** The first pattern that matches a path below test/ decides. Other paths need the whole build. */
const needs = [
  [/^(?:protocols|verify|sim|draw|figures|structures|trace|what-if|seeds|adversary|labs|sequential)\//, "library"],
  [/^app\/grade\/(?:portable|handed-out|$)/, "all"],
  [/^(?:grade|lines|real|chapters|tidy|app\/(?:kernel|cluster|etcd|grade|notebook|work|page))\//, "commands"],
  [/^(?:full\/(?:edits|releases|tslab|models)\/|[\w-]+\.test\.ts$)/, "commands"],
];

/**
 * @param {readonly string[]} args as vitest gets them; an option's value that stands alone counts as an unknown path
 */
export function targetsOf(args) {
  const filters = args.filter((word, at) => !word.startsWith("-") && !["-t", "--project"].includes(args[at - 1]));
  const targets = filters.map((filter) => {
    const path = /^(?:\.\/)?test\/(.*)/.exec(filter.replaceAll("\\", "/"))?.[1] ?? "";
    return needs.find(([pattern]) => pattern.test(path))?.[1] ?? "all";
  });
  return targets.length === 0 ? ["all"] : [...new Set(targets)];
}
