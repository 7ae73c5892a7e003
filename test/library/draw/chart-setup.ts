/** What chart.test.ts and chart.gate.test.ts both use. */
import { chart } from "../../../lib/draw/chart";
import type { ChartOptions } from "../../../lib/draw/chart/options";
import { numbers } from "./scenes";

/** Attacks by number of acknowledgements and loss: 200 runs a point. */
const next = numbers(7);
const attacks = [0, 1, 2, 5, 10].flatMap((acks) =>
  Array.from({ length: 400 }, (_, index) => ({
    acks,
    seed: index + 1,
    loss: index % 2 === 0 ? "30%" : "10%",
    alone: next() < (index % 2 === 0 ? 0.3 : 0.1),
  })),
);
const line: ChartOptions = {
  x: { field: "acks", title: "acknowledgements" },
  y: { field: "alone", title: "attacks made by one general alone", percent: true },
  series: "loss",
  limits: true,
  published: [{ acks: 5, alone: 0.31, loss: "30%" }],
  caption: "Two generals.",
};
const elections = ["150 ms", "155 ms"].flatMap((range, at) =>
  Array.from({ length: 500 }, (_, index) => ({
    range,
    electionMs: 150 + next() * (at === 0 ? 2000 : 200),
    seed: index + 1,
  })),
);
export const pictures = {
  line: () => chart.line(attacks, line),
  points: () => chart.points(attacks.slice(0, 90), { x: "seed", y: "acks", series: "loss" }),
  bar: () =>
    chart.bar(
      [
        { box: "proxy", latencyMs: 0.52 },
        { box: "cache", latencyMs: 1.2 },
        { box: "database", latencyMs: 8.4 },
      ],
      { x: "box", y: "latencyMs", published: [{ box: "cache", latencyMs: 1.5, label: "Dean 2012" }] },
    ),
  groups: () =>
    chart.bar(
      [
        { what: "main memory reference, again and again and again", ns: 100, who: "now" },
        { what: "a round trip within one and the same data centre", ns: 500, who: "now" },
        { what: "main memory reference, again and again and again", ns: 90, who: "2012" },
      ],
      { x: "what", y: "ns", series: "who" },
    ),
  histogram: () =>
    chart.histogram(
      attacks.map((_, index) => ({ paid: 1 + (index % 7) * (index % 3), seed: index })),
      { x: { field: "paid", title: "times Bob paid" }, published: [{ paid: 4, label: "expected" }] },
    ),
  cdf: () =>
    chart.cdf(elections, {
      x: { field: "electionMs", scale: "log", title: "time without a leader", unit: "ms" },
      series: "range",
      published: [{ electionMs: 287, share: 0.5, range: "155 ms" }],
    }),
  log: () =>
    chart.line(
      [1, 2, 4, 8, 16, 32].map((nodes) => ({ nodes, messages: nodes * nodes })),
      { x: { field: "nodes", scale: "log" }, y: { field: "messages", scale: "log" }, title: "Messages of an election" },
    ),
} as const;
export const kinds = Object.keys(pictures) as (keyof typeof pictures)[];
