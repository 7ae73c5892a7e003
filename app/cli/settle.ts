/** Makes a command of commander write to the context and throw, instead of ending the process. */
import { Command } from "commander";
import type { Context } from "./context";

/** Commander's settings that subcommands do not inherit when they are made by hand. */
export function settle(command: Command, context: Context): Command {
  return command.exitOverride().configureOutput({
    writeOut: (text) => context.out.write(text),
    writeErr: () => undefined,
    getOutHelpWidth: () => context.out.width,
    getOutHasColors: () => context.out.colours,
    getErrHasColors: () => context.error.colours,
  });
}
