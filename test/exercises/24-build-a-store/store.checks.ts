/** Judges `24-build-a-store/store`: one conversation that can be followed by hand, and then the library's judge, stage by stage. */
import { grading, storeClient, storeLab } from "distlab";
import type { AnyProtocol, StoreOperation, StoreSystems } from "distlab";

const systemsOf =
  (answer: grading.Answer): StoreSystems =>
  (config) =>
    grading.systemFrom(answer, "server", [config], { view: "view", peers: config.servers });

const conversation: readonly (readonly [StoreOperation, string | null])[] = [
  [{ kind: "get", key: "x" }, null],
  [{ kind: "append", key: "x", value: "a" }, null],
  [{ kind: "append", key: "x", value: "b" }, null],
  [{ kind: "get", key: "x" }, "ab"],
  [{ kind: "put", key: "x", value: "c" }, null],
  [{ kind: "put", key: "y", value: "d" }, null],
  [{ kind: "get", key: "x" }, "c"],
];

const oneClient = grading.example({
  name: "one server answers get, put and append",
  points: 2,
  hint: "Follow the first command that goes wrong. Does a Reply go to its client, with its seq and the right value?",
  run(answer) {
    const servers = ["A"];
    const ann = storeClient({ servers, operations: conversation.map(([operation]) => operation) }) as AnyProtocol;
    const { history, failure } = grading.simulation({
      protocol: { A: systemsOf(answer)({ servers, snapshotEvery: 1000 }).withStates, ann },
      untilMs: 6000,
      maxEvents: 5000,
      onFailure: "report",
      until: (world) => world.history[conversation.length - 1]?.returned !== undefined,
    });
    if (failure) throw new grading.Wrong({ message: failure.message.split("\n")[0]!, hint: throwing });
    const wrong = conversation.findIndex(([, value], place) => history[place]?.result !== value);
    const [operation, value] = conversation[wrong] ?? [];
    const result = history[wrong]?.result;
    const got = result === undefined ? "no reply" : `the value ${JSON.stringify(result)}`;
    const message = `ann's command ${wrong + 1} (${operation?.kind} ${operation?.key}) gets ${got}; it should get the value ${JSON.stringify(value)}`;
    if (wrong !== -1 && result === undefined) throw new grading.Wrong({ message, hint: noReply });
    grading.expectTrue(wrong === -1, message);
  },
});

/** Hints, by the rule that is broken. */
type Hints = { readonly [rule: string]: string };

const linearizable = "the answers are linearizable";
const progress = "the store makes progress within the deadline";
const throwing =
  "Read the error, and find the line of your code that caused it. Which value is not what that line expects?";
const retryOrCrash =
  "Find the request that arrives twice, or the last crash. What does the server know at that moment?";

const noReply =
  "Does each request get a Reply with its seq, even a retry? If your store counts votes or copies: a server that is alone is its own majority, and gets no message that would make it count.";

const lostToSnapshot =
  "Find the first commit of the position. Which servers had that entry, and what does each know of it after its next snapshot?";
const unsaved = "If a server crashes in the run, compare what it sent before its crash with what it had saved.";

const hintsByRule: Hints = {
  "every acknowledged write is committed":
    "Find the step that acknowledged the write. Which command had that server committed?",
  [progress]:
    "Compare the last progress with the steps that repeat. What is each server waiting for, and what would bring it?",
  [linearizable]: "Find the step in which the wrong answer was sent. Which writes had that server applied by then?",
  "the view is true": "Compare what `view` returns in the last step with that server's state. Positions count from 1.",
  "one leader per epoch":
    "List the votes that each of the two leaders counted. Was a vote counted twice, left from an earlier epoch, or given to both?",
  "only a majority elects a leader":
    "List the votes that the leader counted. How many different servers gave them in this epoch?",
  "a leader stays while there is no fault":
    "Find the timer that began the new election. Which message should have set it again in time?",
  "one command per position":
    "Find the step in which the position was first committed. Which servers had that entry then, and did they keep it? Where does the other entry come from?",
  "a majority has each committed entry":
    "List the followers that the leader counted. Which position did each of them acknowledge, in which term, and does it still have that entry?",
  "a follower keeps its leader's entries":
    "When was the last message sent? Which line removes entries, although none of them conflicts with that message?",
  "an earlier epoch does not depose a leader": "Compare the term in the last message with the term of its receiver.",
  "what is committed stays committed":
    "Look at the server's last step. Which line shortens its log, or lowers its commit index? If it obeys a leader that lacks the entry, who voted for that leader?",
  "what is saved fits on the disk":
    "Look at the value that is saved. Which part of it keeps growing, and when does a snapshot replace that part?",
  "reads write nothing": "Follow one `get` through your handlers. Where does it reach `out.save` or the log?",
  "the servers keep to the budget of messages":
    "Count the messages that one command causes, and those that timers send in one second.",
};

/** @param own the stage's hints, where they differ from the general ones */
function judged(stage: number, points: number, claim: string, own: Hints = {}): Omit<grading.LabStage, "hints"> {
  // A failure without a broken rule is an error that the answer threw.
  return { ...storeLab.stages[stage - 1]!, claim, points, hint: throwing, ruleHints: { ...hintsByRule, ...own } };
}

type Steps = NonNullable<grading.LabStage["steps"]>;
const { stepTrials } = storeLab;

const oneServerSteps: Steps = [
  {
    goal: "One server answers every request, and applies a repeated one only once.",
    trials: stepTrials.applyOnce,
    rule: { chapter: "05-two-generals", section: "A number for every request" },
    hints: [
      "Begin with the first server of chapter 24. A client has one command open at a time, and a retry has the same `seq`. What must the server remember about each client?",
      "Keep each client's latest `seq` with its result. Apply a command only if its `seq` is higher. Answer the same `seq` with the stored result, and ignore a lower one.",
    ],
  },
  {
    goal: "After a crash, the server still knows every command that it has answered.",
    trials: stepTrials.saveData,
    rule: { chapter: "05-two-generals", section: "A number for every request" },
    hints: [
      "In `start(self, saved, out)`, `saved` is the value of the last `out.save`, or `null`. Each save replaces the whole disk, so it must hold everything that you still need.",
      "Save the data and the clients' table in one `out.save`, before you send the reply. In `start`, go on from a copy of what was saved.",
    ],
  },
];

const electionSteps: Steps = [
  {
    goal: "A server that is alone elects itself when its timer fires.",
    trials: stepTrials.leadAlone,
    rule: { chapter: "14-raft-election", section: "The leader crashes" },
    hints: [
      "Give the state a term, a role and a list of voters. Set an election timer of 150 to 300 ms in `start`, and let `view` show a leader's term in `leads`. You need no messages yet, and your code for commands stays as it is.",
      "When the timer fires, increase the term, become a candidate and vote for yourself. Count the votes at once: a cluster of one is its own majority, and no other vote will arrive. A leader stops its election timer.",
    ],
  },
  {
    goal: "A candidate asks for votes anew in each term, and leads once more than half of the servers have given theirs.",
    trials: stepTrials.collectVotes,
    rule: { chapter: "14-raft-election", section: "The leader crashes" },
    hints: [
      "Add two messages, a request for a vote and its answer, each with its sender's term. A server that sees a higher term takes it, becomes a follower, and needs a running election timer.",
      "A candidate asks all other servers, and sets its timer again in case it loses. Begin each election with a new list of voters. Count different voters, because a vote can arrive twice.",
    ],
  },
  {
    goal: "A server votes once per term, so two candidates cannot both win it.",
    trials: stepTrials.voteOnce,
    rule: { chapter: "14-raft-election", section: "One vote per term" },
    hints: [
      "Find the voter that both leaders counted. What should it have remembered?",
      "Keep `votedFor`, and grant a vote only if it is `null` or names this candidate. A candidate has voted for itself. Clear `votedFor` when the term rises, and only then.",
    ],
  },
  {
    goal: "Heartbeats keep one leader in place, until it is lost or hears of a higher term.",
    trials: stepTrials.heartbeats,
    rule: { chapter: "14-raft-election", section: "The leader crashes" },
    hints: [
      "A follower begins an election whenever its timer fires. Which message tells it that there still is a leader?",
      "A leader sends a heartbeat at once, and then every 50 ms; a timer fires only once, so set it again. The receiver becomes a follower and sets its election timer again. A leader that sees a higher term stops its heartbeats, and starts its election timer.",
    ],
  },
  {
    goal: "Votes and other messages from an earlier term do not count.",
    trials: stepTrials.ignoreOldEpochs,
    rule: { chapter: "14-raft-election", section: "The network splits" },
    hints: [
      "Compare the term in which each vote was given with the term in which it was counted.",
      "Ignore a vote or a heartbeat whose term is lower than yours, and grant no vote for such a term. Count a vote only while you are a candidate.",
    ],
  },
];

const replicationSteps: Steps = [
  {
    goal: "Only the leader answers commands, so all clients see the same data.",
    trials: stepTrials.redirect,
    rule: { chapter: "15-raft-log", section: "One write" },
    hints: [
      "Each server still answers from its own data. You need no log yet: send all clients to one server.",
      "A server that does not lead answers a request with a `Redirect`, and does nothing else. Name the sender of the last heartbeat as `leader`, or `null`.",
    ],
  },
  {
    goal: "The leader puts each command into a log, commits it at once for now, and shows committed and uncommitted entries in its view.",
    trials: stepTrials.keepLog,
    rule: { chapter: "15-raft-log", section: "One write" },
    hints: [
      "Add a log of entries `{ term, command }`, and a commit index. For now, the leader commits each entry as soon as it has appended it. `view` lists the commands up to the commit index in `committed`.",
      "Write one function that raises the commit index and applies each new entry, with the clients' table. Go on saving the data there, before the leader replies. Put reads into the log too, and list the remaining entries in `uncommitted` as `{ epoch: term, command }`, so that the steps can count and draw them.",
    ],
  },
  {
    goal: "Followers copy the leader's log and apply what it has committed, and a late message takes nothing back.",
    trials: stepTrials.copyLog,
    rule: { chapter: "15-raft-log", section: "How logs are repaired" },
    hints: [
      "Let each heartbeat carry entries and the commit index, and send one for each new command. For now, it may carry the whole log. Followers apply committed entries too.",
      "A follower appends only the entries that it lacks. A message can be older than the one before it, so it must neither remove entries that match nor lower the commit index.",
    ],
  },
  {
    goal: "The leader commits an entry as soon as a majority has it, counting itself, and never before.",
    trials: stepTrials.awaitMajority,
    rewrites: 1,
    rule: { chapter: "15-raft-log", section: "One seat" },
    hints: [
      "A follower answers each append with the position up to which its log now matches. The leader keeps the highest such position for each follower; at its election, it knows of none.",
      "Commit a position once more than half of the servers have it, including the leader. Count after each answer, and also after appending, since a server that is alone gets no answers. Every server applies what is committed, because it may be the next leader.",
      "An answer can be late, so count the position that it names, and only if it is from your current term. A retry can now arrive before its command is committed, and enter the log twice: consult the clients' table when you apply an entry.",
    ],
  },
  {
    goal: "A server that returns catches up quickly, replaces conflicting entries, and confirms only those that match the leader's.",
    trials: stepTrials.repairConflicts,
    rule: { chapter: "15-raft-log", section: "How logs are repaired" },
    hints: [
      "Two entries at the same position conflict if their terms differ. A follower cuts its log at the first conflict, and only there. `appendEntries` from chapter 15 does this.",
      "Keep the next position to send for each follower. Send only entries from there on, with the position and term of the entry before them. A follower that lacks this entry refuses, and the leader tries again further back. A follower confirms and commits no further than the message's last entry.",
      "Going back one entry per heartbeat is too slow for a follower that is far behind. Let a refusal carry the length of the follower's log, and go back at least that far.",
    ],
  },
  {
    goal: "A server votes only for a candidate whose log is at least as up to date as its own, and otherwise stands for election when its timer fires.",
    trials: stepTrials.compareLogs,
    rule: { chapter: "15-raft-log", section: "Who may become leader?" },
    hints: [
      "Find the last election. Did the winner have every committed entry, and did its voter?",
      "Put the position and term of the candidate's last entry into its request. The log with the higher last term is more up to date. The length counts only if the terms are equal. A leader that steps down needs its election timer even if it refuses the vote.",
    ],
  },
  {
    goal: "A leader commits an entry of an earlier term only together with one of its own.",
    trials: stepTrials.commitOwnEpoch,
    rule: { chapter: "15-raft-log", section: "When is an entry safe?" },
    hints: [
      "Find the first commit of the disputed position. Compare that entry's term with the term of the leader that committed it.",
      "Count copies only for entries of the current term, as `advanceCommit` from chapter 15 does. Committing one commits all before it. A new leader can append a no-op (`null`), so that it need not wait for a client.",
    ],
  },
];

const restartSteps: Steps = [
  {
    goal: "Each server saves its term and its log before it sends anything that depends on them.",
    trials: stepTrials.saveLog,
    rewrites: 2,
    rule: { chapter: "15-raft-log", section: "Summary" },
    hints: [
      "The leader counts its own copy of an entry, and each copy that a follower has acknowledged. Which of these copies are still there after a crash?",
      "Write one function that saves the term and the log. Call it whenever either changes, even if one entry only replaces another, before you send or commit, and restore both in `start`. You no longer need to save the data: it is rebuilt as the log is committed again.",
    ],
  },
  {
    goal: "A server that restarts right after voting still has its vote and its log.",
    trials: stepTrials.saveVote,
    rule: { chapter: "14-raft-election", section: "One vote per term" },
    hints: [
      "Look at the voter's last save before its crash. Each `out.save` replaces the whole disk.",
      "Save the term, the vote and the log together, before you send a vote or ask for one. Restore all three in `start`.",
    ],
    ending:
      "Run your store as three real processes: `npx distlab cluster exercises/24-build-a-store/store.ts`. Then type `put drink tea`, `crash leader`, `get drink` and `check`.",
  },
];

export default grading.lab({
  hasView: true,
  prepare: storeLab.prepare,
  difference:
    "The solution is Raft with as few parts as will do. It logs every retry, saves its whole state at each change, " +
    "and confirms every read with a round of messages. A production store appends to a file, sends several commands " +
    "in one round, and asks before it starts an election (pre-vote).",
  stages: [
    {
      hints: [
        "If the server crashes in the failing run: what had it told a client by then, and what had it saved? If a request arrives twice: a client numbers its commands and has one open at a time, so what must the server remember about it?",
        "A retry must get the same answer as the first request. A request that is older than the client's latest needs no answer at all.",
        "Keep a table from each client to its latest seq and result. Apply a command only if its seq is higher. Save the data and the table in one out.save, and reply afterwards.",
      ],
      checks: [oneClient],
      steps: oneServerSteps,
      ...judged(1, 8, "each command takes effect exactly once, through retries and crashes", {
        [linearizable]: retryOrCrash,
        [progress]: noReply,
      }),
    },
    {
      hints: [
        "Chapter 14 has all that this stage needs. This stage has no clients. Keep your code for commands as it is, because stage 1 is checked again, with one server.",
        "Put the epoch into every message. A higher epoch makes any server a follower, and a message from a lower one is ignored. Count voters, not votes, because a message can arrive twice.",
        "When its timer of 150 to 300 ms fires, a server increases its term, votes for itself and asks the others. It grants one vote per term. With a majority it leads, and sends a heartbeat every 50 ms. Reset the timer only for a heartbeat or a granted vote, and set it again when a leader steps down.",
      ],
      steps: electionSteps,
      ...judged(2, 15, "each epoch has one leader at most, and a majority always gets one", {
        [progress]:
          "Does every server that does not lead have an election timer, and does `view` show a leader? If elections repeat, follow one request: is the vote given, and is it counted?",
      }),
    },
    {
      hints: [
        "Chapter 15 has the rules. Apply a command when it is committed, on every server, with the table from stage 1. A cluster of one server is its own majority, and must still survive a crash: for now, go on saving the data after each command.",
        "Any message can be old. An answer should say up to which position the follower's log matches, and a follower should cut its log only at an entry that conflicts.",
        "Vote only for a candidate whose log is at least as up to date as yours. Commit a position only if a majority has it and its entry is from the current term. A follower commits no further than the last entry of the message that it has just accepted. Put reads into the log too.",
      ],
      steps: replicationSteps,
      ...judged(3, 25, "the cluster answers like one server, and all logs agree", {
        [progress]:
          "Look at what repeats. If it is elections, does the server that could win have a timer, and get the votes? If it is refusals, what differs, and how much closer does each round come? If the leader has the command, when does it count the copies?",
      }),
    },
    {
      hints: [
        "Every message is a promise: a vote, an acknowledgement, a request for votes. Which parts of the state does a server need to keep its promises after a restart?",
        "A crash can come between any two calls of out. The order of out.save and out.send matters, and two saves are not atomic.",
        "Save the term, the vote and the log together, whenever one of them changes, before anything is sent. Do not save the data any more: after a restart, it is rebuilt as the log is committed again.",
      ],
      steps: restartSteps,
      ...judged(4, 20, "nothing is lost when servers crash and restart", {
        [linearizable]: unsaved,
        "one leader per epoch": unsaved,
        "one command per position": unsaved,
      }),
    },
    {
      hints: [
        "First put every access to the log behind two or three functions that take a position. Then only these need to know where the log begins.",
        "A snapshot must hold everything that applying the log produced, and what the election and the next append need to know about the last entry that it replaces. A snapshot can also arrive late, or twice.",
        "A snapshot is the data, the clients' table, an index and that entry's term. Send it to a follower that needs a discarded entry. The follower ignores it unless it is beyond its commit index, keeps the later entries only if its log has the snapshot's last entry, and saves before it answers.",
      ],
      ...judged(5, 20, "snapshots keep the disk small, and lose nothing", {
        "one command per position": lostToSnapshot,
      }),
    },
    {
      hints: [
        "A leader cannot tell by itself that it has been replaced. A new leader also does not yet know how much of its log is committed.",
        "An answer from a follower confirms a read only if the follower sent it after the read arrived. How can the leader tell such an answer from an old one?",
        "Count the reads, put the count into every append, and let followers repeat it. Answer a read once a majority has repeated its number, and an entry of the current term is committed. A new leader gets such an entry by appending a no-op.",
      ],
      ...judged(6, 10, "reads are linearizable without a write, within the budget of messages", {
        [linearizable]: "What did the server that answered know about the others, and how old was that knowledge?",
      }),
    },
  ],
});
