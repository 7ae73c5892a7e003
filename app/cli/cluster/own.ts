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

/**
 * Bundles the file and runs it as a cluster. The bundle exists until the cluster stops, so that a restarted process
 * runs the same code.
 * @returns the exit code
 */
export function runOwnCluster(
  file: string,
  flags: ClusterFlags,
  context: Context,
  processScript: string,
): Promise<number> {
  return withModule(file, context, async (url) => {
    const protocol = await blaming(file, async () => {
      const userProtocol = await loadOwn(basename(file, extname(file)), { url, nodes: flags.nodes });
      // Simulate one second first, so that a mistake such as a missing handler or a call of Math.random() is reported
      // once, rather than by every process.
      const servers = userProtocol.servers(flags.nodes ?? userProtocol.nodesDefault);
      const trial = unheard(() =>
        simulate({ protocol: servers, untilMs: 1000, maxEvents: 10_000, onFailure: "report" }),
      );
      if (trial.failure) throw new Error(trial.failure.message.split("\n")[0], { cause: trial.failure.cause });
      for (const line of remarkLines(trial.remarks)) context.error.line(line);
      return userProtocol;
    });
    return runCluster(protocol, flags, context, processScript);
  });
}
