/**
 * Adapts answers to the exercises of chapters 14 and 15, which use simplified servers, into handlers of the full Raft.
 */
import { canonical } from "../../model/data";
import type { NodeId } from "../../protocol";
import type { Entry } from "../../protocols/raft/raft";
import type { RaftElectionOut, RaftElectionState } from "../../protocols/raft/raft-election";
import { serverOf } from "../../protocols/raft/complete";
import type { CompleteServer, RaftHandlers } from "../../protocols/raft/complete";
import { entriesFrom, entryAt, lastIndex, truncateAfter } from "../../structures/log";
import type { RequestVoteAnswer } from "../../exercise-types/14-raft-election";
import type { AdvanceCommitAnswer, AppendEntriesAnswer, LogEntry } from "../../exercise-types/15-raft-log";

/** A `requestVote` handler that calls the answer. The answer sees only the last index and term of the log. */
export function voteWith(answer: RequestVoteAnswer): Pick<RaftHandlers, "requestVote"> {
  return {
    requestVote(state, request, candidate, out, config) {
      // The full server steps down on a higher term; the answer decides only the vote.
      const own = serverOf(state, out, config);
      own.adoptHigherTerm(request.term);
      const { self, role, currentTerm, votedFor, votesGranted } = state;
      const seen: RaftElectionState = {
        self,
        role: role === "pre-candidate" ? "candidate" : role,
        currentTerm,
        votedFor,
        votesGranted: [...votesGranted],
        ...own.logEnd(),
      };
      answer.requestVote(seen, request, candidate, electionOut(own), config);
    },
  };
}

/** An `out` for the answer's vote, whose `save` saves the full server's state. */
function electionOut(own: CompleteServer): RaftElectionOut {
  const { state, out } = own;
  return {
    localTime: 0,
    send: (to, message) => {
      if (message.kind === "RequestVoteReply") out.send(to, message);
    },
    setTimer: (timer, after) => out.setTimer(timer, after),
    cancelTimer: (timer) => out.cancelTimer(timer),
    save({ currentTerm, votedFor }) {
      state.currentTerm = currentTerm;
      state.votedFor = votedFor;
      own.save();
    },
    choose: (options) => out.choose(options),
    guard: (name, condition) => out.guard(name, condition),
    invoke: (operation) => out.invoke(operation),
    complete: (result) => out.complete(result),
  };
}

/** An `appendEntries` handler that calls the answer, which sees commands as strings. */
export function appendWith(answer: AppendEntriesAnswer): Pick<RaftHandlers, "appendEntries"> {
  return {
    appendEntries(state, request, leader, out, config) {
      const { term, prevLogIndex, prevLogTerm, entries, leaderCommit, round } = request;
      const own = serverOf(state, out, config);
      own.adoptHigherTerm(term);
      if (term === state.currentTerm) own.follow(leader);
      const mine = entriesFrom(state.log, 1);
      // For duplicate entries, the server's own object wins.
      const entryOf = new Map([...entries, ...mine].map((entry) => [textOf(entry).command, entry]));
      const { currentTerm, commitIndex } = state;
      const before = { currentTerm, commitIndex, log: mine.map(textOf) };
      const asked = { term, prevLogIndex, prevLogTerm, entries: entries.map(textOf), leaderCommit };
      const { server, success } = answer.appendEntries(before, asked);
      if (success) {
        takeLog(
          own,
          server.log.map(({ command }) => entryOf.get(command)!),
        );
        own.commitUpTo(server.commitIndex);
      }
      const matchIndex = success ? prevLogIndex + entries.length : 0;
      const nextIndex = success ? matchIndex + 1 : Math.max(1, Math.min(prevLogIndex, lastIndex(state.log) + 1));
      out.send(leader, { kind: "AppendEntriesReply", term: state.currentTerm, success, matchIndex, nextIndex, round });
    },
  };
}

const texts = new WeakMap<Entry, LogEntry>();

/** An entry in the exercises' format. Two entries with equal term and command are one client's repeated request. */
function textOf(entry: Entry): LogEntry {
  const known = texts.get(entry);
  if (known) return known;
  const text = { term: entry.term, command: canonical([entry.term, entry.command]) };
  texts.set(entry, text);
  return text;
}

/** Replaces the log with `wanted`, and saves it if it changed. */
function takeLog(own: CompleteServer, wanted: readonly Entry[]): void {
  const { state } = own;
  let same = 0;
  while (same < wanted.length && wanted[same] === entryAt(state.log, same + 1)) same += 1;
  if (same === lastIndex(state.log) && same === wanted.length) return;
  state.log = truncateAfter(state.log, same);
  for (const entry of wanted.slice(same)) own.append(entry);
  own.save();
}

/** An `advanceCommit` handler that calls the answer. */
export function commitWith(answer: AdvanceCommitAnswer): Pick<RaftHandlers, "advanceCommit"> {
  return {
    advanceCommit(state, out, config) {
      state.matchIndex[state.self] = lastIndex(state.log);
      const { self, currentTerm, commitIndex } = state;
      const matchIndex: { [server: NodeId]: number } = { ...state.matchIndex };
      const log = entriesFrom(state.log, 1).map(textOf);
      const members = [...state.members];
      const index = answer.advanceCommit({ self, members, currentTerm, log, commitIndex, matchIndex });
      if (index > commitIndex) serverOf(state, out, config).commitUpTo(index);
    },
  };
}
