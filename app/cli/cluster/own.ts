/** Runs `distlab cluster` on a user's file. */
import { basename, extname } from "node:path";
import { simulate } from "distlab";
import { loadOwn } from "../../cluster/own";
import type { Context } from "../context";
import { withModule } from "../own/bundle";
import { blaming, remarkLines } from "../own/file";
import { runCluster } from "./run";
import type { ClusterFlags } from "./run";
import { unheard } from "./unheard";

/** The bundle exists until the end, so that a restarted process runs the same code. @returns the exit code */
export function runOwnCluster(file: string, flags: ClusterFlags, context: Context, entry: string): Promise<number> {
  return withModule(file, context, async (url) => {
    const protocol = await blaming(file, async () => {
      const own = await loadOwn(basename(file, extname(file)), { url, nodes: flags.nodes });
      // A simulated second finds a missing handler or a Math.random() before any process starts, and says it only once.
      const servers = own.servers(flags.nodes ?? own.nodesDefault);
      const trial = unheard(() =>
        simulate({ protocol: servers, untilMs: 1000, maxEvents: 10_000, onFailure: "report" }),
      );
      if (trial.failure) throw new Error(trial.failure.message.split("\n")[0], { cause: trial.failure.cause });
      for (const line of remarkLines(trial.remarks)) context.error.line(line);
      return own;
    });
    return runCluster(protocol, flags, context, entry);
  });
}
