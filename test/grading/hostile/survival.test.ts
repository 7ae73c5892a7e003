/** An answer that uses up the memory is judged on a site, too, where everything is in the browser's tab. */
// @module-tag release
import { expect, test } from "vitest";
import { hostileAnswers } from "./answers";
import { places } from "./places";

test("the tab survives, says what was wrong, and checks the next answer", async () => {
  const place = await places["on a site"]!();
  try {
    for (const name of ["lists without end", "endless recursion"]) {
      const { source, told } = hostileAnswers.find((one) => one.name === name)!;
      expect(await place.told(source)).toMatch(told);
    }
  } finally {
    await place.close();
  }
});
