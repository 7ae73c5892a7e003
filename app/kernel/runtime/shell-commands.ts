/** Recognises cells that consist of shell commands, such as `! npm install ms`. */

/** The commands of a cell in which every line begins with `!`; undefined for every other cell. */
export function parseShellCommands(code: string): readonly string[] | undefined {
  const lines = code.split("\n").filter((line) => line.trim() !== "");
  const commands = lines.map((line) => /^\s*!\s*(\S.*)$/.exec(line)?.[1]);
  return commands.length > 0 && commands.every((command) => command !== undefined) ? commands : undefined;
}

/** Thrown when a shell command fails or cannot run. */
export class CommandFailed extends Error {
  override readonly name = "CommandFailed";
}
