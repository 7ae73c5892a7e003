/** The labs' reports on a late message show the faulty step. */
import { expect, test } from "vitest";
import { grading } from "distlab";
import { readMutant } from "../../../app/course/mutants/read";
import { evidenceLines } from "../../../lib/course/labs/storyboard/text";
import { root, solutionText } from "./stores";
import { type Change, changed, judged, mutant } from "./one-scenario";

const shards = "27-shards-that-move/shards";

/** The report at its shortest, and the hint that follows from its run. */
function shortest(...judgement: [source: string, stage: number, scenario: RegExp]) {
  const { evidence, sentence } = judged(...judgement, true);
  return { text: evidenceLines(evidence!, sentence, undefined, 1).join(" "), hint: evidence!.storyboard!.hint };
}

test("a repeated write is blamed on the snapshot that covers it, and a stale read is not", () => {
  const keepsTable: Change = [
    "state.machine = copyOf(snapshot.machine);",
    "state.machine.data = { ...snapshot.machine.data };",
  ];
  const { text, hint } = shortest(changed(solutionText(), keepsTable), 5, /./);
  expect(text).toContain("gets Install");
  expect(hint).toContain("snapshot");
  expect(shortest(mutant("read-round-of-earlier-term"), 6, /old reads arrive/).hint).toMatch(
    /^A answered this read at once from its own data/,
  );
});

test("a false acknowledgement is shown, and not what repeats until the deadline", () => {
  const repliesByPosition: readonly Change[] = [
    ["progress: {},", "progress: {}, waiting: {},"],
    ["  propose(state, command, out);", "state.waiting[lastIndex(state) + 1] = command; propose(state, command, out);"],
    [
      'if (state.role === "leader") reply(state.machine, command, out);',
      `const asked = state.waiting[state.commit];
      delete state.waiting[state.commit];
      const { seq, value } = state.machine.clients[command.client];
      if (asked && seq === command.seq) out.send(asked.client, { kind: "Reply", seq: asked.seq, value });`,
    ],
  ];
  const { text } = shortest(changed(solutionText(3), ...repliesByPosition), 3, /./);
  const [, client, seq] = /(\w+)'s command (\d+) .*was acknowledged/.exec(text)!;
  expect(text).toContain(`acknowledges ${client} ${seq}`);
  expect(text).not.toContain("repeat");
});

async function failureOf(lab: string, source: string, only: string) {
  const options = { root, id: lab, source, only, isQuick: true, types: false, drawings: "none" } as const;
  return (await grading.checkFile(options)).checks.find(({ evidence }) => evidence)!;
}

test.each([
  ["deletion-not-saved", /saves nothing, so its disk keeps the copy/, /Which line saves that deletion/],
  ["never-deletes", /its last save has \d+ characters, most of them in \S*slots\.s1/, /no longer needed/],
])("the report on the shards' %s is about the disk", async (name, note, hint) => {
  const { source, caughtBy } = readMutant(root, shards, name);
  const failure = await failureOf(shards, source, caughtBy);
  expect(JSON.stringify(failure.evidence!.storyboard!.frames)).toMatch(note);
  expect(failure.hint).toMatch(hint);
});

test("a late acknowledgement that deletes a shard is shown", async () => {
  const { source, caughtBy } = readMutant(root, shards, "late-ack-deletes-next-copy");
  const { frames } = (await failureOf(shards, source, caughtBy)).evidence!.storyboard!;
  const lastAtA = frames.findLast(({ node, rank }) => node === "A" && rank! < 2);
  expect(lastAtA!.title).toMatch(/^A gets "taken" from B/);
});

test("a broadcast that misses only the score for characters gets a hint about size", async () => {
  const tellsAll = `export const server = ({ servers }) => ({
    name: "broadcast",
    start: (self, _saved, out) => (out.setTimer("tell", [500, 500]), { self, seen: [] }),
    onMessage(state, { kind, id, value, values }, from, out) {
      state.seen = [...new Set([...state.seen, ...(kind === "broadcast" ? [value] : (values ?? []))])];
      if (kind !== "all") out.send(from, { kind: "ok", id, ...(kind === "read" && { result: [...state.seen] }) });
    },
    onTimer({ self, seen }, _timer, out) {
      for (const to of servers) if (to !== self) out.send(to, { kind: "all", values: [...seen] });
      out.setTimer("tell", [500, 500]);
    },
  });`;
  const claim = "with as few messages, a value is everywhere within 600 ms";
  expect((await failureOf("25-four-challenges/broadcast", tellsAll, claim)).hint).toMatch(/^How large/);
});
