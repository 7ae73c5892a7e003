/** Configures Commander for the `distlab` program and its subcommands. */
import { Command } from "commander";
import type { Context } from "./context";

/** Makes the command write to the context's streams, and throw instead of exiting. Call it for each subcommand too. */
export function configureCommand(command: Command, context: Context): Command {
  return command.exitOverride().configureOutput({
    writeOut: (text) => context.out.write(text),
    writeErr: () => undefined,
    getOutHelpWidth: () => context.out.width,
    getOutHasColors: () => context.out.usesColours,
    getErrHasColors: () => context.error.usesColours,
  });
}
