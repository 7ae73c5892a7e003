/** A round of problems as a Jupyter widget, driven by the messages that a browser would send. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { problems } from "distlab";
import { expect, onTestFinished, test, vi } from "vitest";
import { WidgetModels } from "../../../app/kernel/widgets/models";
import { problemWidget } from "../../../app/kernel/widgets/problem";

test("ticked boxes are marked, explained and saved, and a new widget goes on to the end of the round", async () => {
  const folder = mkdtempSync(join(tmpdir(), "distlab-widget-"));
  vi.stubEnv("DISTLAB_HOME", folder);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true, maxRetries: 3 });
  });
  const [models, id] = [new WidgetModels(() => {}), "15-raft-log/next-leader"];
  const shown = () => JSON.stringify(models.states);
  const press = (description: string, value = true) => {
    const [model] = models.states.findLast(([, state]) => state["description"] === description)!;
    models.receive(model, { method: "update", state: { value } });
  };
  const problem = problems.problemAfter(problems.kindOf(id), 0);
  const { right, claim } = problems.mark(problem, []);

  problemWidget(models, "cell", id);
  await expect.poll(shown).toContain("1 of 4. Who can become the next leader?");
  for (const description of ["Check", ...right, "Check", "Check"]) press(description);
  await expect.poll(shown).toContain(`**Right.** ${claim}`);
  expect(shown()).toContain("times out first");
  const saved = Object.values(JSON.parse(readFileSync(join(folder, ".distlab/practice.json"), "utf8")));
  expect(saved).toMatchObject([{ id, given: problem.given, answer: right, isRight: true }]);

  models.closeCell("cell");
  problemWidget(models, "cell", id);
  await expect.poll(shown).toContain("2 of 4.");

  const kind = problems.kindOf(id);
  const shows = (text: string) => expect.poll(shown).toContain(text);
  const miss = async (count: number): Promise<void> => {
    const asked = problems.problemAfter(kind, count);
    const [choices, holding] = [kind.choices(asked.given), problems.mark(asked, []).right];
    const wrong = choices.find((choice) => !holding.includes(choice))!;
    const marking = problems.mark(asked, [wrong]);
    await shows(`${count + 1} of 4.`);
    const earlier = models.states.length;
    const added = () => JSON.stringify(models.states.slice(earlier));
    for (const value of [true, false]) press(holding[0]!, value);
    for (const description of [wrong, "Check"]) press(description);
    await expect.poll(added).toContain(`**Not quite.** You said ${wrong}. ${marking.claim} ${marking.hint ?? ""}"`);
    expect(added()).toContain(kind.explain(asked.given, holding[0]!).why);
    const [tabs] = models.states.findLast(([, state]) => "_options_labels" in state)!;
    models.receive(tabs, { method: "update", state: { index: choices.indexOf(wrong) } });
    expect(added()).toContain(kind.explain(asked.given, wrong).why);
    press("Next");
  };
  await miss(1);
  await miss(2);
  await miss(3);
  await shows("You solved 1 of 4.");
  press("Another round");
  await shows(`1 of 4. Who can become the next leader?** ${kind.ask(problems.roundOf(kind, 2)[0]!.given).setting}`);
});
