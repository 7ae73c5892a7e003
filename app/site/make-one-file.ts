/** Builds a chapter's single-file export without a site, for the command line and the course's server. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { oneFile, type OneFile, type SiteSource } from "./one-file";
import { addParts, type Parts } from "./parts";

class InMemoryAssets implements Parts, SiteSource {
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
export async function makeOneFile(
  root: string,
  options: Omit<OneFile, "source">,
  withSolutions = existsSync(join(root, "solutions")),
): Promise<string> {
  const source = new InMemoryAssets();
  await addParts(source, {
    root,
    solutions: withSolutions,
    paths: [join(root, "notebooks", `${options.chapter}.ipynb`)],
  });
  return oneFile({ source, ...options });
}
