/** A stub that a later release has reworded is still no answer. */
import { expect, test } from "vitest";
import { isUntouched } from "../../../app/course/unedited-stubs";
import { Answers } from "../../../app/work/answers";
import { places, stub } from "./stores";

const id = "15-raft-log/advance-commit";
/** The stub of release 0.6.0. */
const earlier = `/**
 * Which entries are committed?
 *
 * Return a Raft leader's new commit index: as high as possible, but only so high that every later leader is certain to
 * have the entry. Follow line 9 of the chapter's summary. (If *every* member has an entry, you may also commit it
 * whatever its term.)
 *
 * \`members\` lists all names, including the leader's own, \`self\`. \`matchIndex[name]\` is the summary's \`match\`, and
 * \`commitIndex\` its \`commit\`. The leader has every entry of its log, even if its own number in \`matchIndex\` is lower.
 * An entry is \`{ term, command }\`, and entry 1 is \`log[0]\`. A late reply may have lowered a number in
 * \`matchIndex\`, but the commit index never goes down.
 *
 * Try it: \`npx distlab check 15-raft-log/advance-commit\`, or the Check button on the page.
 */
import type { CountingLeader } from "distlab";

export function advanceCommit(leader: CountingLeader): number {
  void leader; // self, members, currentTerm, log, commitIndex, matchIndex
  return -1; // Your answer goes here, instead of these lines.
}
`;

async function answersWith(place: keyof typeof places, text: string): Promise<Answers> {
  const { store } = await places[place]();
  await store.write(`exercises/${id}.ts`, text);
  return new Answers(store, async () => stub);
}

test.for(["a checkout", "a browser"] as const)(
  "in %s, an earlier stub opens as today's, and can be edited",
  async (place) => {
    const answers = await answersWith(place, earlier);
    expect(await answers.isStarted(id)).toBe(false);
    const { content, version } = await answers.read(id);
    expect(content).toBe(stub);
    expect(await answers.save(id, "mine", version)).toMatchObject({ kind: "saved" });
  },
);

test("an earlier stub with a comment of the learner's is an answer", async () => {
  const content = `${earlier}// Sort them first?\n`;
  const answers = await answersWith("a checkout", content);
  expect(await answers.read(id)).toMatchObject({ content, pristine: false });
});

test("an earlier stub is recognised with the line endings of Windows", () => {
  expect(isUntouched(id, earlier.replaceAll("\n", "\r\n"))).toBe(true);
});
