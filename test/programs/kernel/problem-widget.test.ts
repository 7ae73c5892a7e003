/** A round of problems as a Jupyter widget, driven by the messages that a browser would send. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { problems } from "distlab";
import { expect, onTestFinished, test, vi } from "vitest";
import { WidgetModels } from "../../../app/kernel/widgets/models";
import { problemWidget } from "../../../app/kernel/widgets/problem";

test("ticked boxes are marked, explained and saved, and a new widget goes on at the next problem", async () => {
  const folder = mkdtempSync(join(tmpdir(), "distlab-widget-"));
  vi.stubEnv("DISTLAB_HOME", folder);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true, maxRetries: 3 });
  });
  const [models, id] = [new WidgetModels(() => {}), "15-raft-log/next-leader"];
  const shown = () => JSON.stringify(models.states);
  const press = (description: string) => {
    const [model] = models.states.findLast(([, state]) => state["description"] === description)!;
    models.receive(model, { method: "update", state: { value: true } });
  };
  const problem = problems.problemAfter(problems.kindOf(id), 0);
  const { right, claim } = problems.mark(problem, []);

  problemWidget(models, "cell", id);
  await expect.poll(shown, { timeout: 20_000 }).toContain("1 of 4. Who can become the next leader?");
  for (const description of ["Check", ...right, "Check", "Check"]) press(description);
  await expect.poll(shown, { timeout: 20_000 }).toContain(`**Right.** ${claim}`);
  expect(shown()).toContain("times out first");
  const saved = Object.values(JSON.parse(readFileSync(join(folder, ".distlab/practice.json"), "utf8")));
  expect(saved).toMatchObject([{ id, given: problem.given, answer: right, isRight: true }]);

  models.closeCell("cell");
  problemWidget(models, "cell", id);
  await expect.poll(shown, { timeout: 20_000 }).toContain("2 of 4.");
});
