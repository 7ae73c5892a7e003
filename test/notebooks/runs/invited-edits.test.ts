/** Every edit that a text invites gives the result that the text promises. */
// @module-tag release
import { test } from "vitest";
import { editedNotebooks, makeEdits } from "../edits";

test.concurrent.each(editedNotebooks)("%s", makeEdits);
