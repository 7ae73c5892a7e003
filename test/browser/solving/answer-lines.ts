/** What answer-lines.gate.test.ts and answer-lines.audit.test.ts share. Importing it adds its hooks. */
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";
import type { TraceEvent } from "../../../lib/base/trace/trace";
import { markedIn } from "../support/answer-lines";
import { grading, root } from "../support/both-places";
import { expectOnce, poll, exerciseIn } from "../support/harness";
import { useBrowser } from "../support/session";

export const id = "05-two-generals/idempotent-receiver";

/** It remembers the id without the client. Each statement has a line of its own. */
export const source = `export function receive(state, request, client, out) {
  const key = String(request.id);
  if (key in state.memory) {
    out.send(client, { kind: "Reply", id: request.id, result: state.memory[key] });
    return;
  }
  state.rows.push(request.body);
  state.memory[key] = state.rows.length;
  out.send(client, { kind: "Reply", id: request.id, result: state.rows.length });
}
`;

let ran: number[] = [];
const noting = source.split("\n").map((line, at) => (/^ +\w/.test(line) ? `note(${at + 1}); ${line}` : line));
const receive = new Function("note", noting.join("\n").replace("export", "return"))((line: number) =>
  ran.push(line),
) as (...given: unknown[]) => void;

/** The lines that run for each of these requests, one after the other. */
function plainCount(requests: readonly { readonly from: string; readonly message: unknown }[]): number[][] {
  const state = { rows: [], memory: {} };
  return requests.map(({ from, message }) => {
    ran = [];
    receive(state, message, from, { send: () => {} });
    return [...ran];
  });
}

const inCase = plainCount(["ann", "bob"].map((from) => ({ from, message: { id: 0, body: "a row" } })));

/** For each event of a check's failing run at which the replica gets a request: its lines. */
function inRun(only: string): ReadonlyMap<number, number[]> {
  let events: readonly TraceEvent[] = [];
  grading.runChecks(grading.loadExercise(root, id), grading.directAnswer({ receive }), {
    only,
    drawings: "none",
    onFailure: ({ outcome }) => (events = outcome.run!.traced.trace.events),
  });
  const requests = events.flatMap((one, event) =>
    one.kind === "deliver" && one.node === "replica" ? [{ ...one, event }] : [],
  );
  return new Map(plainCount(requests).map((lines, at) => [requests[at]!.event, lines]));
}

useBrowser();

export async function picture(place: Locator, name: string): Promise<void> {
  const folder = process.env["PICTURES"];
  if (folder !== undefined) await place.screenshot({ path: `${folder}/${name}.png` });
}

/** It opens at the wrong call, and says in words what it shows. */
export async function expectWrongCall(failure: Locator): Promise<void> {
  await poll(() => markedIn(failure)).toEqual(inCase[1]);
  const tree = await failure.ariaSnapshot();
  const lines = [...tree.matchAll(/button "Line (\d+), ran"/g)].map(([, line]) => Number(line));
  expect(lines).toEqual(inCase[1]);
  for (const words of ["Step 2 of 2", "Line 7, did not run", "✗ expected"]) expect(tree).toContain(words);
  expectOnce(await failure.locator(".code-decision").count()).toBe(0);
  await poll(() => failure.locator('[aria-current="step"]').textContent()).toContain('"bob"');
}

export async function expectFirstCall(failure: Locator): Promise<void> {
  await poll(() => markedIn(failure)).toEqual(inCase[0]);
  const changes = await failure.getByRole("list", { name: "Fields that changed" }).ariaSnapshot();
  expect(changes).toMatch(/rows was[^]*\[\][^]*and is now.*10 Bob/);
}

/** The run opens at the last request that the replica handles, and is stepped back to its beginning. */
export async function expectRun(page: Page): Promise<void> {
  const exercise = exerciseIn(page, id);
  for (const why of await exercise.getByText("Why?", { exact: true }).all()) await why.click();
  const check = exercise.locator(".check, .harm").filter({ has: page.locator(".failing-run") });
  const expected = inRun((await check.locator(".check-name").textContent())!);
  const panel = check.locator(".code-panel");
  const event = async (): Promise<number> => Number(await panel.getAttribute("data-event"));
  await check.locator(".failing-run").scrollIntoViewIfNeeded();
  await poll(event).toBe([...expected.keys()].at(-1));
  await picture(check, "run");
  const seen = new Map<number, number[]>();
  const stepBack = async (): Promise<void> => {
    const [now, lines] = [await event(), await markedIn(panel)];
    if (lines.length > 0) seen.set(now, lines);
    if (now === 0) return;
    await check.getByRole("button", { name: "Step back" }).click();
    await poll(event).toBeLessThan(now);
    await stepBack();
  };
  await stepBack();
  expect(seen).toEqual(expected);
  expect(seen.size).toBeGreaterThan(1);
}
