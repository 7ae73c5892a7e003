/** The page sends what the reader has made of a cell's controls; `slider` and `choice` then return that. */
import { beforeAll, describe, expect, test } from "vitest";
import { printed, useSharingKernel, valueText } from "./support";

const kernel = useSharingKernel();
beforeAll(async () => {
  await kernel().execute('import { choice, slider } from "distlab";');
});

const code = 'const loss = slider(0.3, { min: 0, max: 1, label: "Loss" });\nloss * 100';
const held = (value: unknown, more = {}) => [{ control: "slider", label: "Loss", initial: 0.3, value, ...more }];

describe("a run gets the value that the reader has chosen", () => {
  test.each([
    ["what stands in the code without one", [], "30"],
    ["the reader's", held(0.5), "50"],
    ["the code's after its number was changed", held(0.5, { initial: 0.4 }), "30"],
    ["the nearest bound where the reader's is out of bounds", held(7), "100"],
    ["the code's where the reader's is no number", held("0.5"), "30"],
  ])("%s", async (_what, controls, value) => {
    expect(valueText(await kernel().execute(code, { metadata: { controls } }))).toBe(value);
  });

  test("controls that are alike get theirs in turn, also after an await", async () => {
    const several =
      "const got: number[] = [];\nfor (const _ of [1, 2]) { await null; got.push(slider(1, { min: 0, max: 9 })); }\ngot";
    const controls = [4, 7].map((value) => ({ control: "slider", initial: 1, value }));
    expect(valueText(await kernel().execute(several, { metadata: { controls } }))).toBe("[ 4, 7 ]");
  });

  test("later cells see it too", async () => {
    await kernel().execute('const from = choice("any", ["any", "all"]);', {
      metadata: { controls: [{ control: "choice", initial: "any", value: "all" }] },
    });
    expect(valueText(await kernel().execute("from"))).toBe("all");
  });
});

describe("a run that is repeated because a control has moved", () => {
  test("keeps its number, and counts for no other", async () => {
    const first = await kernel().execute(code, { metadata: { cellId: "a" } });
    const metadata = { cellId: "a", repeats: first.executionCount, controls: held(0.9) };
    const again = await kernel().execute(code, { metadata });
    expect([again.executionCount, valueText(again)]).toEqual([first.executionCount, "90"]);
    expect((await kernel().execute("1")).executionCount).toBe(first.executionCount! + 1);
  });

  test("sees what other cells have declared since", async () => {
    const uses = "unit.length";
    await kernel().execute('const unit = "ms";');
    const { executionCount: repeats } = await kernel().execute(uses);
    const again = () => kernel().execute(uses, { metadata: { cellId: "b", repeats } });
    expect([valueText(await again()), valueText(await again())]).toEqual(["2", "2"]);
    await kernel().execute("const unit = [1, 2, 3];");
    expect(valueText(await again())).toBe("3");
  });

  test("ends the timers of the run before it", async () => {
    const ticks = "setInterval(() => { count += 1; }, 5);";
    const { executionCount: repeats } = await kernel().execute(`let count = 0;`);
    for (const _ of [1, 2, 3]) await kernel().execute(ticks, { metadata: { cellId: "ticks", repeats } });
    await kernel().execute("0", { metadata: { cellId: "ticks", repeats } });
    const grown = await kernel().execute(
      "const then = count; await new Promise((done) => setTimeout(done, 60)); count - then",
    );
    expect(valueText(grown)).toBe("0");
    expect(printed(grown)).toBe("");
  });
});
