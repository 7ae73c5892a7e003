/** Every edit that a text invites gives the result that the text promises. */
import { test } from "vitest";
import { editedNotebooks, makeEdits } from "../../chapters/edits";

test.concurrent.each(editedNotebooks)("%s", makeEdits);
