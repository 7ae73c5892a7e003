/** `contractCard`, in which the reader switches off a protocol's assumptions and rules. */
import { contractCard, raftElection, signedMessages, twoPhaseCommit } from "distlab";
import { afterEach, beforeEach, expect, test, vi } from "vitest";

const held = Symbol.for("distlab.heldValue");
const kernel = globalThis as { [held]?: (asked: { readonly label: string }) => unknown };
const shown: string[] = [];

beforeEach(() => {
  shown.length = 0;
  vi.spyOn(console, "log").mockImplementation((text: unknown) => void shown.push(String(text)));
});

afterEach(() => {
  vi.restoreAllMocks();
  delete kernel[held];
});

/** What the card shows last, after the reader has set these switches. */
function lastWith(switches: { readonly [label: string]: string }): string {
  kernel[held] = ({ label }) => switches[label];
  contractCard(twoPhaseCommit());
  return shown.at(-1)!;
}

test("as it is, the card holds, and the switches are its assumptions and the protocol's rules", () => {
  contractCard(twoPhaseCommit());
  const [assumptions, rules, verdicts, ...more] = shown;
  expect(assumptions).toContain("one of: nothing, a crashed node may stay down, a crash may lose saved data");
  expect(rules).toContain("waits for the coordinator after voting yes");
  expect(verdicts).toMatch(/no two nodes decide differently +✓ holds in all/);
  expect(more).toEqual([]);
});

test("without a rule, it shows the shortest run that goes wrong", () => {
  const run = lastWith({ "Rule switched off": "commits only if all have voted yes" });
  expect(run).toContain("C has committed, but P2 has not voted");
  expect(run).toContain("Yet it has no vote from P2");
});

test("without an assumption, it shows the shortest run that goes wrong", () => {
  const run = lastWith({ "What else may happen": "a crashed node may stay down" });
  expect(run).toContain("no longer be reached: every running node has decided");
});

test("an assumption and a rule can be switched off together", () => {
  const switches = { "What else may happen": "a crashed node may stay down", "Rule switched off": "saves its state" };
  lastWith(switches);
  expect(shown.join("\n")).toMatch(/at most 1 crash; no restarts.* Switched off: "save"\./);
});

test("where the runs have no end, the search has, and the card says how far it got", () => {
  contractCard(raftElection({ members: 3 }), { limits: { states: 1000 } });
  expect(shown.at(-1)).toMatch(/The search checked 1,\d+ states up to depth \d, then stopped at the limit on states\./);
  expect(shown.at(-1)).toMatch(/at most one leader per term +\? no violation so far\n/);
});

test("a protocol without a card is refused", () => {
  const { contract: _, ...bare } = signedMessages({ members: 3 });
  expect(() => contractCard(bare)).toThrow("protocol has no contract");
});
