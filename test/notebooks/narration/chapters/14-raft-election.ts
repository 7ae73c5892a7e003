/** What the narrator of Raft's election may say, and how a reader leaves the cluster without a leader. */
import { crash, raftElection } from "distlab";
import type { Story } from "../chapters";
import { sameSet, type Seen } from "../oracle";

const running = ({ run, state }: Seen) => run.nodes.filter((node) => state(node) && state(node).role !== "client");
const sizeOf = ({ run }: Seen) => run.protocols["A"]!.members!.length;
const leaders = (seen: Seen) => running(seen).filter((node) => seen.state(node).role === "leader");
const leads = (seen: Seen, node: string, term: string) =>
  leaders(seen).includes(node) && seen.state(node).currentTerm === +term;
const peers = (seen: Seen, node: string) =>
  running(seen).filter((to) => to !== node && !seen.isPaused(to) && !seen.isCut(node, to) && !seen.isCut(to, node))
    .length;
const yes = ({ all }: Seen, kind: string, term: number) =>
  all(kind, "RequestVoteReply").filter(({ message }) => message.voteGranted && message.term === term);
const voters = (seen: Seen, node: string, term: number) => [
  ...new Set(
    yes(seen, "deliver", term)
      .filter((one) => one.node === node)
      .map(({ from }) => from),
  ),
];
const asks = (events: Seen["events"], node: string, term: string) =>
  events.some(
    (one) =>
      one.kind === "send" && one.node === node && one.message.kind === "RequestVote" && one.message.term === +term,
  );
const choices = (seen: Seen, node: string, term: string): string[] => [
  ...(asks(seen.events, node, term) ? ["itself"] : []),
  ...yes(seen, "send", +term)
    .filter((one) => one.node === node)
    .map(({ to }) => to),
];
const edited = (rule: string) => ["raftElection({ members: 5", `raftElectionWith({ ${rule} })({ members: 5`] as const;

export const story: Story = {
  cell: "player",
  claims: [
    [
      /No server leads yet, so no heartbeats come, and every server's timer is running down\./,
      (seen) => leaders(seen).length + seen.all("send").length === 0,
    ],
    [
      /(\w) has (waited|heard no heartbeat for) (\d+) ms: its timer runs out, so it votes for itself and asks for votes to lead term (\d+)\./,
      ({ event, events, step, all, at, state }, node, how, ms, term) => {
        const causes =
          how === "waited"
            ? events.filter((one) => one.node === node)
            : all("deliver", "AppendEntries")
                .filter((one) => one.node === node)
                .slice(-1);
        return (
          event.timer === "election" &&
          asks(step, node, term) &&
          state(node).votedFor === node &&
          causes.some((one) => Math.round(at - one.at) === +ms)
        );
      },
    ],
    [
      /(\w)'s timer runs out with (\d) of the (\d) votes that it needs, so it asks again, for term (\d+)\./,
      (seen, node, count, needed, term) =>
        seen.event.timer === "election" &&
        asks(seen.step, node, term) &&
        voters(seen, node, +term - 1).length + 1 === +count &&
        +count < +needed &&
        +needed === (sizeOf(seen) + 1) / 2,
    ],
    [
      /(.+) ha(?:s|ve) voted for (\w), having voted for nobody else in term (\d+)\./,
      (seen, names, candidate, term) =>
        sameSet(
          seen.nodes(names),
          seen.run.nodes.filter((node) => sameSet(choices(seen, node, term), [candidate])),
        ),
    ],
    [
      /(\w) (refuses|votes for) (\w)(?::|, although) it has already voted for (\w+) in term (\d+)\./,
      (seen, node, verb, candidate, other, term) =>
        other !== candidate &&
        choices(seen, node, term).includes(other) &&
        seen.step.some(
          (one) => one.node === node && one.to === candidate && one.message.voteGranted === (verb !== "refuses"),
        ),
    ],
    [
      /(\w) has its own vote(?: and (?:that|those) of (.+))?: (\d) of (\d) is (a majority, so|not a majority, yet) it now leads term (\d+)\./,
      (seen, node, names, count, size, judgement, term) => {
        const others = voters(seen, node, +term);
        return (
          leads(seen, node, term) &&
          sameSet(others, names ? seen.nodes(names) : []) &&
          others.length + 1 === +count &&
          +size === sizeOf(seen) &&
          +count > +size / 2 === judgement.startsWith("a")
        );
      },
    ],
    [
      /Heartbeats from the leader (\w) restart the timers? of (.+)\./,
      (seen, leader, names) =>
        leaders(seen).includes(leader) &&
        seen
          .nodes(names)
          .every((node) =>
            seen.all("deliver", "AppendEntries").some((one) => one.node === node && one.from === leader),
          ),
    ],
    [
      /The leader (\w) crashes\. Nobody is told, but it sends no more heartbeats\./,
      ({ state, stateBefore }, node) => !state(node) && stateBefore(node).role === "leader",
    ],
    [
      /(\w) hears of the newer term (\d+) from (\w), so it stops leading\./,
      ({ event, state, stateBefore }, node, term, from) =>
        event.from === from &&
        event.message.term === +term &&
        stateBefore(node).currentTerm < +term &&
        stateBefore(node).role === "leader" &&
        state(node).role !== "leader",
    ],
    [
      /(?:In the end, )?(\w) leads term (\d+)\./,
      (seen, node, term) => leads(seen, node, term) && peers(seen, node) === sizeOf(seen) - 1,
    ],
    [
      /(?:In the end, )?(\w) leads term (\d+), but is paused\./,
      (seen, node, term) => leads(seen, node, term) && seen.isPaused(node),
    ],
    [
      /(?:In the end, )?(\w) leads term (\d+), \w+ is in touch with (?:only )?(\d) of the (\d) other servers\./,
      (seen, node, term, count, others) =>
        +others === sizeOf(seen) - 1 && leads(seen, node, term) && peers(seen, node) === +count,
    ],
    [
      /([^.]+) (?:is|are) still waiting for a leader's heartbeat\./,
      ({ nodes, state }, names) => nodes(names).every((node) => /follower|candidate/.test(state(node).role)),
    ],
    [
      /(\w) has yet to hear of a newer term\./,
      (seen, node) =>
        leaders(seen).includes(node) &&
        running(seen).some((other) => seen.state(other).currentTerm > seen.state(node).currentTerm),
    ],
    [
      /Two leaders in one term break Raft's promise\./,
      (seen) => new Set(leaders(seen).map((node) => seen.state(node).currentTerm)).size < leaders(seen).length,
    ],
    [/No server leads when the run ends\./, (seen) => leaders(seen).length === 0],
    [
      /No server leads: a leader needs (\d) of the (\d) votes, and no server can get more than (\d)\./,
      (seen, needed, size, most) =>
        +size === sizeOf(seen) &&
        2 * +needed === +size + 1 &&
        leaders(seen).length === 0 &&
        Math.max(0, ...running(seen).map((node) => (seen.isPaused(node) ? 0 : peers(seen, node) + 1))) === +most,
    ],
  ],
  facts: [
    [
      /(\w): (leader|candidate|follower) \w+ term (\d+)/,
      ({ state }, node, role, term) => state(node).role === role && state(node).currentTerm === +term,
    ],
    [
      /(\w): (\d) votes?.*/,
      (seen, node, count) => voters(seen, node, seen.state(node).currentTerm).length + 1 === +count,
    ],
    [/(\w): voted for (\w+) in term (\d+)/, (seen, node, whom, term) => choices(seen, node, term).includes(whom)],
  ],
  opposites: [
    ["a majority, so", "not a majority, yet"],
    ["refuses", "votes for"],
    ["crashes", "restarts"],
  ],
  guards: [
    "votes only in the current term",
    "votes once per term",
    "votes only for an up-to-date log",
    "counts only votes from its own term",
    "counts each voter once",
    "save",
  ],
  edits: [
    edited(
      'requestVote: (state, { term }, from, out) => out.send(from, { kind: "RequestVoteReply", term, voteGranted: true })',
    ),
    edited('requestVoteReply(state) { if (state.role === "candidate") state.role = "leader"; }'),
  ],
  vary(seed) {
    if (seed % 10 === 0) return { faults: [..."ABC"].map((node) => crash(node, { atMs: 150 + 3 * seed })) };
    if (seed % 4 !== 1) return {};
    return {
      protocol: raftElection({ members: 5, electionTimeoutMs: [150, 200], logLengths: { A: 1, B: 1 } }),
      network: { latencyMs: [5, 190], loss: 0.1, duplication: 0.3 },
    };
  },
  solution: [
    { click: /^A:/, choose: "crashes" },
    { click: /^C:/, choose: "crashes" },
    { click: /^B:/, choose: "crashes" },
  ],
};
