/** `distlab site`: writes the course as static files that any web server can host. */
import { InvalidArgumentError } from "commander";
import type { Command } from "commander";
import type { Context } from "../context";
import { UsageError } from "../errors";

interface Flags {
  /** The folder to write to. With `oneFile`, it may be a file. */
  readonly out?: string;
  /** A namespace for browser storage, which separates this site from others on the same host. */
  readonly name?: string;
  /** Whether the exercises' solutions are included. */
  readonly solutions: boolean;
  /** Includes only the solutions of these chapters, exercises or stages. */
  readonly release?: readonly string[];
  /** The chapter to write as a single HTML file, instead of a site. */
  readonly oneFile?: string;
}

const helpFooter = `
The folder works under any address, for example at the root of a server or in
a subfolder. The site contacts no other server. Cells run in the reader's browser,
and what a reader writes stays there.

With --no-solutions, the site still contains the checks. Some of them compare an
answer with a reference implementation, which a reader could find.

You can write into the folder of an earlier site. The earlier files stay, so that
open pages keep working. To remove them, delete the folder first.

All sites on one host, such as example.org/spring and example.org/autumn, share what a
reader has written. To keep two courses apart, give one of them a --name, and use the
same name for each newer version.

With --one-file, one chapter is written as a single HTML file. It opens with a
double-click, and its cells run without the internet. --out names the file or its
folder (default: here).`;

function parseSiteName(arg: string): string {
  if (/^[a-z0-9]+(?:-[a-z0-9]+)*$/.test(arg) && arg.length <= 40) return arg;
  throw new InvalidArgumentError('Allowed are up to 40 small letters, digits and hyphens, as in "spring-2027".');
}

export function define(command: Command, context: Context): void {
  command
    .usage("--out <folder> [options] [chapter...]")
    .argument("[chapter...]", "names or numbers of chapters (default: all)")
    .option("--out <folder>", "where to write the site")
    .option("--no-solutions", "leave the exercises' solutions out")
    .option(
      "--release <id...>",
      "include only these solutions: chapters (without optional exercises), exercises, or stages (store:3)",
    )
    .option("--name <name>", "keep readers' work apart from other sites on the same host", parseSiteName)
    .option("--one-file <chapter>", "write this chapter as one HTML file instead")
    .addHelpText("after", helpFooter)
    .action(async (chapters: readonly string[], { out, name, solutions, release, oneFile }: Flags) => {
      const { findNotebook } = await import("../run/notebooks");
      const { parseReleases, warnOfLeftoverEdits, warnOfListedDesigns } = await import("./publishing-options");
      if (oneFile !== undefined) {
        if (chapters.length > 0)
          throw new UsageError(`--one-file takes one chapter, and you also named ${chapters[0]!}`);
        if (name !== undefined) throw new UsageError("--name is for a whole site, and --one-file writes one chapter");
        if (release !== undefined)
          throw new UsageError("--release is for a whole site, and --one-file writes one chapter");
        const path = findNotebook(oneFile, context);
        await warnOfLeftoverEdits(context, [path]);
        if (!solutions) warnOfListedDesigns(context, new Map());
        const { writeOneFile } = await import("../site/write-one-file");
        await writeOneFile({ path, out: out ?? ".", solutions }, context);
        return;
      }
      if (out === undefined) throw new UsageError("--out is missing", "Name a folder: npx distlab site --out site");
      const { writeSite } = await import("../site/write");
      const paths = chapters.map((arg) => findNotebook(arg, context));
      const releases = await parseReleases(release ?? [], context);
      await warnOfLeftoverEdits(context, paths.length === 0 ? undefined : paths);
      if (!solutions || release !== undefined) warnOfListedDesigns(context, releases);
      await writeSite(
        {
          out,
          solutions: solutions && release === undefined,
          releases,
          name,
          ...(paths.length === 0 ? {} : { paths }),
        },
        context,
      );
    });
}
