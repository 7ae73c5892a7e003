/** An edit that would break what a release promised, and so needs an author's decision, says what to write. */
import { describe, expect, test } from "vitest";
import { predictMime } from "../../../app/notebook/display";
import { readNotebook } from "../../../app/notebook/notebook";
import { brokenPromises } from "../../../app/tools/release/check-compatibility";

describe("an author's edit", () => {
  const asked = { id: "c/copies", question: "How often?", choices: ["Once", "Twice"] };
  const anchors = "cell-title section-c cell-retry section-retries cell-ask";
  const promises = {
    records: { releases: [{ format: 5, version: "", commit: "", chapters: { c: { anchors, code: "" } } }], cells: {} },
    predictions: new Map([[asked.id, [{ ...asked, chapter: "c", right: "Twice" }]]]),
  };
  function problemsAfter({ section = {}, question = {}, solution = {}, header = {} }) {
    const cells = [
      { id: "title", source: "# C" },
      { id: "retry", source: "## Retries", ...section },
      {
        id: "ask",
        cell_type: "code",
        metadata: { distlab: { prediction: { right: "Twice", why: "", ...solution } } },
        outputs: [{ output_type: "display_data", data: { [predictMime]: { ...asked, ...question } } }],
      },
    ];
    const notebook = readNotebook({ nbformat: 4, cells, metadata: { distlab: header } });
    return brokenPromises(promises, new Map([["c", notebook]]), "c").join("\n");
  }
  /** The JSON that a message asks for. */
  const adviceIn = (message: string, pattern: RegExp) => JSON.parse(pattern.exec(message)![1]!);

  test("of a heading or of its cell's id needs nothing, and of both needs `replaces`", () => {
    expect(problemsAfter({ section: { source: "## Again" } })).toBe("");
    expect(problemsAfter({ section: { id: "again" } })).toBe("");
    const section = { id: "again", source: "## Again" };
    const metadata = adviceIn(problemsAfter({ section }), /Add (\{.*\}) to the cell/);
    expect(problemsAfter({ section: { ...section, metadata } })).toBe("");
  });

  test("of a choice needs `formerly`, which may lead through several wordings", () => {
    const [question, right] = [{ choices: ["Once", "Two times"] }, "Two times"];
    expect(problemsAfter({ question, solution: { right } })).toContain('Add "formerly": {"Twice": …}');
    expect(problemsAfter({ question, solution: { right, formerly: { Twice: "2" } } })).toContain("no longer offers");
    expect(problemsAfter({ question, solution: { right, formerly: { Twice: "2", 2: right } } })).toBe("");
    expect(problemsAfter({ question, solution: { right, formerly: { Twice: "Once" } } })).toContain("right answer");
  });

  test.each([
    { question: { question: "How many rows?" }, solution: {} },
    { question: {}, solution: { right: "Once" } },
  ])("of a question or its right answer must be confirmed, each time: %j", ({ question, solution }) => {
    const sameQuestion = adviceIn(problemsAfter({ question, solution }), /"sameQuestion": ("\w+")/);
    const confirmed = { ...solution, sameQuestion };
    expect(problemsAfter({ question, solution: confirmed })).toBe("");
    expect(problemsAfter({ question: { question: "Why?" }, solution: confirmed })).toContain("sameQuestion");
  });

  test("of a prediction's id needs `retired`, and a retired id is not used again", () => {
    const question = { id: "c/rows" };
    const header = { retired: adviceIn(problemsAfter({ question }), /retired: (\[.*\])/) };
    expect(problemsAfter({ question, header })).toBe("");
    expect(problemsAfter({ header })).toContain("still asked");
  });

  test("of a notebook's name is refused", () => {
    expect(brokenPromises(promises, new Map(), "c")[0]).toContain("Keep that file name");
  });
});
