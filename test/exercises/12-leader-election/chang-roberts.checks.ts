/** Judges `12-leader-election/chang-roberts`: one node, and then whole rings with messages in any order. */
import { createRandom, grading } from "distlab";
import type { Data, RingMessage } from "distlab";

const candidate = (number: number): RingMessage => ({ kind: "Candidate", number });
const elected = (number: number): RingMessage => ({ kind: "Elected", number });

/** What a node sends, and only what the task names. */
function sentBy(node: grading.Handle, method: "begin" | "receive", ...args: RingMessage[]): RingMessage[] {
  const messages = node.call(method, ...(args as unknown as Data[])) as unknown as RingMessage[];
  const what = `${method}(${args.map((one) => JSON.stringify(one)).join()}) must return a list of messages`;
  grading.expectTrue(Array.isArray(messages), what, { happened: JSON.stringify(messages) });
  return messages.map(({ kind, number }) => ({ kind, number }));
}

/** `wrong`: a leader that a node believed in by mistake, or messages that never end. */
type Election = { leaders: Data; sent: number; wrong?: string };

/**
 * Runs a ring until no message is on its way. Messages arrive in the order that `seed` gives, but those about the
 * number `late` are overtaken by all others.
 * @param story gets a line for each call
 */
function elect(
  answer: grading.Answer,
  numbers: readonly number[],
  seed: number,
  late: number | null,
  story: string[] = [],
): Election {
  const random = createRandom(seed, "ring");
  const highest = Math.max(...numbers);
  const nodes = numbers.map((number) => answer.create("createNode", number));
  const most = 4 * numbers.length * (numbers.length + 2);
  const pending: { to: number; message: RingMessage }[] = [];
  /** The nodes that have seen proof: their own Candidate, or an Elected message. */
  const told = new Set<number>();
  let sent = 0;
  const send = (from: number, messages: readonly RingMessage[], cause: string): void => {
    const said = messages.map(({ kind, number }) => `${kind} ${number}`).join(" and ") || "nothing";
    story.push(`node ${numbers[from]} ${cause}, and sends ${said}`);
    for (const message of messages) pending.push({ to: (from + 1) % nodes.length, message });
    sent += messages.length;
  };
  const leaders = (): Data => nodes.map((node) => node.call("leader"));
  for (const [index, node] of nodes.entries()) send(index, sentBy(node, "begin"), "begins");
  while (pending.length > 0) {
    if (sent > most) return { leaders: null, sent, wrong: `after ${sent} messages, there are still more` };
    const others = pending.filter(({ message }) => message.number !== late);
    const next = random.pick(others.length > 0 ? others : pending);
    pending.splice(pending.indexOf(next), 1);
    const { to, message } = next;
    send(to, sentBy(nodes[to]!, "receive", message), `receives ${message.kind} ${message.number}`);
    if (message.kind === "Elected" || message.number === numbers[to]) told.add(to);
    // Also of a node that has heard nothing at this moment: each has a memory of its own.
    for (const node of [to, random.index(nodes.length)]) {
      const believed = nodes[node]!.call("leader");
      if (believed === null || (believed === highest && told.has(node))) continue;
      const early = believed === highest ? ", though it cannot know that yet" : "";
      return {
        leaders: null,
        sent,
        wrong: `node ${numbers[node]} believes that ${JSON.stringify(believed)} is the leader${early}`,
      };
    }
  }
  return { leaders: leaders(), sent };
}

/** What is said where every node has learned the right leader, but with more messages than the worst ring needs. */
function tooMany(numbers: readonly number[], leaders: Data, sent: number): string | undefined {
  const most = (numbers.length * (numbers.length + 1)) / 2 + numbers.length;
  const isElected = (leaders as readonly Data[]).every((leader) => leader === Math.max(...numbers));
  return isElected && sent > most ? `the right leader, but after ${sent} messages; ${most} are enough` : undefined;
}

const overtaken = (late: number | null): string =>
  late === null ? "" : `, where all other messages overtake candidate ${late}`;

const upTo = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1);

export default grading.exercise({
  kind: "write",
  stateless: true,
  exports: ["createNode"],
  hints: [
    {
      text: "The number in a Candidate message is higher than the node's own, lower, or equal. Each case needs its own rule.",
      checks: ["passes on only"],
    },
    {
      text: "A lower number cannot win, so the node need not pass it on.",
      checks: ["passes on only", "no more messages"],
    },
    {
      text: "A node that passes on a higher number does not yet know whether that number is the highest of all. Which node finds out first, and how?",
      checks: ["the winner finds", "rings of any size"],
    },
    "Pass on a higher Candidate, and drop a lower one. When its own number comes back, the node is the leader and sends Elected. All other nodes record the leader named in the Elected message and pass the message on; the leader does not pass it on.",
  ],
  difference:
    "The reference solution remembers only the leader. If a node also remembers the highest number that it has passed on, it needs fewer messages.",
  checks: [
    grading.example({
      name: "a node passes on only the candidates that can still win",
      points: 2,
      hint: "Can the number that arrives still win?",
      run(answer) {
        const node = answer.create("createNode", 9);
        grading.expectEqual(sentBy(node, "begin"), [candidate(9)], "what node 9 sends at the start");
        grading.expectEqual(
          [sentBy(node, "receive", candidate(10)), sentBy(node, "receive", candidate(8))],
          [[candidate(10)], []],
          "what node 9 sends when candidate 10 arrives, and when candidate 8 arrives",
        );
      },
    }),
    grading.example({
      name: "the winner finds out that it has won, and the others learn who the leader is",
      points: 2,
      hint: "What does this message prove to the node, and who has yet to learn it?",
      run(answer) {
        const winner = answer.create("createNode", 5);
        winner.call("begin");
        grading.expectEqual(
          [sentBy(winner, "receive", candidate(5)), sentBy(winner, "receive", elected(5))],
          [[elected(5)], []],
          "what node 5 sends when its candidate comes back, and when its announcement comes back",
        );
        const other = answer.create("createNode", 3);
        other.call("begin");
        grading.expectEqual(
          [sentBy(other, "receive", elected(5)), other.call("leader"), winner.call("leader")],
          [[elected(5)], 5, 5],
          "what node 3 sends when 5 is announced, and then the leader of node 3 and of node 5",
        );
        const alone = answer.create("createNode", 0);
        alone.call("begin");
        grading.expectEqual(
          [sentBy(alone, "receive", candidate(0)), sentBy(alone, "receive", elected(0)), alone.call("leader")],
          [[elected(0)], [], 0],
          "what node 0, alone in its ring, sends when its two messages come back, and then its leader",
        );
      },
    }),
    grading.generated({
      name: "in rings of any size, all nodes learn the highest number, and the messages end",
      points: 3,
      hint: "Follow the messages around the ring. What has each node seen, and what can it know from that?",
      count: 300,
      input(random): [numbers: number[], seed: number, late: number | null] {
        const base = random.pick([0, 8, 98, 1_760_000_000_000]);
        const all = random.shuffled(upTo(12).map((number) => number - 1 + base));
        const numbers = all.slice(0, 1 + random.index(7));
        return [numbers, random.index(1000), random.pick([null, ...numbers])];
      },
      expected: (numbers, _seed, _late) => numbers.map(() => Math.max(...numbers)),
      call(answer, [numbers, seed, late]) {
        const { leaders, wrong, sent } = elect(answer, numbers, seed, late);
        return wrong ?? tooMany(numbers, leaders, sent) ?? leaders;
      },
      describe: ([numbers, , late]) =>
        `the leader that each node of the ring ${numbers.join(" → ")} has learned in the end${overtaken(late)}`,
      steps(answer, [numbers, seed, late]) {
        const story: string[] = [];
        const { leaders, wrong, sent } = elect(answer, numbers, seed, late, story);
        const end =
          wrong ??
          tooMany(numbers, leaders, sent) ??
          `after ${grading.counted(sent, "message")}, leader() returns ${grading.codeText(leaders)} at the nodes ${numbers.join(", ")}`;
        return [...story.slice(0, 30), ...(story.length > 30 ? ["… and so on"] : []), end];
      },
    }),
    grading.example({
      name: "no more messages than necessary",
      points: 2,
      hint: "A ring in falling order needs the most messages. Which of yours cannot change the result?",
      smallCase: {
        run(answer) {
          for (const size of [2, 3, 4, 5]) {
            const ring = upTo(size).toReversed();
            const [story, most]: [string[], number] = [[], (size * (size + 1)) / 2 + size];
            const { sent } = elect(answer, ring, 1, null, story);
            const message = `the ring ${ring.join(" → ")} takes ${sent} messages; ${most} are enough`;
            grading.expectTrue(sent <= most, message, { calls: grading.numberedSteps(story.slice(0, 40)) });
          }
        },
      },
      run(answer) {
        const size = 24;
        let worst = 0;
        for (const late of [null, 1, size / 2, size - 1]) {
          const { sent, wrong, leaders } = elect(answer, upTo(size).toReversed(), 1, late);
          const ring = `in a ring of ${size} nodes in falling order${overtaken(late)}`;
          const isElected = wrong === undefined && (leaders as readonly Data[]).every((leader) => leader === size);
          grading.expectTrue(isElected, `messages count only if the election works, and ${ring} it does not`, {
            happened: wrong ?? `leader() returns ${grading.codeText(leaders)}`,
            hint: "What does each node know when the messages end?",
          });
          grading.expectBudget(sent, (size * (size + 1)) / 2 + size, `messages ${ring}`);
          worst = Math.max(worst, sent);
        }
        const others = [1, 2, 3, 4, 5].map(
          (seed) => elect(answer, createRandom(seed).shuffled(upTo(size)), seed, null).sent,
        );
        return `${worst} messages at worst, about ${Math.round(others.reduce((sum, one) => sum + one) / 5)} at random`;
      },
    }),
  ],
});
