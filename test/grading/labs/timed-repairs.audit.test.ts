/** The repairs whose rules are about time: what their reports tell, and that a hint fits the run. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { grading, root } from "../answers/both-ways";
import { gateway, testCause, watchdog } from "./timed-repairs";

const cases = [
  [gateway, "stub", /works again; \d+ jobs are in its queue.* Hint: The engine does some jobs twice/],
  [gateway, "average-with-stall", /stalls for a day.* last 2 s: none.* Hint: The engine works, but gets no jobs/],
  [gateway, "imports-take-turns", /\d+ for the script.* Hint: The script can wait/],
  [gateway, "import-waits-for-price", /has no customers.* gets no answer.* Hint: No message has reached the gateway/],
  [watchdog, "grows-in-one-leap", /10 s into a start that takes 10\.2 s.* Hint: A slow start and a stuck start/],
  [watchdog, "gives-up", /still answers `ping`.* Hint: The network works again/],
  [watchdog, "reset-when-blind", /1\.5 s in every 5\.5 s.* Hint: The blackouts keep coming back/],
  [watchdog, "start-clock-runs-in-blackout", /after it had started.* Hint: The last restart came during the blackout/],
] as const;

test("a gateway that forgets the import at the engine is told where the 21 imports are", async () => {
  const source = readFileSync(grading.exerciseFiles(root, gateway).solution, "utf8")
    .replace(
      'if (kind === "import") state.imports.push(job);',
      `if (kind === "import" && state.imports.length >= 20) return out.send(from, { kind: "busy", ticket });
      if (kind === "import") state.imports.push(job), out.send(from, { kind: "accepted", ticket });`,
    )
    .replace(
      'out.send(sender, isImport ? { kind: "accepted", ticket } : message);',
      "if (!isImport) out.send(sender, message);",
    );
  const { checks } = await grading.checkFile({ root, id: gateway, source, types: false, drawings: "none" });
  expect(checks.find(({ passed }) => !passed)).toMatchObject({
    message: expect.stringContaining("the engine has 1 of them, and the gateway has not passed on the other 20"),
    hint: expect.stringContaining("even while the engine has it"),
  });
});

for (const [id, name, cause] of cases) testCause(id, name, cause);
