/**
 * Jupyter's shortcuts in command mode, as data: the keys, their commands, and their help texts. In edit mode the
 * editor has its own map. Single letters act only while a cell itself has the focus, never while one types. In a
 * chapter they change no cell.
 */

export type Command =
  | "edit"
  | "run"
  | "run-alone"
  | "run-and-next"
  | "run-and-insert"
  | "next"
  | "previous"
  | "insert-above"
  | "insert-below"
  | "delete"
  | "undo"
  | "redo"
  | "cut"
  | "copy"
  | "paste-below"
  | "paste-above"
  | "move-up"
  | "move-down"
  | "to-text"
  | "to-code"
  | "merge-below"
  | "interrupt"
  | "restart"
  | "save"
  | "run-above"
  | "clear-output"
  | "scroll-down"
  | "scroll-up"
  | "help";

/** A key press. `key` is the character (see `latinKeyOf`) or the key's name. */
export interface KeyPress {
  readonly key: string;
  readonly shift: boolean;
  /** Control, or Command on a Mac. */
  readonly mod: boolean;
  readonly alt: boolean;
}

interface Binding {
  /** "d d" is two presses; "Shift-Enter", "Mod-s", "Alt-ArrowUp" name modifiers. */
  readonly keys: readonly string[];
  readonly command: Command;
  readonly description: string;
}

export const keyBindings: readonly Binding[] = [
  { keys: ["Shift-Enter"], command: "run-and-next", description: "Run the cell and go to the next" },
  { keys: ["Mod-Enter"], command: "run", description: "Run the cell and stay" },
  { keys: ["Mod-Shift-Enter"], command: "run-alone", description: "Run only this cell, not the cells it needs" },
  { keys: ["Alt-Enter"], command: "run-and-insert", description: "Run the cell and add one below" },
  { keys: ["Enter"], command: "edit", description: "Edit the cell (Esc: back)" },
  { keys: ["ArrowDown", "j"], command: "next", description: "Next cell" },
  { keys: ["ArrowUp", "k"], command: "previous", description: "Previous cell" },
  { keys: ["a"], command: "insert-above", description: "Add a cell above" },
  { keys: ["b"], command: "insert-below", description: "Add a cell below" },
  { keys: ["d d"], command: "delete", description: "Delete the cell" },
  { keys: ["Mod-z", "z"], command: "undo", description: "Undo cell change" },
  { keys: ["Mod-Shift-z", "Shift-z"], command: "redo", description: "Redo" },
  { keys: ["x"], command: "cut", description: "Cut the cell" },
  { keys: ["c"], command: "copy", description: "Copy the cell" },
  { keys: ["v"], command: "paste-below", description: "Paste below" },
  { keys: ["Shift-v"], command: "paste-above", description: "Paste above" },
  { keys: ["Alt-ArrowUp"], command: "move-up", description: "Move the cell up" },
  { keys: ["Alt-ArrowDown"], command: "move-down", description: "Move the cell down" },
  { keys: ["m"], command: "to-text", description: "Change to text (Markdown)" },
  { keys: ["y"], command: "to-code", description: "Change to code" },
  { keys: ["Shift-m"], command: "merge-below", description: "Merge with the cell below" },
  { keys: ["i i"], command: "interrupt", description: "Interrupt the running cell" },
  { keys: ["0 0"], command: "restart", description: "Restart and clear variables" },
  { keys: ["Mod-s", "s"], command: "save", description: "Save now" },
  { keys: ["Shift-a"], command: "run-above", description: "Run all cells above" },
  { keys: ["o"], command: "clear-output", description: "Clear the cell's output" },
  { keys: [" "], command: "scroll-down", description: "Scroll down" },
  { keys: ["Shift- "], command: "scroll-up", description: "Scroll up" },
  { keys: ["h", "?"], command: "help", description: "Show keyboard shortcuts" },
];

/** The commands that add, remove, move or rewrite a cell. */
export const changingCommands: ReadonlySet<Command> = new Set<Command>([
  "run-and-insert",
  "insert-above",
  "insert-below",
  "delete",
  "undo",
  "redo",
  "cut",
  "paste-below",
  "paste-above",
  "move-up",
  "move-down",
  "to-text",
  "to-code",
  "merge-below",
  "clear-output",
]);

/** Whether a shortcut works in a chapter of the course, where text that is typed by mistake must not change cells. */
export const worksInChapter = (keys: string, command: Command): boolean =>
  !changingCommands.has(command) || /^(?:Mod|Alt)-/.test(keys);

/** Formats a key press as `Binding.keys` spells it, with letters in lower case: "Shift-Enter", "d", "Mod-s". */
export function formatKeyPress({ key, shift: shifted, mod, alt }: KeyPress): string {
  const letter = key.length === 1 ? key.toLowerCase() : key;
  // A symbol that needs Shift ("?") is named without the modifier.
  const shift = shifted && (key.length > 1 || key === " " || /[a-z]/.test(letter));
  return `${mod ? "Mod-" : ""}${alt ? "Alt-" : ""}${shift ? "Shift-" : ""}${letter}`;
}

const commandsByKeys = new Map(keyBindings.flatMap(({ keys, command }) => keys.map((key) => [key, command] as const)));

export interface KeyResolution {
  readonly command: Command | null;
  /** The first half of a double press, to be passed in with the next one. */
  readonly pending: string | null;
}

/** Resolves a key press to a command, given the pending first key of a sequence. */
export function resolveKeyPress(pending: string | null, name: string): KeyResolution {
  if (pending !== null) {
    const sequenceCommand = commandsByKeys.get(`${pending} ${name}`);
    if (sequenceCommand !== undefined) return { command: sequenceCommand, pending: null };
  }
  const singleKeyCommand = commandsByKeys.get(name);
  if (singleKeyCommand !== undefined) return { command: singleKeyCommand, pending: null };
  const startsSequence = [...commandsByKeys.keys()].some(
    (keys) => keys.startsWith(`${name} `) && keys.length > name.length + 1,
  );
  return { command: null, pending: startsSequence ? name : null };
}
