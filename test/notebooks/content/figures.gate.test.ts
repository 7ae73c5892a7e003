/** The rules for figures, summaries, outcomes, links and sliders find their faults. */
import { describe, expect, test } from "vitest";
import { playerMime, predictMime } from "../../../app/notebook/display";
import { readNotebook } from "../../../app/notebook/notebook";
import { figure } from "../../../lib/draw/figure";
import { answerFaults, bareMentions, figureFaults, linkFaults, outcomeFaults, summaryFaults } from "./figures";
import { predictionsAfterSliders } from "./sliders";

describe("each rule finds its faults", () => {
  const text = (source: string) => ({ cell_type: "markdown", id: "text", source });
  const code = (id: string, source: string, data = {}, distlab = {}) => ({
    cell_type: "code",
    id,
    source,
    metadata: { distlab },
    outputs: [{ output_type: "display_data", data }],
  });
  const notebookOf = (...cells: object[]) => readNotebook({ nbformat: 4, cells });

  test.each([
    ["const run = simulate({ pause });", true],
    ["function run() { return pause; }", true],
    ["const run = []; run.push(pause);", true],
    ["let run = 0; run = pause;", true],
    ["const run = simulate({ pause: 100 }); draw(run, pause);", false],
  ])("a prediction after a slider and %s", (source, depends) => {
    const notebook = notebookOf(
      code("nap", `const pause = slider(100);\n${source}`),
      code("between", "const helper = () => run;"),
      code("ask", "", { [predictMime]: { id: "a", question: "?", choices: ["a", "b"] } }),
      code("seen", "show(helper(slider(1)));"),
    );
    expect(predictionsAfterSliders(notebook)).toEqual(
      depends ? ["ask: seen uses helper, set by a control in nap"] : [],
    );
  });

  test("figures, summaries and outcomes", () => {
    const wide = figure.boxes({ boxes: ["W".repeat(40)] }).toMimeBundle();
    expect(figureFaults(notebookOf(code("a", "", wide)))).toEqual([
      "a: no caption",
      expect.stringContaining("wide on a phone"),
    ]);
    const played = notebookOf(text("## Summary"), code("a", "show(player(run));", { [playerMime]: {} }));
    expect(summaryFaults(played)).toHaveLength(6);
    expect(outcomeFaults("any", played)).toEqual(["a has no outcome"]);
  });

  test("a cell that needs an answer", () => {
    const answer = code("a", 'import { check } from "distlab";', {}, { answers: ["13-paxos/acceptor"] });
    expect(answerFaults(notebookOf(answer, code("b", 'await check("13-paxos/proposer");')))).toEqual([
      "a answers 13-paxos/acceptor, which no cell checks",
      "b needs check from a",
    ]);
  });

  test("links", () => {
    const notebook = notebookOf(text("## A ring\n\n[chapter 09](a.ipynb#A-ring), [ring](a.ipynb#a-ring), chapter 11"));
    expect(linkFaults(notebook, new Map([["a", notebook]]))).toEqual(["text: a.ipynb#a-ring leads nowhere"]);
    expect(bareMentions(notebook)).toEqual(['text: "chapter 11" is not a link']);
  });
});
