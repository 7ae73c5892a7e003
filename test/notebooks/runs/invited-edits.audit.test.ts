/** Every edit that a text invites gives the result that the text promises. */
import { test } from "vitest";
import { sampledIf } from "../../support/sample";
import { editedNotebooks, makeEdits } from "../edits";

for (const name of editedNotebooks)
  test.concurrent(name, sampledIf(name.startsWith("q-canary")), () => makeEdits(name));
