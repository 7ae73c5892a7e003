/** Packs the library by itself, and installs it into an empty project before the tests of a file. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll } from "vitest";
import { pack, repository, run, temporaryFolder } from "./support";

interface InstalledLibrary {
  /** The folder that holds `project` and the tarball. */
  readonly top: string;
  readonly project: string;
  tarball(): string;
  /** Writes a program into the project, and runs it. @returns what it prints */
  node(name: string, code: string): string;
}

export function installedLibrary(): InstalledLibrary {
  const top = temporaryFolder();
  const project = join(top, "project");
  let tarball = "";
  beforeAll(() => {
    tarball = pack(join(repository, "lib"), top);
    mkdirSync(project);
    writeFileSync(join(project, "package.json"), '{ "private": true }');
    run(project, "npm", "install", "--no-audit", "--no-fund", tarball);
  });
  function node(name: string, code: string): string {
    writeFileSync(join(project, name), code);
    return run(project, process.execPath, name).trim();
  }
  return { top, project, tarball: () => tarball, node };
}
