/** `npm run mutants` can fail. */
import { appendFileSync, cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { readMutants } from "../../../app/course/mutants/read";
import { main } from "../../../app/tools/mutants/main";
import { copyOfTheCourse } from "../../browser/support/course";

test("the command fails for a wrong answer with a type error, and for one that is not caught", async () => {
  const id = "07-clocks/ntp-offset";
  const course = copyOfTheCourse("committed", ["07-clocks"]);
  for (const folder of ["test/mutants/07-clocks", "test/variants/07-clocks"])
    cpSync(join(import.meta.dirname, "../../..", folder), join(course.path, folder), { recursive: true });
  const log = vi.spyOn(console, "log").mockImplementation(() => undefined);
  // The command would write its own totals over the report of these tests.
  vi.stubEnv("DISTLAB_TEST_REPORT", "");
  onTestFinished(() => {
    vi.unstubAllEnvs();
    log.mockRestore();
    course.remove();
  });
  const { source, caughtBy } = readMutants(course.path, id).mutants[0]!;
  const answers = {
    untyped: `const count: number = "one";\n${source}`,
    right: readFileSync(join(course.path, `solutions/${id}.ts`), "utf8"),
  };
  for (const [name, code] of Object.entries(answers)) {
    const section = `\n## ${name}\n\nA mistake.\nCaught by: ${caughtBy}\n\n\`\`\`ts\n${code}\`\`\`\n`;
    appendFileSync(join(course.path, `test/mutants/${id}.md`), section);
  }
  expect(await main([id], course.path)).toBe(1);
  expect(log.mock.calls.join("\n").match(/^✗ .*/gm)).toEqual([
    expect.stringContaining(`${id}, wrong answer "untyped" does not compile: line 1`),
    expect.stringContaining(`${id}, wrong answer "right" `),
  ]);
});
