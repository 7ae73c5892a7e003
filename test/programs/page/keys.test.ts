/** Jupyter's keys: what each press means. */
import { describe, expect, test } from "vitest";
import { keyBindings, formatKeyPress, resolveKeyPress, worksInChapter, type KeyPress } from "../../../app/page/keys";

const key = (name: string, held: Partial<KeyPress> = {}): string =>
  formatKeyPress({ key: name, shift: false, mod: false, alt: false, ...held });

describe("keys", () => {
  test("are named alike, whatever the caps lock does", () => {
    expect(key("A")).toBe("a");
    expect(key("Z", { shift: true })).toBe("Shift-z");
    expect(key("Enter", { shift: true })).toBe("Shift-Enter");
    expect(key("s", { mod: true })).toBe("Mod-s");
    expect(key("?", { shift: true })).toBe("?");
    expect(key(" ", { shift: true })).toBe("Shift- ");
  });

  test("that act twice need both presses in a row", () => {
    const first = resolveKeyPress(null, "d");
    expect(first).toEqual({ command: null, pending: "d" });
    expect(resolveKeyPress(first.pending, "d")).toEqual({ command: "delete", pending: null });
    expect(resolveKeyPress(first.pending, "j")).toEqual({ command: "next", pending: null });
    expect(resolveKeyPress(first.pending, "0")).toEqual({ command: null, pending: "0" });
  });

  test("that mean nothing do nothing", () => {
    expect(resolveKeyPress(null, "q")).toEqual({ command: null, pending: null });
    expect(resolveKeyPress(null, "Mod-c")).toEqual({ command: null, pending: null });
  });

  test("do Jupyter's things", () => {
    const jupyter: Record<string, string> = {
      "Shift-Enter": "run-and-next",
      "Mod-Enter": "run",
      "Alt-Enter": "run-and-insert",
      Enter: "edit",
      a: "insert-above",
      b: "insert-below",
      m: "to-text",
      y: "to-code",
      ArrowUp: "previous",
      ArrowDown: "next",
      z: "undo",
      x: "cut",
      c: "copy",
      v: "paste-below",
    };
    for (const [name, command] of Object.entries(jupyter)) expect(resolveKeyPress(null, name).command).toBe(command);
    for (const [name, command] of [
      ["i", "interrupt"],
      ["0", "restart"],
      ["d", "delete"],
    ] as const) {
      expect(resolveKeyPress(name, name).command).toBe(command);
    }
  });

  test("that are plain letters only move, run, copy, save or explain in a chapter", () => {
    const letters = keyBindings.flatMap(({ keys, command }) =>
      keys.filter((name) => /^(?:Shift-)?[a-z](?: [a-z])?$/.test(name) && worksInChapter(name, command)),
    );
    expect(letters).toEqual(["j", "k", "c", "i i", "s", "Shift-a", "h"]);
  });

  test("are each bound once, and each is explained", () => {
    const all = keyBindings.flatMap(({ keys }) => keys);
    expect(new Set(all).size).toBe(all.length);
    for (const { description: does } of keyBindings) expect(does).not.toBe("");
  });
});
