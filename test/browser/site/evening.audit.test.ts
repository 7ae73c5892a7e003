/** A short evening in the other browsers that readers have, and with a chapter in one file. */
import { test } from "vitest";
import { spendEveningInOneFile, spendEveningOnSite } from "./evening";

test.each(["Firefox", "WebKit"] as const)(
  "in %s, a site keeps an edit, a result and an answer over a reload, Back and a restart",
  (engine) => spendEveningOnSite(engine),
);

test.each(["Chromium", "Firefox", "WebKit"] as const)(
  "in %s, a chapter in one file keeps them over a reload and a restart",
  (engine) => spendEveningInOneFile(engine),
);
