/** One figure of each kind, for tests and for the gallery in docs/figures.md. */
import { figure } from "../../../lib/draw/figure";

const keys = [0.06, 0.12, 0.18, 0.28, 0.42, 0.53, 0.6, 0.74, 0.86, 0.94].map((at, index) => ({
  at,
  name: ["fig", "kiwi", "lime", "pear"][index],
}));
const three = [
  { name: "A", at: 0 },
  { name: "B", at: 0.35 },
  { name: "C", at: 0.67 },
];
const log = (name: string, length: number, committed: number) => ({
  name,
  detail: name === "A" ? "leader" : "follower",
  entries: ["x = 1", "y = 5", { text: "x = 7", tone: "focus" } as const].slice(0, length),
  committed,
});

export const examples = {
  logs: figure.strip(
    [
      figure.logs({
        title: "First, A appends",
        rows: [log("B", 2, 2), log("A", 3, 2), log("C", 2, 2)],
        arrows: [
          { from: "A", to: "B", at: 3, text: "Append" },
          { from: "A", to: "C", at: 3, text: "lost", lost: true },
        ],
        note: "1 of 3 holds x = 7: it can still be lost",
      }),
      figure.logs({
        title: "Then A commits",
        rows: [log("B", 3, 2), log("A", 3, 3), { ...log("C", 2, 2), marks: [{ at: 3, text: "nextIndex" }] }],
        arrows: [{ from: "B", to: "A", at: 3, text: "“I have 3”" }],
        note: "2 of 3 hold it: safe, but only A knows",
      }),
      figure.logs({
        title: "Later, all know",
        rows: [log("B", 3, 3), log("A", 3, 3), log("C", 3, 3)],
        note: "C catches up",
      }),
    ],
    { caption: "The leader commits an entry of its own term as soon as a majority holds it." },
  ),
  ring: figure.strip(
    [
      figure.ring({ title: "Three nodes", nodes: three, keys, centre: "10 keys" }),
      figure.ring({
        title: "D joins",
        nodes: [...three, { name: "D", at: 0.23 }],
        keys,
        focus: "D",
        centre: "3 keys move from B to D",
      }),
    ],
    { caption: "A node that joins takes over only the keys between itself and the node before it." },
  ),
  sets: figure.sets({
    nodes: [..."ABCDE"].map((name, at) => ({
      name,
      text: at < 3 ? "x = 7" : "x = 4",
      detail: `version ${at < 3 ? 2 : 1}`,
    })),
    sets: [
      { name: "write quorum: 3 of 5", members: [..."ABC"] },
      { name: "read quorum: 3 of 5", members: [..."CDE"] },
    ],
    above: { text: "Ann writes x = 7", nodes: [..."ABC"] },
    below: { text: "Bob reads x = 7", nodes: [..."CDE"] },
    caption: "Any three of five replicas share at least one with any other three.",
  }),
  states: figure.states({
    states: [
      { name: "Follower", detail: "listens, votes" },
      { name: "Candidate", detail: "asks for votes", dashed: true },
      { name: "Leader", detail: "sends entries" },
    ],
    transitions: [
      { from: "Follower", to: "Candidate", text: "hears no leader before its timeout", tone: "focus" },
      { from: "Candidate", to: "Leader", text: "wins the votes of a majority", tone: "focus" },
      ["Candidate", "Candidate", "no winner in time"],
      ["Candidate", "Follower", "hears a leader"],
      ["Leader", "Follower", "hears of a higher term"],
    ],
    start: "Follower",
    current: "Leader",
    caption: "Silence makes a candidate, and a majority makes a leader.",
  }),
  boxes: figure.boxes({
    boxes: [
      { name: "CDN", detail: "answers 60" },
      "Load balancer",
      "A",
      "B",
      { name: "Cache", detail: "answers 27" },
      { name: "Queue", shape: "queue" },
      { name: "Database", detail: "13 arrive", shape: "store", tone: "focus" },
    ],
    arrows: [
      { from: "CDN", to: "Load balancer", amount: 40, text: 40 },
      ...["A", "B"].flatMap((server) => [
        { from: "Load balancer", to: server, amount: 20 },
        { from: server, to: "Cache", amount: 15 },
        { from: server, to: "Queue", amount: 5, tone: 3 },
      ]),
      { from: "Cache", to: "Database", amount: 3, text: "3 misses" },
      { from: "Queue", to: "Database", amount: 10, text: "10 writes", tone: 3 },
    ],
    groups: [{ name: "Servers", members: ["A", "B"] }],
    caption: "In this example, the database sees only 13 of 100 requests.",
  }),
  intervals: figure.intervals({
    rows: [
      {
        name: "A",
        bars: [
          { from: 0, to: 40, text: "leads" },
          { from: 40, to: 150, text: "paused", dashed: true },
          { from: 150, to: 200, text: "still leads", tone: "bad" },
        ],
      },
      {
        name: "Store",
        points: [
          { at: 135, text: "accepts" },
          { at: 180, text: "refuses", shape: "cross" },
        ],
      },
      { name: "B", bars: [{ from: 105, to: 200, text: "leads" }] },
    ],
    arrows: [
      { from: ["B", 120], to: ["Store", 135], text: "token 2" },
      { from: ["A", 165], to: ["Store", 180], text: "token 1" },
    ],
    lines: [{ at: 100, text: "lease ends" }],
    bands: [{ from: 150, to: 200, text: "two leaders", tone: "bad" }],
    unit: "ms",
    caption: "A paused leader does not notice that its lease has ended.",
  }),
};
