/** A step of Raft leaves out the extensions that it does not use. That must never change what the step does. */
import { expect, test } from "vitest";
import { raft, raftHandlers, raftWith } from "distlab";
import type { Raft, RaftConfig, RaftHandlers, RaftOptions } from "distlab";
import { serverOf } from "../../../lib/protocols/raft/complete";
import { raftMembers, raftStore } from "./subjects/consensus";
import { judge } from "./subjects/subject";
import type { Subject } from "./subjects/subject";

type Rule = Exclude<keyof RaftHandlers, "advanceCommit" | "read" | "changeMembers" | "apply">;
const forMessages = Object.keys(raftHandlers).filter((name) => /[vV]ote|append|install|client/.test(name));

/** Raft in which every rule runs on a server with all extensions. */
function withEveryExtension(options?: RaftOptions): Raft {
  let config: RaftConfig;
  const rules = forMessages.map((name) => [
    name,
    (...[state, message, from, out, given]: Parameters<RaftHandlers[Rule]>) =>
      serverOf(state, out, (config = given))[name as Rule](message as never, from),
  ]);
  const server = raftWith({
    ...Object.fromEntries(rules),
    advanceCommit: (state, out, given) => serverOf(state, out, given).ownAdvanceCommit(),
    read: (state, request, from, out, given) => serverOf(state, out, given).ownRead(request, from),
    changeMembers: (state, request, from, out, given) => serverOf(state, out, given).ownChangeMembers(request, from),
  } satisfies Partial<RaftHandlers>)(options);
  return {
    ...server,
    onTimer(state, timer, out) {
      // Only a rule is given the configuration, so the first timers may come before it is known.
      if (config === undefined) server.onTimer!(state, timer, out);
      else serverOf(state, out, config)[timer === "election" ? "electionTimeout" : timer]();
    },
  };
}

/** Each message with the state that it led to, and how the run ended. */
function outcomeOf(subject: (make: typeof raft) => Subject, make: typeof raft, seed: number): string {
  const steps: unknown[] = [];
  const watched = (options?: RaftOptions): Raft => {
    const server = make(options);
    return {
      ...server,
      onMessage(state, message, from, out) {
        server.onMessage(state, message, from, out);
        steps.push(JSON.stringify([message, state]));
      },
    };
  };
  const { run } = judge(subject(watched), seed, "none");
  return JSON.stringify([run.counts, run.history, run.saved, steps]);
}

test.each<[string, (make: typeof raft) => Subject]>([
  ["reads", (make) => raftStore("read index", make)],
  ["leases", (make) => raftStore("lease", make)],
  ["changing members", raftMembers],
])("with %s under the adversary, a server with every extension takes the same steps", (_name, subject) => {
  const differs = (seed: number) => outcomeOf(subject, raft, seed) !== outcomeOf(subject, withEveryExtension, seed);
  expect([1, 2, 3, 4, 5, 6].filter(differs)).toEqual([]);
});
