// All servers have the first entry, C refuses the old request, and its refusal arrives after Sam's question.
import type { Move } from "distlab";

export const schedule: Move[] = [
  { kind: "deliver", from: "A", to: "B", nth: 1 },
  { kind: "deliver", from: "A", to: "C", nth: 1 },
  { kind: "deliver", from: "Ann", to: "A", nth: 1 },
  { kind: "crash", node: "A" },
  { kind: "restart", node: "A" },
  { kind: "timer", node: "A", timer: "election" },
  { kind: "deliver", from: "A", to: "B", nth: 3 },
  { kind: "deliver", from: "B", to: "A", nth: 2 },
  { kind: "deliver", from: "A", to: "B", nth: 4 },
  { kind: "deliver", from: "B", to: "A", nth: 3 },
  { kind: "deliver", from: "A", to: "C", nth: 4 },
  { kind: "deliver", from: "A", to: "C", nth: 2 },
  { kind: "timer", node: "B", timer: "election" },
  { kind: "deliver", from: "B", to: "C", nth: 1 },
  { kind: "deliver", from: "C", to: "B", nth: 1 },
  { kind: "deliver", from: "Ben", to: "B", nth: 1 },
  { kind: "deliver", from: "B", to: "C", nth: 2 },
  { kind: "deliver", from: "B", to: "C", nth: 3 },
  { kind: "deliver", from: "C", to: "B", nth: 3 },
  { kind: "deliver", from: "B", to: "Ben", nth: 1 },
  { kind: "timer", node: "Sam", timer: "next" },
  { kind: "deliver", from: "Sam", to: "A", nth: 1 },
  { kind: "deliver", from: "C", to: "A", nth: 3 },
  { kind: "deliver", from: "A", to: "Sam", nth: 1 },
];
