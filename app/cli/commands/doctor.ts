/** `distlab doctor`: reports which requirements and tools this machine lacks, and how to install them. */
import type { Command } from "commander";
import type { Context } from "../context";

export function define(command: Command, context: Context, finish: (exitCode: number) => void): void {
  command
    .option("--json", "print [{name, status, detail, remedy}] instead")
    .addHelpText("after", "\nExit codes: 0 everything that the course needs is here · 1 something is missing")
    .action(async (flags: { readonly json?: true }) => {
      const { runDoctor } = await import("../doctor/doctor");
      finish(await runDoctor(flags.json === true, context));
    });
}
