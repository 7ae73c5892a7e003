/** Errors that are shown to the user in one line, without a stack trace. */

/** Exit codes of every command. */
export const exitCodes = { done: 0, failed: 1, usage: 2, interrupted: 130 } as const;

/** An error that the user can fix: `message` says what is wrong, and `remedy` how to fix it. */
export class CommandError extends Error {
  override readonly name: string = "CommandError";
  readonly exitCode: number = exitCodes.failed;
  constructor(
    message: string,
    readonly remedy = "",
  ) {
    super(message);
  }
}

/** Thrown for invalid arguments or options. */
export class UsageError extends CommandError {
  override readonly name = "UsageError";
  override readonly exitCode = exitCodes.usage;
}
