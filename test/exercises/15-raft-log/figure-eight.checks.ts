/** Judges `15-raft-log/figure-eight`: the schedule is played on the cluster with the mistake, and on a correct one. */
import { grading, raft, raftHandlers, raftSafety, raftWith } from "distlab";
import type { RaftState, RaftOptions, RaftOut, SimulateOptions } from "distlab";

const options: RaftOptions = { members: 3, firstLeader: "A", entriesPerMessage: 1 };
const sound = raft(options);

/** Everything as it is, except that no rule of this one function is in force. */
const careless = (out: RaftOut): RaftOut => Object.create(out, { guard: { value: () => true } }) as RaftOut;
const hasty = raftWith({
  advanceCommit: (state, out, config) => raftHandlers.advanceCommit(state, careless(out), config),
})(options);

const properties = raftSafety;
const wrong = { protocol: hasty, properties } as SimulateOptions;
const correct = { protocol: sound, properties } as SimulateOptions;

/** The length of the shortest run that there is. */
const par = 15;

/** Which part of the goal a schedule has not reached. */
function missed({ states }: grading.ScheduleEnd): string {
  const servers = Object.entries(states as { [node: string]: RaftState | null });
  const [node, state] = servers.find(([, one]) => one !== null && one.commitIndex > 0) ?? [];
  if (!state) return "no server counts any entry as committed at the end, so no committed entry is lost";
  const leaders = servers
    .filter(([, one]) => one?.role === "leader")
    .map(([name, one]) => `${name} leads term ${one!.currentTerm}`);
  return `no committed entry is lost: ${node} has committed up to index ${state.commitIndex}, and no leader of a later term lacks these entries (${leaders.join(", ") || "no server leads"})`;
}

export default grading.exercise({
  kind: "break",
  exports: ["schedule"],
  hints: [
    {
      text: "A's entry of term 1 must reach a majority *late*: in term 3, when another server already has an entry of term 2.",
      checks: ["is lost"],
    },
    {
      text: "B is elected in term 2 with C's vote, and its entry reaches no other server. A must hear of term 2 before it can become a candidate in term 3.",
      checks: ["is lost"],
    },
    {
      text: "Once A has counted its entry on two of the three servers, B needs one vote besides its own to be elected again. C grants that vote, because B's last entry is from term 2 and C's is from term 1.",
      checks: ["is lost", "at most"],
    },
    {
      text: "Look at the first move that is not possible. A message can arrive only after it was sent, and `nth` counts each pair of sender and receiver separately, from 1.",
      checks: ["every move"],
    },
  ],
  difference:
    "The reference solution has fifteen moves, the fewest possible within four terms. It saves moves by letting B request votes for term 4 early; the request arrives late.",
  checks: [
    grading.possible({
      name: "every move is possible",
      points: 1,
      hint: "`nth` counts the messages from one sender to one receiver, starting at 1, heartbeats and refusals included. Only a timer that is set can fire; a leader has no election timer.",
      wrong,
    }),
    grading.breaks({
      name: "a committed entry is lost, and a correct cluster survives the same moves",
      points: 5,
      hint: "At the end of your schedule: which entry has a leader counted as committed, and which server can be elected without it?",
      wrong,
      correct,
      par,
      missed,
    }),
    grading.short({
      points: 2,
      hint: `${par} moves are enough. Which of yours change nothing?`,
      wrong,
      most: Math.floor(par * 1.5),
    }),
  ],
});
