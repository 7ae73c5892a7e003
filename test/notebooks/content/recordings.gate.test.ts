/**
 * Recordings of real processes differ in every run, so no other test compares them. Each must show what its text says.
 * If one does not, record it again on an idle machine, with `npm run author -- 19`.
 */
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { parseNotebook } from "../../../app/notebook/nbformat";
import { cellOutputText } from "../../../app/notebook/output-text";
import { tagsOf } from "../../../app/notebook/run";
import { stagedFiles } from "../../repository/tidy/source";

const cells = stagedFiles(fileURLToPath(new URL("../../..", import.meta.url)), "notebooks")
  .filter(({ path, text }) => path.endsWith(".ipynb") && text.includes('"real-time"'))
  .flatMap(({ text }) => parseNotebook(text).cells);

const textOf = (id: string): unknown => cells.find((cell) => cell["id"] === id)?.source;
const shownBy = (id: string): string => cellOutputText(cells.find((cell) => cell["id"] === id)?.["outputs"]);

/** The numbers in each row of a cell's tables that begins with this name. */
const rowsOf = (id: string, name: string): number[][] =>
  shownBy(id)
    .split("\n")
    .filter((line) => new RegExp(`^${name} [ \\d,]+$`).test(line))
    .map((line) => line.replaceAll(",", "").split(/ +/).slice(1).map(Number));

test("every recording has a test here", () => {
  expect(cells.filter((cell) => tagsOf(cell).includes("real-time")).map(({ id }) => id)).toEqual(["measured", "etcd"]);
});

test("the median of several real failovers is near the simulated one", () => {
  expect(textOf("why-same")).toContain("The median is about the same as in the simulator");
  const [, simulatedMs] = rowsOf("measured", "simulated")[0]!;
  const [count, measuredMs] = rowsOf("measured", "measured")[0]!;
  expect(count).toBeGreaterThanOrEqual(3);
  expect(measuredMs).toBeGreaterThan(simulatedMs! / 1.5);
  expect(measuredMs).toBeLessThan(simulatedMs! * 1.5);
});

test("the real cluster is linearizable, and loses nothing", () => {
  expect(textOf("why-same")).toContain("history is linearizable, and no acknowledged write is lost");
  expect(shownBy("measured")).toContain("; linearizable:");
  expect(shownBy("measured")).toMatch(/^0 of [1-9]\d* acknowledged journal entries are lost/m);
});

test("etcd is linearizable, and silent for about half a second or more after each kill", () => {
  expect(textOf("etcd-waits")).toContain("takes about half a second or more");
  expect(shownBy("etcd")).toContain("; linearizable:");
  const silencesMs = rowsOf("etcd", "etcd\\d").map(([, silentMs]) => silentMs!);
  expect(silencesMs.length).toBeGreaterThanOrEqual(2);
  // The shortest timeout, 500 ms, counts from the last heartbeat, which may be 50 ms before the kill.
  expect(Math.min(...silencesMs)).toBeGreaterThanOrEqual(450);
});
