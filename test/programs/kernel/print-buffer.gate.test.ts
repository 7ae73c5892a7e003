/** A kernel whose cell prints too much keeps a bounded part, and stays responsive. */
import { describe, expect, test } from "vitest";
import { printed, useKernel, useSharingKernel, valueText, whenReady } from "./support";

describe("a cell that prints 50 MB", () => {
  const kernel = useKernel();

  test.each([
    [
      "in lines",
      'const line = "x".repeat(999) + "\\n"; for (let i = 0; i < 50_000; i += 1) process.stdout.write(line);',
    ],
    ["at once", 'console.log("x".repeat(50_000_000));'],
    [
      "on both streams",
      'for (let i = 0; i < 25; i += 1) { console.log("x".repeat(1e6)); console.error("x".repeat(1e6)); }',
    ],
  ])("%s keeps 1 MB and says what became of the rest", async (_how, code) => {
    const result = await kernel().execute(code);
    expect(result.status).toBe("ok");
    const text = printed(result);
    expect(text.length).toBeLessThan(1_000_300);
    expect(text).toMatch(
      /\n\[This cell printed more than 1 MB; the rest is left out: 49 MB\. To see all of it, [^\n]*\]\n$/,
    );
    expect(valueText(await kernel().execute("1 + 1"))).toBe("2");
  });

  test("can be interrupted, and the kernel answers meanwhile", async () => {
    const code = 'console.log("ready"); for (;;) console.log("x".repeat(1000));';
    const ended = await whenReady(kernel(), code, () => {
      void kernel()
        .channels.heartbeat(20_000)
        .then(() => kernel().interrupt());
    });
    expect(ended.outputs.at(-1)).toMatchObject({ ename: "Interrupted" });
    expect(printed(ended).length).toBeLessThan(1_000_300);
  });

  test("of displays is bounded as well", async () => {
    const code = 'import { display } from "tslab";\nfor (let i = 0; i < 60; i += 1) display.text("x".repeat(1e6));';
    const result = await kernel().execute(code);
    expect(result.outputs.filter(({ output_type: type }) => type === "display_data")).toHaveLength(49);
    expect(printed(result)).toContain("This cell displayed more than 50 MB; the rest is left out");
  });
});

describe("with a higher bound", () => {
  const kernel = useSharingKernel({ env: { DISTLAB_OUTPUT_MB: "3" } });

  test("more is kept", async () => {
    const result = await kernel().execute('console.log("x".repeat(2_000_000))');
    expect(printed(result)).toBe(`${"x".repeat(2_000_000)}\n`);
  });
});
