/** GitHub and other viewers take `<style>` and `style` attributes out of drawings: what is left can still be read. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { player } from "../../../lib/draw/player";
import { election } from "./scenes";
import { ground, unreadable } from "./without-styles";

const snapshots = join(import.meta.dirname, "snapshots");

describe("without any style", () => {
  test.each(readdirSync(snapshots).filter((name) => name.endsWith(".svg")))("%s can be read", (name) => {
    expect(unreadable(readFileSync(join(snapshots, name), "utf8"))).toEqual([]);
  });

  test("a player's picture can be read", () => {
    expect(unreadable(player(election()).toSvg())).toEqual([]);
  });

  test("a text on a box is compared with that box", () => {
    const box = `<rect fill="${ground}"/><rect fill="#222222" x="0" y="0" width="20" height="20"/>`;
    const faults = (fill: string, x: number) =>
      unreadable(`<svg>${box}<text fill="${fill}" x="${x}" y="9">a</text></svg>`);
    expect([faults("#ffffff", 9), faults("#ffffff", 30), faults("#000000", 9)]).toEqual([
      [],
      ["faint: a"],
      ["faint: a"],
    ]);
  });

  test("colours that come from classes alone would be seen", () => {
    const faults = unreadable(
      `<svg><style>.a{fill:red}</style><rect class="a" width="9"/><text class="a">word</text></svg>`,
    );
    expect(faults).toEqual(["no ground", 'black: rect {"class":"a","width":"9"}', "black: text word"]);
  });
});
