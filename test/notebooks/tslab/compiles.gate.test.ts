/** `npm run author` finds the cells that stock tslab cannot compile, or damages. */
import { expect, test } from "vitest";
import { faultsOnStockTslab } from "../../../app/tools/author/stock-tslab";

test("a type error and a damaged pattern are found, also one that parses", () => {
  const cells = {
    pair: "const pair = { a: 1 };",
    typed: "const text: string = pair.a;",
    renamed: "const { a: b } = pair;",
    parses: "function f() { for (const { a: c } of [pair]) console.log(c); }",
  };
  expect(faultsOnStockTslab(Object.entries(cells).map(([id, source]) => ({ id, source })))).toEqual([
    expect.stringMatching(/^typed: Type 'number'/),
    expect.stringMatching(/^renamed: /),
    expect.stringMatching(/^parses: tslab damages/),
  ]);
});
