/** The rules for summaries and for declared checks catch their faults. */
import { expect, test } from "vitest";
import { tableMime } from "../../../app/notebook/display";
import { readNotebook } from "../../../app/notebook/notebook";
import { faultsOf } from "./declared-checks";
import type { Found } from "./declared-checks";
import { formFaults } from "./summaries";

const use = "**Use it when** in doubt.\n\n**It costs** time.";
const proof = "<details><summary>Why it holds</summary>\n\nBecause.\n</details>";
const parts = `**It assumes** order.\n\n\`\`\`text\n1 send\n\`\`\`\n\n**It guarantees** much.\n\n${proof}`;
const text = `## Summary\n\nSend it.\n\n${use}\n\n${parts}`;
const good = { text, source: "assumes: {}", distlab: { fold: "Check" } as object, rows: [["a guard", "✗ breaks"]] };

test.each([
  [{}, []],
  [{ text: text.replace(proof, "") }, ["in this order"]],
  [{ text: text.replace(proof, "**Why.** Because.") }, ["in this order", "proof is not folded"]],
  [{ text: text.replace("Send it.\n\n", "") }, ["must open with its rule"]],
  [{ text: `## Summary\n\nSend it.\n\n${parts}\n\n${use}` }, ["must open with its rule"]],
  [{ text: `${text}${" word".repeat(600)}` }, ["words; at most"]],
  [{ text: text.replace("1 send\n", "1 send\n".repeat(30)) }, ["30 lines of pseudocode"]],
  [{ distlab: {} }, ["is not folded"]],
  [{ source: "explore({})" }, ["no check declares"]],
  [{ rows: [] }, ["no table"]],
  [{ rows: [["a guard", "✓ nothing breaks"]] }, ['without "a guard"']],
])("the form of a summary, twin %#", (change, faults) => {
  const { text: prose, source, distlab, rows } = { ...good, ...change };
  const outputs = [{ output_type: "display_data", data: { [tableMime]: { fold: "", cells: rows } } }];
  const cells = [
    { cell_type: "markdown", id: "summary", source: prose },
    { cell_type: "code", id: "summary-check", source, metadata: { distlab }, outputs },
  ];
  expect(formFaults(readNotebook({ nbformat: 4, cells }), true)).toEqual(
    faults.map((fault) => expect.stringContaining(fault)),
  );
});

const found: Found = {
  name: "checked",
  bounds: "",
  assumes: { order: "links keep their order" },
  verdicts: [{ property: "safe", kind: "always", outcome: "held" }],
  isComplete: true,
  parts: [{ name: "a guard", breaks: "safe" }],
  widened: [{ change: "unordered links", outcome: "breaks a named assumption" }],
};

test.each<[Partial<Found>, string[]]>([
  [{}, []],
  [{ isComplete: false }, ["own bounds"]],
  [{ verdicts: [{ property: "safe", kind: "always", outcome: "violated" }] }, ["own bounds"]],
  [{ verdicts: [] }, ["no invariant"]],
  [{ assumes: { time: "timers are slow" } }, ["does not state"]],
  [{ parts: [{ name: "a guard" }] }, ['without "a guard"']],
  [{ widened: [{ change: "a duplicate", outcome: "unexplained" }] }, ["no assumption explains"]],
  [{ widened: [{ change: "nothing more", outcome: "undecided", detail: "nothing breaks within 9" }] }, ["not finish"]],
])("a widened check, twin %#", (change, faults) => {
  expect(faultsOf({ ...found, ...change }, "- Links keep their **order**.")).toEqual(
    faults.map((fault) => expect.stringContaining(fault)),
  );
});
