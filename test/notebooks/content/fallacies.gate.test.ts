/** Chapter 02's checkout: each failure goes when its cause is removed, and comes back when its repair is undone. */
import { readFileSync } from "node:fs";
import { drop } from "distlab";
import { transformSync } from "esbuild";
import { expect, test } from "vitest";
import { mainPathOf } from "../../../app/notebook/going-deeper-sections";
import { dependents } from "../../../app/notebook/dependencies/analysis";
import { readNotebook } from "../../../app/notebook/notebook";
import { codeCellsOf } from "../../../app/page/model/cell-code";
import { evaluate } from "../../support/evaluate";

type Replacement = readonly [before: string, after: string];

const path = new URL("../../../notebooks/02-eight-fallacies.ipynb", import.meta.url);
const notebook = readNotebook(JSON.parse(readFileSync(path, "utf8")));
const definitions = mainPathOf(notebook.cells)
  .filter(({ kind, source }) => kind === "code" && !/^(?:show|predict|simulate|console|await)\b/m.test(source))
  .map(({ source }) => source.replace(/^(?:import |test\(|testAll\().*/gm, ""));

/** A version of the checkout, perhaps edited, as a function from a condition's number to the chapter's verdict. */
function checkoutOf(name: string, edit?: Replacement): (condition: number, changes?: object) => string {
  const cells = definitions.map((source) => {
    if (edit === undefined || !source.includes(`function* ${name}(`)) return source;
    expect(source).toContain(edit[0]);
    return source.replace(...edit);
  });
  const { code } = transformSync(cells.join("\n"), { loader: "ts" });
  const judge = `(nth, changes) => String(verdictOn(${name}, { ...Object.values(conditions)[nth - 1], ...changes }))`;
  return evaluate(`${code}\nreturn ${judge};`, {}) as ReturnType<typeof checkoutOf>;
}

const allEight = [1, 2, 3, 4, 5, 6, 7, 8];
function crossesOf(name: string, edit?: Replacement): readonly number[] {
  const verdictUnder = checkoutOf(name, edit);
  return allEight.filter((condition) => verdictUnder(condition).startsWith("✗"));
}

const versions = ["checkout", "shipsOnce", "batched", "slim", "signed", "byName", "pinned", "cached", "repaired"];

test.each(versions)("%s passes exactly the conditions that are repaired so far", (name) => {
  expect(crossesOf(name)).toEqual(allEight.slice(versions.indexOf(name)));
});

test.each([
  [1, { isLossy: false }],
  [2, { latencyMs: 10 }],
  [3, { megabits: 1000 }],
  [4, { isOverheard: false }],
  [5, { moves: false }],
  [6, { newestVersion: 1 }],
  [7, { eurosPerGigabyte: 0.01 }],
  [8, { firstId: "9007199254740990" }],
])("failure %i goes with %j", (condition, control) => {
  expect(checkoutOf(versions[condition - 1]!)(condition, control)).toMatch(/^✓/);
});

const lookUp = 'yield* retry(till, () => till.lookUp("warehouse"))';
const batch = "yield* retry(till, () => warehouse.items(query))";
const oneItem = "retry(till, () => warehouse.item({ name, fields: query.fields }))";

test.each<[string, readonly number[], ...Replacement]>([
  ["a read is not retried", [1], batch, "yield* warehouse.items(query)"],
  ["the order has no timeout", [1], "till.within(1000, ", "("],
  ["the order is retried", [1], "till.within(1000, ", "retry(till, () => "],
  ["a timeout counts as shipped", [1], "return isShipped", "return true"],
  ["a timeout counts as failed", [1], "Please phone the warehouse", "Nothing was shipped"],
  ["there is no batch", [2], batch, `[]; for (const name of basket) items.push(yield* ${oneItem})`],
  ["the photos come too, and cost money", [3, 7], ', fields: ["id", "idText", "price"]', ""],
  ["the password is sent", [4], "order, mac", "order, password: secret"],
  ["the secret is sent in another field", [4], "order, mac", "order, mac, key: secret"],
  ["the address is fixed", [5], lookUp, '"warehouse-1"'],
  ["the address is looked up once", [5], lookUp, `till.address ??= ${lookUp}`],
  ["no version is stated", [6], ", { version: 1 }", ""],
  ["there is no cache", [7], "??=", "="],
  ["ids are numbers", [8], "item.idText", "item.id"],
  ["the rounded id is made a string", [8], "item.idText", "String(item.id)"],
  ["Bob always has to phone", allEight, "return isShipped", "return false"],
  ["simultaneous calls replace the batch", [], batch, `yield* till.all(basket.map((name) => ${oneItem}))`],
])("if %s, the last checkout fails the conditions %j", (_, crosses, ...edit) => {
  expect(crossesOf("repaired", edit)).toEqual(crosses);
});

test.each([
  ["the order's reply", { from: "warehouse-1", to: "till", nth: 3 }, /shipped twice/],
  ["the order", { from: "till", to: "warehouse-1", nth: 3 }, /^✓/],
  ["a read's reply", { from: "warehouse-1", to: "till", nth: 1 }, /^✓/],
])("a retry does harm only if it repeats a shipment: %s is lost", (_, message, verdict) => {
  expect(checkoutOf("withRetries")(1, { isLossy: false, faults: [drop(message)] })).toMatch(verdict);
});

test("on the slow link, the sale fails only with both the batch and the timeout", () => {
  expect(checkoutOf("batched")(3)).toContain("No answer");
  expect(checkoutOf("shipsOnce")(3)).toContain("takes 4.1 s");
  expect(checkoutOf("batched", ["retry(till, () => warehouse.items", "(warehouse.items"])(3)).toContain("takes 3.3 s");
});

test.each(["ship-once", "pinned", "data-bill", "cached"])("the page need not run %s again for the last table", (id) => {
  expect(dependents(codeCellsOf(notebook), id)).not.toContain("repaired");
});
