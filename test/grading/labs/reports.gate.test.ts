/** A lab's report, word for word, for wrong answers to the course's labs. */
import { test } from "vitest";
import { expectReport } from "./stored-reports";

test.each([
  ["24-build-a-store/store", "vote-not-saved", 4],
  ["24-build-a-store/store", "replies-before-saving", 4],
  ["25-four-challenges/unique-ids", "trusts-the-clock", undefined],
  ["25-four-challenges/broadcast", "gives-up", undefined],
  ["25-four-challenges/counter", "last-message-wins", undefined],
  ["25-four-challenges/log", "reads-then-writes", undefined],
  ["26-a-checkout/checkout", "stock-not-released", undefined],
])("the report on %s: %s", expectReport);
