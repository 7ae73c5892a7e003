/** The built library loads its chart package only to draw a picture. */
import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";

test("vega is not loaded before a picture is asked for", () => {
  // A new process, because another file of this worker may have drawn a chart.
  const script = `const loaded = () => Object.keys(require.cache).some((path) => path.endsWith("vega.cjs"));
    const picture = require("distlab").chart.line([{ x: 1, y: 2 }, { x: 2, y: 3 }], { x: "x", y: "y" });
    picture.toString();
    const before = loaded();
    picture.toSvg();
    console.log(JSON.stringify([before, loaded()]));`;
  expect(JSON.parse(execFileSync(process.execPath, ["-e", script], { encoding: "utf8" }))).toEqual([false, true]);
});
