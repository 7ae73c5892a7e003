/** Judges `08-replication/session-guarantees`: each guarantee by itself, then two clients and any order of events. */
import { grading } from "distlab";
import type { Data } from "distlab";

const session = (answer: grading.Answer): grading.Handle => answer.create("createSession");
const accepts = (made: grading.Handle, ...positions: number[]): Data =>
  positions.map((position) => made.call("accepts", position));

type Event = readonly [client: "Ann" | "Ben", event: "wrote" | "read" | "accepts", position: number];

/** What every `accepts` among the events must return. */
function expected(events: readonly Event[]): boolean[] {
  const furthest = { Ann: 0, Ben: 0 };
  const found: boolean[] = [];
  for (const [client, event, position] of events) {
    if (event === "accepts") found.push(position >= furthest[client]);
    else furthest[client] = Math.max(furthest[client], position);
  }
  return found;
}

type Reply = readonly [event: "wrote" | "read", position: number];

/** Ann gets replies from A, and then wants to read at B, whose log has `length` entries. */
const readAtBackup =
  (replies: readonly Reply[], length: number): grading.StoryScript =>
  (story, answer) => {
    const ann = session(answer);
    for (const [event, position] of replies) {
      story.message("A", "Ann", `${event} entry ${position}`);
      ann.call(event, position);
      story.say(
        event === "wrote"
          ? `Ann hears that her write is entry ${position} of the log.`
          : `Ann gets a reply that shows the log up to entry ${position}.`,
      );
    }
    story.message("B", "Ann", `up to entry ${length}`);
    const isAccepted = ann.call("accepts", length);
    story.say(
      `B has the log up to entry ${length}, and Ann's client ${isAccepted ? "accepts" : "refuses"} its answer.`,
    );
    const missed = replies.find(([, position]) => position > length);
    if (isAccepted && missed)
      story.broken(`Entry ${missed[1]}, which Ann ${missed[0]} before, has vanished from her screen.`);
    if (!isAccepted && !missed) story.unanswered("B has all that Ann has written or read, yet she gets no answer.");
  };

const replyKinds = ["wrote", "read"] as const;
const stories = replyKinds
  .flatMap((first): Reply[][] => [
    [[first, 10]],
    ...replyKinds.flatMap((second) =>
      [8, 11].map((position): Reply[] => [
        [first, 10],
        [second, position],
      ]),
    ),
  ])
  .flatMap((replies) => [9, 10, 11].map((length) => readAtBackup(replies, length)));

export default grading.exercise({
  kind: "write",
  stateless: true,
  exports: ["createSession"],
  harm: { stories },
  hints: [
    {
      text: "How much of the log must a replica have before it may answer? One number is enough to remember that.",
      checks: ["new client", "own writes", "older state"],
    },
    {
      text: "Writes and reads can raise that number. What must happen when a late reply brings a lower position?",
      checks: ["own writes", "older state", "late reply"],
    },
    "Keep one number inside `createSession`. `wrote` and `read` raise it with `Math.max`, and `accepts` returns whether the position is at least that number.",
    {
      text: "Each session needs its own memory, and `accepts` must not change it. Positions are numbers of any size.",
      checks: ["two clients"],
    },
    {
      text: "A replica must keep both guarantees at once. Refuse it if it lacks anything that the client has written, and also if it lacks anything that the client has read.",
      checks: ["own writes", "older state"],
      when: /got \[true,true/,
    },
    {
      text: "A replica at position 5 has entry 5. It need not be ahead of what the client has written or read.",
      checks: ["new client", "own writes", "older state"],
      when: /got \[false,(false|true\])/,
    },
  ],
  difference:
    "The reference solution keeps one number for both guarantees. With one number for each, a client could ask for only one of them.",
  checks: [
    grading.example({
      name: "a new client accepts every replica",
      points: 1,
      hint: "What has this client written or read so far?",
      run: (answer) =>
        grading.expectEqual(accepts(session(answer), 0, 7), [true, true], "accepts(0) and accepts(7) in a new session"),
    }),
    grading.example({
      name: "a client sees its own writes",
      points: 2,
      hint: "Does a replica at this position have the client's write?",
      run(answer) {
        const made = session(answer);
        made.call("wrote", 5);
        grading.expectEqual(
          accepts(made, 4, 5, 6),
          [false, true, true],
          "accepts(4), accepts(5) and accepts(6) after wrote(5)",
        );
      },
    }),
    grading.example({
      name: "a client never sees an older state than before",
      points: 2,
      hint: "Has the client already seen more than a replica at this position has?",
      run(answer) {
        const made = session(answer);
        made.call("read", 8);
        grading.expectEqual(accepts(made, 7, 8), [false, true], "accepts(7) and accepts(8) after read(8)");
      },
    }),
    grading.example({
      name: "a late reply changes nothing",
      points: 2,
      hint: "What has the client seen or written by now, over all its calls?",
      run(answer) {
        const made = session(answer);
        for (const [event, position] of [
          ["read", 8],
          ["read", 3],
          ["wrote", 6],
        ] as const)
          made.call(event, position);
        grading.expectEqual(
          accepts(made, 7, 8),
          [false, true],
          "accepts(7) and accepts(8) after read(8), read(3), wrote(6)",
        );
        const writer = session(answer);
        for (const position of [10, 9]) writer.call("wrote", position);
        grading.expectEqual(
          accepts(writer, 9, 10),
          [false, true],
          "accepts(9) and accepts(10) after wrote(10), wrote(9)",
        );
      },
    }),
    grading.generated({
      name: "two clients with their own memories, in any order of events",
      points: 3,
      hint: "What has this client itself written and read before the marked call?",
      input(random): [events: Event[]] {
        const client = (): "Ann" | "Ben" => random.pick(["Ann", "Ben"]);
        const position = (): number => random.pick([0, 1_760_000_000_000, 95]) + random.index(12);
        const events = Array.from({ length: random.index(10) }, (): Event => [
          client(),
          random.pick(["accepts", "wrote", "read"]),
          position(),
        ]);
        return [[...events, [client(), "accepts", position()]]];
      },
      expected,
      call(answer, [events]) {
        const sessions = { Ann: session(answer), Ben: session(answer) };
        return events.flatMap(([client, event, position]) => {
          const result = sessions[client].call(event, position);
          return event === "accepts" ? [result] : [];
        });
      },
      describe: ([events]) =>
        `what accepts returns in ${events.map(([client, event, position]) => `${client}.${event}(${position})`).join(", ")}`,
    }),
  ],
});
