/**
 * Rounds are counted within a term, so Ann's read in term 1 and Sam's read in term 2 are both round 1. B's refusal of
 * the old request carries B's present term, 2, and the old request's round, 1. To A it looks like B's confirmation of a
 * read that has not begun yet. When Sam's read comes, A answers it at once, although B has long been the leader.
 */
import type { Move } from "distlab";

export const schedule: Move[] = [
  // Ann's read begins round 1 of term 1. Its message to B, the second on that link, is held back.
  { kind: "deliver", from: "Ann", to: "A", nth: 1 },
  // A restarts, and is elected again in term 2.
  { kind: "crash", node: "A" },
  { kind: "restart", node: "A" },
  { kind: "timer", node: "A", timer: "election" },
  { kind: "deliver", from: "A", to: "B", nth: 3 },
  { kind: "deliver", from: "B", to: "A", nth: 1 },
  // B refuses the old request, and A counts the refusal as round 1 of term 2.
  { kind: "deliver", from: "A", to: "B", nth: 2 },
  { kind: "deliver", from: "B", to: "A", nth: 2 },
  // A sends its entries again, and commits them.
  { kind: "deliver", from: "A", to: "B", nth: 5 },
  { kind: "deliver", from: "B", to: "A", nth: 3 },
  // B is elected in term 3 and commits Ben's booking, all without A.
  { kind: "timer", node: "B", timer: "election" },
  { kind: "deliver", from: "B", to: "C", nth: 1 },
  { kind: "deliver", from: "C", to: "B", nth: 1 },
  { kind: "deliver", from: "Ben", to: "B", nth: 1 },
  { kind: "deliver", from: "B", to: "C", nth: 2 },
  { kind: "deliver", from: "C", to: "B", nth: 2 },
  { kind: "deliver", from: "B", to: "C", nth: 4 },
  { kind: "deliver", from: "C", to: "B", nth: 3 },
  { kind: "deliver", from: "B", to: "Ben", nth: 1 },
  // Sam's read is round 1 of term 2, which is confirmed already.
  { kind: "timer", node: "Sam", timer: "next" },
  { kind: "deliver", from: "Sam", to: "A", nth: 1 },
  { kind: "deliver", from: "A", to: "Sam", nth: 1 },
];
