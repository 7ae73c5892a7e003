/** The storage of Safari's engine: many links do not freeze it, and a save that hangs is announced. */
import { test } from "vitest";
import { cell, followLinks, isStored, tab, withStorage } from "./webkit";

test("none of ten links freezes the storage", () => followLinks(10));

test("a save that does not end says so, until it does", async () => {
  await tab.evaluate(
    withStorage("const hold = () => window.isReleased || (files.count().onsuccess = hold); hold(); done();"),
  );
  await tab.write(cell, "// held up");
  await tab.shows(".stalled-storage", "Your work is not being saved");
  await tab.shows("[data-save]", "Not saved");
  await tab.evaluate("window.isReleased = true");
  await tab.until(`$("[data-save=saved]") && !$(".stalled-storage")`);
  await isStored("held up");
});
