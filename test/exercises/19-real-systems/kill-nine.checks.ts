/** Judges `19-real-systems/kill-nine`: numbers that are read from a record. */
import { grading } from "distlab";

type Line = readonly [atMs: number, what: string];

/** The record of the task. */
const record: readonly Line[] = [
  [1440.9, "c1 hears: done (put k0 = c1.18)"],
  [1458.9, "c2 asks: put k5 = c2.17"],
  [1466.0, "c2 hears: done (put k5 = c2.17)"],
  [1467.6, "c1 asks: put k1 = c1.19"],
  [1491.5, "A is killed"],
  [1492.1, "c2 asks: get k7"],
  [1698.5, "B's election timer fires"],
  [1700.5, "B asks A for its vote, term 2"],
  [1700.7, "B asks C for its vote, term 2"],
  [1717.8, "C votes for B"],
  [1721.0, "B sends its first AppendEntries, term 2"],
  [1723.1, "c1 hears: done (put k1 = c1.19)"],
  [1737.2, "c1 asks: put k3 = c1.20"],
  [1789.0, "c2 hears: nothing there (get k7)"],
  [1803.1, "c2 asks: put k3 = c2.19"],
  [1807.8, "c2 hears: done (put k3 = c2.19)"],
  [1820.8, 'c2 asks: append "20 " to c2\'s journal'],
  [1823.8, 'c2 hears: done (append "20 " to c2\'s journal)'],
  [1840.4, "c1 hears: done (put k3 = c1.20)"],
];
const kill = record.find(([, what]) => what === "A is killed")!;

const text = ([atMs, what]: Line): string => `${atMs.toFixed(1)} (${what})`;

/** A whole number may have been rounded. */
const slackOf = (ms: number): number => (Number.isInteger(ms) ? 0.51 : 0.06);

/** Which two lines of the record are so far apart, with the kill as the first of them if possible. */
function span(ms: number): string[] {
  const pairs = record.flatMap((from, at) =>
    record.slice(at + 1).map((to) => ({ from, to, off: Math.abs(to[0] - from[0] - ms) })),
  );
  const near = pairs.filter(({ off }) => off <= slackOf(ms)).toSorted((one, other) => one.off - other.off);
  const found = near.find(({ from }) => from === kill) ?? near[0];
  if (found === undefined) return [`no two lines of the record are ${Number(ms.toPrecision(6))} ms apart`];
  return [`your number is the time from ${text(found.from)} to ${text(found.to)}`];
}

function sinceKill(ms: number): string[] {
  const endMs = kill[0] + ms;
  if (ms <= 0 || record.some(([atMs]) => Math.abs(atMs - endMs) <= slackOf(ms))) return span(ms);
  const last = record.findLast(([atMs]) => atMs <= endMs)!;
  return [
    `counted from the kill, your time ends at ${endMs.toFixed(1)}; the last line before that is ${text(last)}`,
    ...span(ms),
  ];
}

function oneWrite(lost: number): string[] {
  if (lost < 0) return [];
  return [
    `your number says that ${grading.counted(lost, "write")} got the answer "done" and then vanished, without being replaced. Follow one write:`,
    ...record.filter(([, what]) => what.includes("put k3")).map((line) => text(line)),
    "in the end, k3 holds the value of a later write, not c2.19",
  ];
}

export default grading.measure({
  hints: [
    { text: "A leader sends AppendEntries: look for the first one after the kill.", checks: ["leaderMs"] },
    {
      text: "The servers notice nothing when A is killed. When a timer fires, that is the first sign that a server has noticed the silence.",
      checks: ["silenceMs"],
    },
    {
      text: "The write that was under way is c1's. The line in which c1 asked for it comes before the kill.",
      checks: ["writeMs"],
    },
    {
      text: "A write is lost only if it was acknowledged, is gone, and was not replaced by a later write to the same key.",
      checks: ["lost:"],
    },
  ],
  difference:
    "Nine tenths of the failover is waiting time. The write that was under way was answered by a leader that c1 had not asked at first: c1 had sent its request again, with the same serial number.",
  numbers: [
    {
      exported: "leaderMs",
      name: "leaderMs: from the kill to the next leader",
      points: 3,
      unit: "ms",
      least: 229,
      most: 230,
      why: "it is the difference between the times of two lines; the client gets its answer two milliseconds later",
      hint: "Which line of the record first shows that a new leader is there, and from which line do you count?",
      meaning: sinceKill,
    },
    {
      exported: "silenceMs",
      name: "silenceMs: from the kill until a server notices",
      points: 3,
      unit: "ms",
      least: 206.5,
      most: 207.5,
      why: "the timer fires at 1698.5; the requests for votes follow two milliseconds later",
      hint: "No message says that A was killed, and clients do not count. Which event makes B act?",
      meaning: sinceKill,
    },
    {
      exported: "writeMs",
      name: "writeMs: how long the write under way took",
      points: 2,
      unit: "ms",
      least: 255,
      most: 256,
      why: "c1 had asked for it 24 ms before the kill",
      hint: "Which write was under way at the kill, and between which two lines do you count?",
      meaning: span,
    },
    {
      exported: "lost",
      name: "lost: acknowledged writes that are gone",
      points: 2,
      unit: "writes",
      least: 0,
      most: 0,
      why: "a value that a later write replaced is not lost, and the journal has everything",
      hint: "Which write do you count as lost, and what became of it in the record?",
      meaning: oneWrite,
    },
  ],
});
