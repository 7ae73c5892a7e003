/** What the build makes of the library's protocols (app/bin/count-protocols.mjs). */

declare module "built:protocol-files" {
  /** By the key that a file's counters carry. */
  const files: { readonly [key: string]: import("../../../lib/lines/model").CodeFile };
  export default files;
}

declare module "built:protocol-summaries" {
  /** A sentence about each file, by its name. */
  const summaries: { readonly [name: string]: string };
  export default summaries;
}
