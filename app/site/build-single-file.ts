/** Builds a chapter's single-file export without a site, for the command line and the course's server. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { assembleSingleFile, type SingleFileOptions, type SiteSource } from "./single-file";
import { addSiteAssets, type AssetSink } from "./assets";

class InMemoryAssets implements AssetSink, SiteSource {
  readonly #files = new Map<string, Buffer>();

  async add(name: string, content: string | Buffer): Promise<void> {
    this.#files.set(name, Buffer.from(content));
  }

  async text(name: string): Promise<string> {
    return String(this.#files.get(name));
  }

  async bytes(name: string): Promise<ArrayBuffer> {
    return new Uint8Array(this.#files.get(name)!).buffer;
  }
}

/** @param withSolutions whether to include the solutions; default: if the course has them */
export async function buildSingleFile(
  root: string,
  options: Omit<SingleFileOptions, "source">,
  withSolutions = existsSync(join(root, "solutions")),
): Promise<string> {
  const source = new InMemoryAssets();
  await addSiteAssets(source, {
    root,
    solutions: withSolutions,
    paths: [join(root, "notebooks", `${options.chapter}.ipynb`)],
  });
  return assembleSingleFile({ source, ...options });
}
