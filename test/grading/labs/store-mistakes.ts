/** Known mistakes in a store, each made in two styles of Raft: the course's, and one without a no-op. */
type Change = readonly [from: string, to: string];

interface Mistake {
  readonly name: string;
  /** A stage whose quick check fails, and a step that fails in both styles. */
  readonly stage: number;
  readonly step?: number;
  /** Whether it takes the thorough check to find the mistake. */
  readonly thorough?: true;
  /** Whether the mistake also breaks an earlier step, in one style or both. */
  readonly failsEarlier?: true;
  /** The changes to the solution of stage 4, or of that later stage. None if its no-op makes the mistake harmless. */
  readonly course?: readonly Change[];
  /** The changes to raft-without-no-op.ts. */
  readonly learner: readonly Change[];
}

const loop = "for (const [offset, entry] of";
const beforeLoop = (code: string): Change => [loop, `${code} ${loop}`];
const saveIf = (condition: string): Change => ["if (entries.length > 0)", `if (${condition})`];
const inBoth = (...changes: readonly Change[]) => ({ course: changes, learner: changes });
const acceptOld = (kind: string): Change => [
  "if (message.term < state.term)",
  `if (message.term < state.term && message.kind !== "${kind}")`,
];

export const mistakes: readonly Mistake[] = [
  {
    name: "a retry is applied again",
    stage: 1,
    step: 1,
    course: [["if (seq <= (clients[client]?.seq ?? 0)) return;", ""]],
    learner: [
      ["seq > (seen[client]?.seq ?? 0)", "true"],
      ["known && known.seq >= seq", "false"],
    ],
  },
  { name: "the vote is not cleared in a new term", stage: 2, step: 4, ...inBoth(["state.votedFor = null;", ""]) },
  { name: "a candidate keeps its old votes", stage: 2, step: 4, ...inBoth(["state.votes = [];", ""]) },
  {
    name: "a server votes twice in a term",
    stage: 2,
    step: 5,
    course: [[" && isFree", ""]],
    learner: [[" && (state.votedFor ?? from) === from", ""]],
  },
  {
    name: "a candidate also votes for a rival",
    stage: 2,
    step: 5,
    course: [["state.votedFor = state.self;", "state.votedFor = null;"]],
    learner: [["state.votedFor = state.me;", "state.votedFor = null;"]],
  },
  {
    name: "a heartbeat clears the vote",
    stage: 4,
    ...inBoth(["state.leader = from;", "state.leader = from; state.votedFor = null;"]),
  },
  {
    name: "votes of an earlier term count",
    stage: 2,
    step: 7,
    course: [acceptOld("Vote")],
    learner: [['"Vote" && isCurrent', '"Vote"']],
  },
  {
    name: "an old leader is obeyed",
    stage: 3,
    step: 7,
    course: [acceptOld("Append")],
    learner: [['"Append" && isCurrent', '"Append"']],
  },
  {
    name: "a client's request resets the election timer",
    stage: 3,
    thorough: true,
    course: [
      ['if (state.role !== "leader") {', 'if (state.role !== "leader") { if (state.leader) resetElectionTimer(out);'],
    ],
    learner: [
      [
        "const { client, seq, operation } = command;",
        'const { client, seq, operation } = command; if (state.leader && state.role === "follower") resetTimer(out);',
      ],
    ],
  },
  {
    name: "a late append cuts the log",
    stage: 3,
    step: 10,
    course: [[" || termAt(state, index) === entry.term", ""]],
    learner: [["state.log[index].epoch !== entry.epoch", "prev + offset >= state.commit"]],
  },
  {
    name: "retries are filtered only on arrival",
    failsEarlier: true,
    stage: 3,
    step: 11,
    course: [
      ["if (seq <= (clients[client]?.seq ?? 0)) return;", ""],
      [
        "  propose(state, command, out);",
        "if (command.seq > (state.machine.clients[command.client]?.seq ?? 0)) propose(state, command, out); else reply(state.machine, command, out);",
      ],
    ],
    learner: [["seq > (seen[client]?.seq ?? 0)", "true"]],
  },
  {
    name: "any acknowledgement counts for the whole log",
    failsEarlier: true,
    stage: 3,
    step: 11,
    course: [["Math.max(progress.match, answer.index)", "lastIndex(state)"]],
    learner: [["Math.max(state.match[from] ?? 0, ack.upTo)", "lengthOf(state)"]],
  },
  { name: "a copy counts for the next position too", stage: 3, step: 11, ...inBoth(["match >= ", "match + 1 >= "]) },
  {
    name: "acknowledgements of an earlier term count",
    stage: 3,
    step: 11,
    course: [acceptOld("Appended")],
    learner: [['"Ack" && isCurrent', '"Ack"']],
  },
  {
    name: "a leader keeps the copies that it counted in an earlier term",
    stage: 3,
    step: 11,
    course: [["match: 0 }", "match: state.progress[peer]?.match ?? 0 }"]],
    learner: [["state.match = {};", ""]],
  },
  {
    name: "a follower acknowledges its whole log",
    stage: 3,
    step: 12,
    course: [["answer(true, matched)", "answer(true, lastIndex(state))"]],
    learner: [["ack(true, matched)", "ack(true, lengthOf(state))"]],
  },
  {
    name: "a refusal counts as a copy",
    stage: 3,
    course: [["if (answer.ok) progress", "progress"]],
    learner: [
      ["if (ack.ok) state", "state"],
      ["ack(false, state.commit)", "ack(false, lengthOf(state))"],
      ["= ack.upTo + 1", "= ack.ok ? ack.upTo + 1 : 1"],
    ],
  },
  {
    name: "heartbeats skip the consistency check",
    stage: 3,
    step: 12,
    learner: [["!== prevTerm", "!== prevTerm && entries.length > 0"]],
  },
  {
    name: "the term before an append is not compared",
    stage: 3,
    step: 12,
    course: [["!== prevTerm", "=== 0"]],
    learner: [["!== prevTerm", "=== -1"]],
  },
  {
    name: "a conflict leaves the later entries",
    stage: 4,
    course: [["state.log = [...state.log.slice(0, index - 1), entry]", "state.log[index - 1] = entry"]],
    learner: [["state.log.length = index", "state.log[index] = entry"]],
  },
  {
    name: "a follower commits beyond the message's entries",
    stage: 4,
    step: 12,
    course: [["append.commit, matched", "append.commit, lastIndex(state)"]],
    learner: [
      [
        "if (prev > state.base.length",
        "commitTo(state, Math.min(append.commit, lengthOf(state)), out); if (prev > state.base.length",
      ],
    ],
  },
  {
    name: "a voter ignores the logs",
    stage: 3,
    step: 13,
    course: [[" && isUpToDate", ""]],
    learner: [[" && !isBehind", ""]],
  },
  {
    name: "a voter compares only lengths",
    stage: 3,
    step: 13,
    course: [["&& isUpToDate", "&& request.lastIndex >= last"]],
    learner: [["!isBehind", "ask.length >= lengthOf(state)"]],
  },
  {
    name: "a longer log makes up for a lower term",
    stage: 3,
    step: 13,
    course: [["request.lastTerm === lastTerm && ", ""]],
    learner: [["ask.last < last || (ask.last === last", "(ask.last <= last"]],
  },
  {
    name: "a voter compares its commit index",
    stage: 3,
    step: 13,
    course: [["request.lastIndex >= last", "request.lastIndex >= state.commit"]],
    learner: [["ask.length < lengthOf(state)", "ask.length < state.commit"]],
  },
  {
    name: "entries of an earlier term are committed by counting",
    stage: 3,
    step: 14,
    course: [["if (termAt(state, index) !== state.term) return;", ""]],
    learner: [[" && termAt(state, position) === state.term", ""]],
  },
  {
    name: "a follower saves only if its log's length changes",
    stage: 4,
    step: 15,
    ...inBoth(beforeLoop("const before = state.log.length;"), saveIf("state.log.length !== before")),
  },
  {
    name: "a follower does not save after a conflict",
    stage: 4,
    step: 15,
    ...inBoth(
      beforeLoop("const last = state.log.at(-1);"),
      saveIf("entries.length > 0 && (!last || state.log.includes(last))"),
    ),
  },
  {
    name: "a follower saves only entries of the current term",
    stage: 4,
    course: [saveIf("entries[0]?.term === state.term")],
    learner: [saveIf("entries[0]?.epoch === state.term")],
  },
  {
    name: "a leader saves before it appends",
    failsEarlier: true,
    stage: 4,
    step: 15,
    course: [
      [
        "state.log.push({ term: state.term, command });\n  save(state, out);",
        "save(state, out); state.log.push({ term: state.term, command });",
      ],
    ],
    learner: [
      [
        "state.log.push({ epoch: state.term, command });\n    persist(state, out);",
        "persist(state, out); state.log.push({ epoch: state.term, command });",
      ],
    ],
  },
  {
    name: "a follower acknowledges before it saves",
    stage: 4,
    step: 15,
    course: [
      saveIf("false"),
      ["answer(true, matched);", "answer(true, matched); if (entries.length > 0) save(state, out);"],
    ],
    learner: [
      saveIf("false"),
      ["ack(true, matched);", "ack(true, matched); if (entries.length > 0) persist(state, out);"],
    ],
  },
  {
    name: "the vote is not saved",
    stage: 4,
    step: 16,
    ...inBoth(["out.save({ term, votedFor,", "out.save({ term, votedFor: null,"]),
  },
  {
    name: "a candidate does not save its own vote",
    stage: 4,
    step: 16,
    learner: [["state.me;\n  persist(state, out);", "state.me; persist({ ...state, votedFor: null }, out);"]],
  },
  {
    name: "a snapshot lacks the clients' table",
    stage: 5,
    course: [["machine: copyOf(state.machine)", "machine: { ...copyOf(state.machine), clients: {} }"]],
    learner: [["tables: state.tables }", "tables: { data, seen: {} } }"]],
  },
  {
    name: "a leader reads without asking",
    stage: 6,
    course: [[" && isConfirmed(state.reads[0]!.round)", ""]],
    learner: [[" && isMajority(state, state.reads[0].heard.length)", ""]],
  },
];
