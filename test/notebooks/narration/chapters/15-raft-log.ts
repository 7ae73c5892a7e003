/** What the narrator of Raft's log may say, and how a reader gets the seat for Sam. */
import { crash, delay, raft, withClients } from "distlab";
import type { Story } from "../chapters";
import { sameSet, type Seen } from "../oracle";
import { story as election } from "./14-raft-election";

type State = ReturnType<Seen["state"]>;

const entriesOf = (state: State): State[] => state.log.chunks.flat();
/** The places of a customer's booking in a log. */
const bookings = (state: State, client: string) =>
  entriesOf(state).flatMap(({ term, command }, place) =>
    command?.client === client && command.operation.value === client ? { term, index: place + 1 } : [],
  );
const has = (state: State, client: string) => bookings(state, client).length > 0;
const isConfirmed = ({ all }: Seen, client: string) =>
  all("send", "ClientReply").some(({ to, message }) => to === client && message.serial === 1 && message.done);
const callOf = ({ run }: Seen, client: string, kind: string) =>
  run.history.find((call) => call.client === client && Object(call.operation).kind === kind)!;
const edited = (rule: string) => ["lastTrain(raft)", `lastTrain(raftLogWith({ ${rule} }))`] as const;

export const story: Story = {
  cell: "sam-and-ben",
  claims: [
    [/(\w) begins as the leader\./, ({ state }, node) => state(node).role === "leader"],
    [
      /The leader (\w) has (\w+)'s write “seat = \2” in its log, and (?:no follower|([^.:]+)) reports? (?:a copy|copies): (\d) of 5 is (a|no) majority, (so|yet) \1 (commits|does not commit) it( and answers \2)?\./,
      (seen, node, client, names, count, article, link, verb, answers) => {
        const { role, currentTerm, commitIndex } = seen.state(node);
        const followers = names ? seen.nodes(names) : [];
        const replies = seen
          .all("deliver", "AppendEntriesReply")
          .filter((one) => one.node === node && one.message.success && one.message.term === currentTerm);
        return (
          role === "leader" &&
          followers.length + 1 === +count &&
          +count > 2 === (article === "a") &&
          (+count > 2 === (verb === "commits")) === (link === "so") &&
          (!answers || seen.step.some(({ to, message }) => to === client && message.done)) &&
          bookings(seen.state(node), client).some(
            ({ index }) =>
              commitIndex >= index === (verb === "commits") &&
              sameSet(
                followers,
                replies.flatMap(({ from, message }) => (message.matchIndex >= index ? from : [])),
              ),
          )
        );
      },
    ],
    [
      /The leader (\w) commits (\w+)'s write “seat = \2”, which is from term (\d+)\./,
      ({ state, stateBefore }, node, client, said) =>
        state(node).role === "leader" &&
        bookings(state(node), client).some(
          ({ term, index }) =>
            term === +said && stateBefore(node).commitIndex < index && index <= state(node).commitIndex,
        ),
    ],
    [
      /Entries from (\w) replace older ones: (.+) ha(?:s|ve) dropped (\w+)'s write “seat = \3”, (although it was|which was never) confirmed\./,
      (seen, leader, names, client, promise) => {
        const had = (node: string) =>
          has(seen.stateBefore(node), client) ||
          seen.all("save").some((one) => one.node === node && has(one.saved, client));
        return (
          seen.event.from === leader &&
          seen.nodes(names).includes(seen.event.node) &&
          seen.nodes(names).every((node) => had(node) && !has(seen.state(node), client)) &&
          isConfirmed(seen, client) === promise.startsWith("although")
        );
      },
    ],
    [
      /(\w) does not vote for (\w), whose log is behind its own\./,
      ({ event: { message }, step, state }, node, candidate) => {
        const own = entriesOf(state(node));
        return (
          step.some((one) => one.node === node && one.to === candidate && one.message.voteGranted === false) &&
          1000 * own.at(-1).term + own.length > 1000 * message.lastLogTerm + message.lastLogIndex
        );
      },
    ],
    [
      /(?:In the end, )?(\w+)'s write “seat = \1” (is|was never) confirmed\./,
      (seen, client, verb) => (callOf(seen, client, "put").returned !== undefined) === (verb === "is"),
    ],
    [
      /(\w+)'s read (?:has no answer|returns “seat = (\w+)”)\./,
      (seen, client, value) => {
        const { returned, result } = callOf(seen, client, "get");
        return value === (returned === undefined ? undefined : (result ?? "nothing"));
      },
    ],
    [
      /An answer came only after (\w+) had stopped waiting\./,
      ({ all, run }, name) =>
        all("deliver", "ClientReply").some(
          ({ node, at, message }) =>
            node === name &&
            message.done &&
            !run.history.some(({ client, returned }) => client === name && returned === at),
        ),
    ],
    ...election.claims,
  ],
  opposites: [
    ["a majority", "no majority"],
    ["commits", "does not commit"],
    ["is confirmed", "was never confirmed"],
  ],
  guards: [
    ...election.guards,
    "follows only the leader of the current term",
    "the entry before the new ones must match",
    "removes only conflicting entries",
    "counts only replies from its own term",
    "counts replicas only for entries of its own term",
  ],
  edits: [
    edited("isCommitted: (entry, replicas) => replicas >= 2"),
    edited(
      "storeEntries(log, { prevLogIndex, entries }) { log.splice(prevLogIndex, Infinity, ...entries); return true; }",
    ),
  ],
  vary(seed) {
    if (seed % 3 !== 1) return {};
    const book = (value: string) => ({ operations: [{ kind: "put", key: "seat", value } as const], attempts: 3 });
    const server = raft({ members: 5, firstLeader: "A", entriesPerMessage: 1, electionTimeoutMs: [150, 400] });
    return {
      protocol: withClients(server, { Sam: book("Sam"), Ben: book("Ben") }),
      network: { latencyMs: [1, 150], loss: 0.05, duplication: 0.2 },
      faults: [
        crash("A", { atMs: 100 + seed, restartAtMs: 110 + seed }),
        ...[..."BCDE"].map((from) => delay({ from, to: "A", nth: 1, byMs: 500 })),
      ],
      untilMs: 1500,
    };
  },
  solution: [{ stop: /no majority/, click: /^Link between (A and C|C and A)/, choose: "is repaired" }],
};
