/** The bound on what a cell prints: what is kept, and what is said about the rest. */
import { describe, expect, test } from "vitest";
import {
  PrintBuffer,
  truncateToBytes,
  formatMegabytes,
  readOutputLimit,
} from "../../../app/kernel/runtime/print-buffer";

function collect(bytesMax: number) {
  const sent: { name: string; text: string }[] = [];
  const output = new PrintBuffer({ maxBytes: bytesMax, send: (name, text) => sent.push({ name, text }) });
  return { output, text: () => sent.map(({ text }) => text).join(""), sent };
}

describe("what a cell prints", () => {
  test("goes out unchanged while it is below the bound, however it is cut into pieces", () => {
    const { output, text } = collect(1_000_000);
    const pieces = Array.from({ length: 5000 }, (_, n) => `line ${n}\n`);
    for (const piece of pieces) output.write("stdout", piece);
    output.end();
    expect(text()).toBe(pieces.join(""));
  });

  test("keeps the order of the two streams", () => {
    const { output, sent } = collect(1000);
    for (const name of ["stdout", "stderr", "stderr", "stdout"] as const) output.write(name, name[3]!);
    output.end();
    expect(sent.map(({ name, text }) => `${name}:${text}`).join(" ")).toBe("stdout:o stderr:e stderr:e stdout:o");
  });

  test("is cut at the bound, between characters, with one line that says how much is missing", () => {
    const { output, text } = collect(10);
    output.write("stdout", "ääääää");
    output.write("stdout", Buffer.alloc(2_000_000));
    output.end();
    expect(text()).toMatch(
      /^äääää\n\[This cell printed more than 0\.0 MB; the rest is left out: 2\.0 MB\. To see all of it, [^\n]* DISTLAB_OUTPUT_MB=3 [^\n]*\]\n$/,
    );
  });

  test("counts both streams together, and stays closed once it was cut", () => {
    const { output, text } = collect(4);
    output.write("stdout", "ab");
    output.write("stderr", "cdef");
    output.write("stdout", "g");
    output.end();
    output.write("stdout", "h");
    expect(text().replace(/\n\[[^\n]*\]\n/, "")).toBe("abcd");
  });

  test("is bounded after the cell has ended, too", () => {
    const { output, text } = collect(4);
    output.end();
    output.write("stdout", "abcdef");
    expect(text()).toMatch(/^abcd\n\[This cell printed more than .*; the rest is left out\. To see all of it, .*\]\n$/);
  });
});

test("a text is cut between characters", () => {
  expect(truncateToBytes("aé🗳️", 3)).toBe("aé");
  expect(truncateToBytes("aé🗳️", 6)).toBe("aé");
  expect(truncateToBytes("aé", 3)).toBe("aé");
});

test("the bound comes from the environment", () => {
  expect(readOutputLimit({})).toBe(1_000_000);
  expect(readOutputLimit({ DISTLAB_OUTPUT_MB: "2.5" })).toBe(2_500_000);
  for (const wrong of ["0", "-1", "many", "NaN"]) {
    expect(() => readOutputLimit({ DISTLAB_OUTPUT_MB: wrong })).toThrow(
      /DISTLAB_OUTPUT_MB is ".*"; it must be a number/,
    );
  }
  expect([1_000_000, 1_500_000, 49_000_000].map(formatMegabytes)).toEqual(["1 MB", "1.5 MB", "49 MB"]);
});
