/** A bank that is put together from answers: it has its own map, and its answers see the servers' logs. */
import { createRequire } from "node:module";
import { join } from "node:path";
import type * as distlab from "distlab";
import { expect, test } from "vitest";
import { commitWith } from "../../../lib/course/grading/capstone/raft";
import type { RaftConfig, RaftState } from "../../../lib/protocols/raft/complete";
import { createRandom } from "../../../lib/sim/random";
import { append, emptyLog, entriesFrom, truncateAfter } from "../../../lib/structures/log";

const root = join(import.meta.dirname, "../../..");
/** The built library: it finds the course's folder by where it is. */
const { capstone, simulate } = createRequire(__filename)(join(root, "lib/dist/index.js")) as typeof distlab;

test("a teller asks the shard that the map names", async () => {
  const { bank, map } = await capstone();
  const { slots, servers } = map({ shards: 8, slots: 64 });
  expect(new Set(slots)).toEqual(new Set(Object.keys(servers)));
  const x = [{ kind: "get" as const, key: "Ann" }];
  const run = simulate({ protocol: bank({ shards: 8, slots: 64, replicas: 1, tellers: { x } }), untilMs: 50 });
  const table = (run.states["x"] as unknown as { table: { slots: readonly string[] } }).table;
  expect(table.slots).toEqual(slots);
});

test("an answer sees the current log while it grows and is cut, whatever it did to the last one", () => {
  const random = createRandom(1, "log");
  const state = { self: "A", members: ["A"], commitIndex: 0, matchIndex: {}, log: emptyLog() } as unknown as RaftState;
  let seenTerms: readonly number[] = [];
  const { advanceCommit } = commitWith({
    advanceCommit({ log }) {
      seenTerms = (log as distlab.LogEntry[]).splice(0).map(({ term }) => term);
      return 0;
    },
  });
  for (let term = 1; term <= 300; term++) {
    if (random.chance(0.2)) state.log = truncateAfter(state.log, state.log.length - random.index(40));
    for (let count = random.index(12); count > 0; count--) state.log = append(state.log, { term, command: null });
    advanceCommit(state, undefined as never, {} as RaftConfig);
    expect(seenTerms).toEqual(entriesFrom(state.log, 1).map((entry) => entry.term));
  }
  expect(state.log.chunks.length).toBeGreaterThan(3);
});
