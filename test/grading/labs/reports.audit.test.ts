/** The report on a store with local reads, word for word. */
import { test } from "vitest";
import { expectReport } from "./stored-reports";

test("the report on a store with local reads", () => expectReport("24-build-a-store/store", "local-reads", 3));
