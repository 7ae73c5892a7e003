/**
 * Adapts answers to the exercises of chapters 14 and 15, which use simplified servers, into handlers of the full Raft.
 */
import { canonical } from "../../../base/data/data";
import type { NodeId } from "../../../base/protocol";
import type { Entry } from "../../../protocols/raft/raft";
import type { RaftElectionOut, RaftElectionState } from "../../../protocols/raft/raft-election";
import { serverOf } from "../../../protocols/raft/complete";
import type { CompleteServer, RaftHandlers, RaftState } from "../../../protocols/raft/complete";
import { entriesFrom, lastIndex, truncateAfter } from "../../../structures/log";
import type { ChunkedLog } from "../../../structures/log";
import type { RequestVoteAnswer } from "../../answer-types/14-raft-election";
import type { AdvanceCommitAnswer, AppendEntriesAnswer, LogEntry } from "../../answer-types/15-raft-log";

/** A `requestVote` handler that calls the answer. The answer sees only the last index and term of the log. */
export function voteWith(answer: RequestVoteAnswer): Pick<RaftHandlers, "requestVote"> {
  return {
    requestVote(state, request, candidate, out, config) {
      // The full server steps down on a higher term; the answer decides only the vote.
      const fullServer = serverOf(state, out, config);
      fullServer.adoptHigherTerm(request.term);
      const { self, role, currentTerm, votedFor, votesGranted } = state;
      const electionState: RaftElectionState = {
        self,
        role: role === "pre-candidate" ? "candidate" : role,
        currentTerm,
        votedFor,
        votesGranted: [...votesGranted],
        ...fullServer.logEnd(),
      };
      answer.requestVote(electionState, request, candidate, electionOut(fullServer), config);
    },
  };
}

/** An `out` for the answer's vote, whose `save` saves the full server's state. */
function electionOut(fullServer: CompleteServer): RaftElectionOut {
  const { state, out } = fullServer;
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
      fullServer.save();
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
      const fullServer = serverOf(state, out, config);
      fullServer.adoptHigherTerm(term);
      if (term === state.currentTerm) fullServer.follow(leader);
      const { currentTerm, commitIndex } = state;
      const simpleServer = { currentTerm, commitIndex, log: simpleLogOf(state).slice() };
      const simpleRequest = { term, prevLogIndex, prevLogTerm, entries: entries.map(toLogEntry), leaderCommit };
      const { server, success } = answer.appendEntries(simpleServer, simpleRequest);
      if (success) {
        replaceLog(fullServer, server.log, entries);
        fullServer.commitUpTo(server.commitIndex);
      }
      const matchIndex = success ? prevLogIndex + entries.length : 0;
      const nextIndex = success ? matchIndex + 1 : Math.max(1, Math.min(prevLogIndex, lastIndex(state.log) + 1));
      out.send(leader, { kind: "AppendEntriesReply", term: state.currentTerm, success, matchIndex, nextIndex, round });
    },
  };
}

const entryCache = new WeakMap<Entry, LogEntry>();

/** Converts an entry to the exercises' format. The command becomes a string that encodes term and command. */
function toLogEntry(entry: Entry): LogEntry {
  const cached = entryCache.get(entry);
  if (cached) return cached;
  const logEntry = { term: entry.term, command: canonical([entry.term, entry.command]) };
  entryCache.set(entry, logEntry);
  return logEntry;
}

/** A server's log as it was last converted: its `chunks`, their `entries`, and these in the exercises' format. */
interface ConvertedLog {
  chunks: ChunkedLog<Entry>["chunks"];
  readonly entries: Entry[];
  readonly simple: LogEntry[];
}

const convertedLogs = new WeakMap<RaftState, ConvertedLog>();

/**
 * The server's log in the exercises' format, valid until the next call. Every message needs it, so only the entries
 * that have changed are converted.
 */
function simpleLogOf(state: RaftState): readonly LogEntry[] {
  if (!convertedLogs.has(state)) convertedLogs.set(state, { chunks: [], entries: [], simple: [] });
  const converted = convertedLogs.get(state)!;
  const { entries, simple } = converted;
  const { chunks } = state.log;
  if (chunks === converted.chunks) return simple;
  let length = 0;
  let index = 0;
  while (index < chunks.length && chunks[index] === converted.chunks[index]) length += chunks[index++]!.length;
  for (; index < chunks.length; index++) {
    const chunk = chunks[index]!;
    for (let place = 0; place < chunk.length; place++, length++) {
      const entry = chunk[place]!;
      if (entry !== entries[length]) simple[length] = toLogEntry((entries[length] = entry));
    }
  }
  entries.length = simple.length = length;
  converted.chunks = chunks;
  return simple;
}

/** Replaces the log with `newLog`, which is made of its own entries and the `received` ones. Saves it if it changed. */
function replaceLog(fullServer: CompleteServer, newLog: readonly LogEntry[], received: readonly Entry[]): void {
  const { state } = fullServer;
  const previous = state.log;
  const oldLog = simpleLogOf(state);
  let commonLength = 0;
  // Most entries are the same objects, and comparing those is much quicker than reading their commands.
  while (commonLength < oldLog.length && newLog[commonLength] === oldLog[commonLength]) commonLength += 1;
  while (commonLength < newLog.length && newLog[commonLength]!.command === oldLog[commonLength]?.command)
    commonLength += 1;
  if (commonLength === oldLog.length && commonLength === newLog.length) return;
  state.log = truncateAfter(previous, commonLength);
  for (const { command } of newLog.slice(commonLength)) {
    const hasCommand = (entry: Entry): boolean => toLogEntry(entry).command === command;
    fullServer.append(received.find(hasCommand) ?? entriesFrom(previous, 1).find(hasCommand)!);
  }
  fullServer.save();
}

/** An `advanceCommit` handler that calls the answer. */
export function commitWith(answer: AdvanceCommitAnswer): Pick<RaftHandlers, "advanceCommit"> {
  return {
    advanceCommit(state, out, config) {
      state.matchIndex[state.self] = lastIndex(state.log);
      const { self, currentTerm, commitIndex } = state;
      const matchIndex: { [server: NodeId]: number } = { ...state.matchIndex };
      const log = simpleLogOf(state).slice();
      const members = [...state.members];
      const index = answer.advanceCommit({ self, members, currentTerm, log, commitIndex, matchIndex });
      if (index > commitIndex) serverOf(state, out, config).commitUpTo(index);
    },
  };
}
