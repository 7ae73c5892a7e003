/**
 * Jupyter's shortcuts in command mode, as data: the keys, their commands, and their help texts. In edit mode the
 * editor has its own map. Single letters act only while a cell itself has the focus, never while one types.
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

/** A key press. `key` is the character (see `letterOf`) or the key's name. */
export interface Press {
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
  readonly does: string;
}

export const bindings: readonly Binding[] = [
  { keys: ["Shift-Enter"], command: "run-and-next", does: "Run the cell and go to the next" },
  { keys: ["Mod-Enter"], command: "run", does: "Run the cell and stay" },
  { keys: ["Mod-Shift-Enter"], command: "run-alone", does: "Run only this cell, not the cells it needs" },
  { keys: ["Alt-Enter"], command: "run-and-insert", does: "Run the cell and add one below" },
  { keys: ["Enter"], command: "edit", does: "Edit the cell (Esc: back)" },
  { keys: ["ArrowDown", "j"], command: "next", does: "Next cell" },
  { keys: ["ArrowUp", "k"], command: "previous", does: "Previous cell" },
  { keys: ["a"], command: "insert-above", does: "Add a cell above" },
  { keys: ["b"], command: "insert-below", does: "Add a cell below" },
  { keys: ["d d"], command: "delete", does: "Delete the cell" },
  { keys: ["z"], command: "undo", does: "Undo cell change" },
  { keys: ["Shift-z"], command: "redo", does: "Redo" },
  { keys: ["x"], command: "cut", does: "Cut the cell" },
  { keys: ["c"], command: "copy", does: "Copy the cell" },
  { keys: ["v"], command: "paste-below", does: "Paste below" },
  { keys: ["Shift-v"], command: "paste-above", does: "Paste above" },
  { keys: ["Alt-ArrowUp"], command: "move-up", does: "Move the cell up" },
  { keys: ["Alt-ArrowDown"], command: "move-down", does: "Move the cell down" },
  { keys: ["m"], command: "to-text", does: "Change to text (Markdown)" },
  { keys: ["y"], command: "to-code", does: "Change to code" },
  { keys: ["Shift-m"], command: "merge-below", does: "Merge with the cell below" },
  { keys: ["i i"], command: "interrupt", does: "Interrupt the running cell" },
  { keys: ["0 0"], command: "restart", does: "Restart and clear variables" },
  { keys: ["Mod-s", "s"], command: "save", does: "Save now" },
  { keys: ["Shift-a"], command: "run-above", does: "Run all cells above" },
  { keys: ["o"], command: "clear-output", does: "Clear the cell's output" },
  { keys: [" "], command: "scroll-down", does: "Scroll down" },
  { keys: ["Shift- "], command: "scroll-up", does: "Scroll up" },
  { keys: ["h", "?"], command: "help", does: "Show keyboard shortcuts" },
];

/** Formats a key press as `Binding.keys` spells it, with letters in lower case: "Shift-Enter", "d", "Mod-s". */
export function nameOf({ key, shift: shifted, mod, alt }: Press): string {
  const letter = key.length === 1 ? key.toLowerCase() : key;
  // A symbol that needs Shift ("?") is named without the modifier.
  const shift = shifted && (key.length > 1 || key === " " || /[a-z]/.test(letter));
  return `${mod ? "Mod-" : ""}${alt ? "Alt-" : ""}${shift ? "Shift-" : ""}${letter}`;
}

const commandsByKeys = new Map(bindings.flatMap(({ keys, command }) => keys.map((key) => [key, command] as const)));

export interface Pressed {
  readonly command: Command | null;
  /** The first half of a double press, to be passed in with the next one. */
  readonly pending: string | null;
}

/** Resolves a key press to a command, given the pending first key of a sequence. */
export function press(pending: string | null, name: string): Pressed {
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
