/** What opening.gate.test.ts and opening.audit.test.ts share. Importing it adds its hooks. */
import type { Page } from "playwright-core";
import { spaceTime } from "../../../lib/draw/space-time";
import { election } from "../../library/draw/scenes";
import { makeCourse, shown } from "../support/course";
import { useCourse } from "../support/session";

const drawing = spaceTime(election()).toMimeBundle();
const long = `const orders = [${Array.from({ length: 40 }, (_, index) => `"order ${index}"`).join(", ")}];`;
const cells = Array.from({ length: 40 }, (_, index) => ({
  id: `cell-${index}`,
  source: `// This is cell ${index}.\n\nfunction work${index}() {\n    ${long}\n}`,
  outputs: index % 4 === 0 ? [{ output_type: "display_data", metadata: {}, data: drawing }] : [],
}));

const problem = { id: "05-two-generals/you-are-the-client", title: "You are the client.", setting: "You pay." };
const problemCell = {
  id: "problem",
  source: "1",
  outputs: [shown({ "application/vnd.distlab.problem+json": problem, "text/plain": problem.title })],
};

const question = { id: "01-a-long-chapter/what", question: "What comes out?", choices: ["this", "that"] };
const asked = [
  {
    id: "question",
    source: "1",
    outputs: [shown({ "application/vnd.distlab.predict+json": question, "text/plain": question.question })],
  },
  { id: "answer", type: "markdown" as const, source: "The hidden result" },
];

const chartCell = {
  id: "chart",
  source: "1",
  outputs: [
    shown({
      "application/vnd.vegalite.v5+json": { mark: "point", data: { values: [{}] }, height: 300 },
      "text/plain": "A chart",
    }),
  ],
};
const paragraphs = Array.from({ length: 80 }, (_, index) => ({
  id: `text-${index}`,
  type: "markdown" as const,
  source: "Text",
}));

useCourse(() =>
  makeCourse(
    [
      { id: "01-a-long-chapter", cells: [...cells, problemCell, ...asked] },
      { id: "02-a-chart", cells: [chartCell, ...paragraphs] },
    ],
    {},
  ),
);

/** Keeps the page's script away until the returned function is called. */
export async function holdScript(page: Page): Promise<() => void> {
  let goOn = (): void => {};
  const held = new Promise<void>((resolve) => (goOn = resolve));
  await page.route(/\/start-\w+\.js/, async (route) => {
    await held;
    await route.continue();
  });
  return goOn;
}
