/** The contrast of the servers' colours in the workbench, computed from the style sheets. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { contrast } from "../../library/draw/palette";

const read = (path: string): string => readFileSync(join(import.meta.dirname, "../../../app/page", path), "utf8");
const [light, dark] = read("style/tokens.css").split('[data-theme="dark"]');
const share =
  Number(/--chosen: color-mix\(in srgb, var\(--accent\) (\d+)%/.exec(read("workbench/workbench.css"))![1]) / 100;

test.each(Object.entries({ light, dark }))(
  "each server's colour is readable on a chosen step in the %s theme",
  (_, css) => {
    const colour = (name: string): string => new RegExp(`--${name}: #(\\w{6})`).exec(css!)![1]!;
    const accent = Buffer.from(colour("accent"), "hex");
    const mixed = Buffer.from(colour("panel"), "hex").map((value, at) =>
      Math.round(value + share * (accent[at]! - value)),
    );
    const background = `#${Buffer.from(mixed).toString("hex")}`;
    for (let node = 1; node <= 8; node++)
      expect(contrast(`#${colour(`n${node}`)}`, background)).toBeGreaterThanOrEqual(4.5);
  },
);
