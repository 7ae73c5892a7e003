/** A short evening on a site, in Chromium as a person starts it. */
import { test } from "vitest";
import { spendEveningOnSite } from "./evening";

test("in Chromium, a site keeps an edit, a result and an answer over a reload, Back and a restart", () =>
  spendEveningOnSite("Chromium"));
