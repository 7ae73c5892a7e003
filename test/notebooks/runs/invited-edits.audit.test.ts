/** Every edit that a text invites gives the result that the text promises. */
import { test } from "vitest";
import { editedInGate, editedNotebooks, makeEdits } from "../edits";

for (const name of editedNotebooks) if (name !== editedInGate) test.concurrent(name, () => makeEdits(name));
