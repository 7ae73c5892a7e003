/** The right answers to one exercise earn all points as a notebook's tagged cell. */
import { test } from "vitest";
import { expectFullPoints } from "./file-or-cell";

test("one exercise", () => expectFullPoints("01-why-distribute/scalability-knee", true));
