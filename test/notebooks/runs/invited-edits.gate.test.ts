/** The edits that one short answer invites give the results that its text promises. */
import { test } from "vitest";
import { editedInGate, makeEdits } from "../edits";

test(editedInGate, () => makeEdits(editedInGate));
