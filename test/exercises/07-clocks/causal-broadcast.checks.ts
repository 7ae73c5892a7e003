/** Judges `07-clocks/causal-broadcast`: each rule by itself, then every order of arrival of two conversations. */
import { always, canAlwaysReach, causalBroadcastWith, grading, sometimes } from "distlab";
import type { CausalBroadcastAnswer, CausalBroadcastState, Data, Property, Random, Received, Speech } from "distlab";

type Member = CausalBroadcastState;

const members = ["A", "B", "C"];
const fresh = (self: string): Member => ({ role: "member", self, delivered: {}, buffer: [], seen: [] });
const texts = (state: Member): string[] => state.seen.map(({ text }) => text);

/** A member says something: who then has seen what, and what the others are sent. */
function say(answer: grading.Answer, state: Member, text: string, group: readonly string[] = members) {
  const broadcast = answer.handler<CausalBroadcastAnswer["broadcast"]>("broadcast");
  return grading.attempt(broadcast, state, (out) => [text, out, { members: [...group], script: [] }]);
}

/** What a line looks like to those who get it. */
function lineOf({ sent, state }: grading.Attempt<Member>, text: string): Received {
  const line = sent.find(({ message }) => (message as { text?: string } | null)?.text === text)?.message;
  grading.expectTrue(line !== undefined, `the line "${text}" was not sent`);
  return { from: state.self, line: line as Received["line"] };
}

function hear(answer: grading.Answer, state: Member, ...lines: Received[]): Member {
  return hearIn(answer, members, state, ...lines);
}

function hearIn(answer: grading.Answer, group: readonly string[], state: Member, ...lines: Received[]): Member {
  const receive = answer.handler<CausalBroadcastAnswer["receive"]>("receive");
  const hearOne = (before: Member, line: Received): Member =>
    grading.attempt(receive, before, (out) => [line, out, { members: [...group], script: [] }]).state;
  return lines.reduce(hearOne, state);
}

/** Something happens in a chat: a member speaks, or a line (by its number) arrives at a member. */
type Happening = { readonly speaks: string; readonly text: string } | { readonly hears: string; readonly line: number };

/** Any chat, until every line has arrived everywhere. */
function anyChat(random: Random): [members: string[], happenings: Happening[]] {
  const group = grading.plainNamesOr(random, ["A", "B", "A1", "A10"]).slice(0, 2 + random.index(3));
  const happenings: Happening[] = [];
  const coming: { hears: string; line: number }[] = [];
  const most = 1 + random.index(6);
  for (let lines = 0; lines < most || coming.length > 0;) {
    if (lines < most && (coming.length === 0 || random.chance(0.4))) {
      const speaks = random.pick(group);
      happenings.push({ speaks, text: random.pick(["yes", "no", "yes", "", "toString"]) });
      for (const hears of group) if (hears !== speaks) coming.push({ hears, line: lines });
      lines += 1;
    } else happenings.push(...coming.splice(random.chance(0.3) ? -1 : random.index(coming.length), 1));
  }
  return [group, happenings];
}

/** Which lines each member has seen, by number, after each happening. By the definition, without clocks. */
function seenIn(happenings: readonly Happening[]): { readonly seen: readonly number[]; readonly pasts: number[][] }[] {
  const seen: { [member: string]: number[] } = {};
  const waiting: { [member: string]: number[] } = {};
  const pasts: number[][] = [];
  return happenings.map((one) => {
    const member = "speaks" in one ? one.speaks : one.hears;
    const [mine, late] = [(seen[member] ??= []), (waiting[member] ??= [])];
    if ("speaks" in one) mine.push(pasts.push([...mine]) - 1);
    else late.push(one.line);
    const next = (): number => late.findIndex((line) => pasts[line]!.every((earlier) => mine.includes(earlier)));
    for (let at = next(); at >= 0; at = next()) mine.push(...late.splice(at, 1));
    return { seen: [...mine], pasts };
  });
}

/** What each member has seen after each happening. Lines that do not depend on each other may come in any order. */
function playChat(answer: grading.Answer, group: readonly string[], happenings: readonly Happening[]): Data {
  const states = new Map(group.map((member) => [member, fresh(member)]));
  const said: { readonly from: string; readonly text: string; readonly sent: ReturnType<typeof say>["sent"] }[] = [];
  const right = seenIn(happenings);
  return happenings.map((one, index) => {
    const member = "speaks" in one ? one.speaks : one.hears;
    const before = states.get(member)!;
    if ("speaks" in one) {
      const { sent, state } = say(answer, before, one.text, group);
      said.push({ from: member, text: one.text, sent });
      states.set(member, state);
    } else {
      const { from, text, sent } = said[one.line]!;
      const line = sent.find(({ to }) => to === member)?.message;
      if (line === undefined) return `${from} has not sent ${JSON.stringify(text)} to ${member}`;
      states.set(member, hearIn(answer, group, before, { from, line: line as Received["line"] }));
    }
    const { seen } = states.get(member)!;
    // The lines of one speaker are seen in their order, so the third one seen is the third one said.
    const numbers = seen.map(({ from }, at) => {
      const earlier = seen.slice(0, at).filter((other) => other.from === from).length;
      return said.flatMap((line, number) => (line.from === from ? [number] : []))[earlier] ?? -1;
    });
    const { seen: expected, pasts } = right[index]!;
    const isRight =
      numbers.length === expected.length &&
      expected.every((line) => numbers.includes(line)) &&
      numbers.every((line, at) => said[line]!.text === seen[at]!.text) &&
      numbers.every((line, at) => pasts[line]!.every((earlier) => numbers.indexOf(earlier) < at));
    return sees(member, isRight ? expected.map((line) => said[line]!) : seen);
  });
}

const sees = (member: string, lines: readonly { readonly from: string; readonly text: string }[]): string =>
  `${member} has seen ${lines.map(({ from, text }) => `${from}: ${JSON.stringify(text)}`).join(", ") || "nothing"}`;

function linesOf(happenings: readonly Happening[]): { from: string; text: string }[] {
  return happenings.flatMap((one) => ("speaks" in one ? [{ from: one.speaks, text: one.text }] : []));
}

function inWords(happenings: readonly Happening[]): string {
  const lines = linesOf(happenings);
  const told = happenings.map((one) =>
    "speaks" in one
      ? `${one.speaks} says ${JSON.stringify(one.text)}`
      : `line ${one.line + 1} (${lines[one.line]!.from}: ${JSON.stringify(lines[one.line]!.text)}) arrives at ${one.hears}`,
  );
  return told.join("; ");
}

/** Told without anybody's clocks: where a speaker had seen one line before he said another, so has everybody. */
const asItsSpeaker: Property = always<Member>(
  "nobody sees a line before the lines that its speaker had seen",
  (world) => {
    const states = world.nodes.flatMap((node) => world.state(node) ?? []);
    for (const speaker of states) {
      for (const [index, said] of speaker.seen.entries()) {
        if (said.from !== speaker.self) continue;
        for (const { self, seen } of states) {
          const at = seen.findIndex(({ text }) => text === said.text);
          const before = seen.slice(0, Math.max(at, 0)).map(({ text }) => text);
          const missed =
            at < 0
              ? undefined
              : texts(speaker)
                  .slice(0, index)
                  .find((text) => !before.includes(text));
          if (missed !== undefined)
            return `${self} sees "${said.text}" before "${missed}", but ${speaker.self} had seen "${missed}" when it spoke`;
        }
      }
    }
    return true;
  },
);

const once: Property = always<Member>("nobody sees a line twice", (world) => {
  const doubled = world.nodes.find((node) => {
    const seen = texts(world.state(node) ?? fresh(node));
    return new Set(seen).size < seen.length;
  });
  return doubled === undefined || `${doubled} has seen ${texts(world.state(doubled)!).join(" / ")}`;
});

function conversation(answer: grading.Answer, script: readonly Speech[]) {
  const chat = causalBroadcastWith({
    broadcast: answer.handler<CausalBroadcastAnswer["broadcast"]>("broadcast"),
    receive: answer.handler<CausalBroadcastAnswer["receive"]>("receive"),
  })({ members, script });
  const sawAll = (state: Member | null): boolean => state?.seen.length === script.length;
  const everybody = canAlwaysReach<Member>("every node can see every message", (world) =>
    world.nodes.every((node) => sawAll(world.state(node))),
  );
  const waits = sometimes<Member>("a line waits in a buffer", (world) =>
    world.nodes.some((node) => (world.state(node)?.buffer.length ?? 0) > 0),
  );
  return { protocol: chat, properties: [asItsSpeaker, once, everybody, waits], time: "asynchronous" as const };
}

export default grading.exercise({
  kind: "write",
  stateless: true,
  exports: ["broadcast", "receive"],
  imports: ["deliverLine", "compareVectors"],
  hints: [
    {
      text: "With each line, send what the speaker has seen: `state.delivered` has one count for each member.",
      checks: ["sent once", "arrive in order"],
    },
    {
      text: "A member may see a line when it has seen at least as many lines of each member as the speaker had. Until then, the line stays in the buffer.",
      checks: ["unrelated", "a question", "two speakers", "four members"],
    },
    {
      text: "Whenever a line is seen, go through the whole buffer again: other lines may have been waiting for that line, and each of those may release more.",
      checks: ["release several"],
    },
  ],
  difference:
    "The reference solution's clock does not count the line itself, as the library's does, so the sender needs no special case.",
  checks: [
    grading.example({
      name: "a line is sent once to all others, and its speaker sees it at once",
      points: 1,
      hint: "Who has to get the line, and who has seen it after the call?",
      run(answer) {
        const said = say(answer, fresh("B"), "hello");
        grading.expectEqual(
          said.sent.map(({ to }) => to).toSorted(),
          ["A", "C"],
          "the members to whom B's line is sent",
        );
        grading.expectEqual(texts(said.state), ["hello"], "the lines that B has seen");
        grading.expectEqual(said.state.delivered["B"] ?? 0, 1, "state.delivered.B after B's first line");
      },
    }),
    grading.example({
      name: "lines that arrive in order are seen at once",
      points: 1,
      hint: "Is any line missing here that the speaker had seen?",
      run(answer) {
        const one = say(answer, fresh("A"), "one");
        const two = say(answer, one.state, "two");
        const heard = hear(answer, fresh("B"), lineOf(one, "one"), lineOf(two, "two"));
        grading.expectEqual(texts(heard), ["one", "two"], "the lines that B has seen");
        grading.expectEqual(heard.buffer.length, 0, "the number of lines left in B's buffer");
        const yes = say(answer, fresh("A"), "yes");
        const again = say(answer, yes.state, "yes");
        const twice = hear(answer, fresh("B"), lineOf(yes, "yes"), lineOf(again, "yes"));
        grading.expectEqual(texts(twice), ["yes", "yes"], "the lines that B has seen after A said yes twice");
      },
    }),
    grading.example({
      name: "unrelated lines do not wait",
      points: 2,
      hint: "What had C seen when it spoke? What is its line waiting for?",
      run(answer) {
        const [ann, cid] = [say(answer, fresh("A"), "tea?"), say(answer, fresh("C"), "rain!")];
        const heard = hear(answer, fresh("B"), lineOf(cid, "rain!"));
        grading.expectEqual(texts(heard), ["rain!"], "the lines that B has seen after C's line, without any of A");
        const spoken = say(answer, hear(answer, fresh("B"), lineOf(ann, "tea?")), "yes");
        grading.expectEqual(
          texts(hear(answer, spoken.state, lineOf(cid, "rain!"))),
          ["tea?", "yes", "rain!"],
          "the lines that B has seen, after A's line, its own answer, and C's line",
        );
      },
    }),
    grading.example({
      name: "one line may release several waiting lines",
      points: 2,
      hint: "Which lines are still in the buffer at the end, and what is each of them waiting for?",
      run(answer) {
        const one = say(answer, fresh("A"), "one");
        const two = say(answer, hear(answer, fresh("B"), lineOf(one, "one")), "two");
        const three = say(answer, two.state, "three");
        const lines = [lineOf(one, "one"), lineOf(two, "two"), lineOf(three, "three")] as const;
        for (const order of [
          [2, 1, 0],
          [1, 2, 0],
        ] as const) {
          const heard = hear(answer, fresh("C"), ...order.map((place) => lines[place]));
          const what = `the lines that C has seen after lines ${order.map((place) => place + 1).join(", ")} arrived in this order`;
          grading.expectEqual(texts(heard), ["one", "two", "three"], what);
        }
      },
      largeCase(answer) {
        let speaker = fresh("A");
        const [first, ...later] = Array.from({ length: 150 }, () => {
          const said = say(answer, speaker, "hi");
          speaker = said.state;
          return lineOf(said, "hi");
        });
        grading.expectEqual(
          hear(answer, fresh("B"), ...later, first!).seen.length,
          150,
          "the number of lines that B has seen, when the first of A's 150 lines arrives last",
        );
      },
    }),
    grading.exhaustive({
      name: "a question, an answer and a reply to it, in every order of arrival",
      points: 2,
      hint: "For each line that arrives in the run: what had its speaker seen, and what has its receiver seen?",
      explore: (answer) =>
        conversation(answer, [
          { speaker: "A", text: "Who comes along?", atMs: 0 },
          { speaker: "B", text: "I do.", answering: "Who comes along?" },
          { speaker: "A", text: "Good.", answering: "I do." },
        ]),
    }),
    grading.exhaustive({
      name: "two speakers at once, one of them twice, in every order of arrival",
      points: 2,
      hint: "For each line that arrives in the run: what had its speaker seen, and what has its receiver seen?",
      explore: (answer) =>
        conversation(answer, [
          { speaker: "A", text: "Tea?", atMs: 0 },
          { speaker: "A", text: "Or coffee?", atMs: 5 },
          { speaker: "C", text: "It rains.", atMs: 0 },
          { speaker: "B", text: "Coffee!", answering: "Or coffee?" },
        ]),
    }),
    grading.generated({
      name: "up to four members in any chat, in which lines may have the same text",
      points: 2,
      hint: "At the marked call: which lines have arrived at this member, and what had their speakers seen?",
      count: 150,
      input: anyChat,
      expected(_group, happenings) {
        const lines = linesOf(happenings);
        return seenIn(happenings).map(({ seen }, index) => {
          const one = happenings[index]!;
          return sees(
            "speaks" in one ? one.speaks : one.hears,
            seen.map((line) => lines[line]!),
          );
        });
      },
      call: (answer, [group, happenings]) => playChat(answer, group, happenings),
      describe: ([group, happenings]) =>
        `the members are ${group.join(", ")}. What a member has seen after each step (${inWords(happenings)})`,
    }),
  ],
});
