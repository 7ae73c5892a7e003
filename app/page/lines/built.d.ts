/** Types of the modules that the build generates from the library's protocols (app/bin/count-protocols.mjs). */

declare module "built:protocol-files" {
  /** Source files, by the key in their line counters. */
  const files: { readonly [key: string]: import("../../../lib/lines/model").CodeFile };
  export default files;
}

declare module "built:protocol-summaries" {
  /** A sentence about each file, by its name. */
  const summaries: { readonly [name: string]: string };
  export default summaries;
}
