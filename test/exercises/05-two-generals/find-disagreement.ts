/**
 * The proof as a program.
 *
 * A plan tells two generals when to send messengers and when to attack. It promises two things: if every messenger
 * arrives, both generals attack, and if none arrives, both hold. Return the numbers of the messengers to catch so that
 * one general attacks and the other holds. Every plan that keeps its two promises has such a night.
 *
 * `plan.play(lost)` plays a night on which these messengers are caught. You may call it 200 times, and a plan has up to
 * 60 messengers, so you cannot try all nights. Messengers are numbered from 1 to `plan.messengers`, in the order in
 * which they would be sent. Whether a messenger is sent at all may depend on which earlier ones arrived, and on which
 * did not.
 *
 * Try it: `npx distlab check 05-two-generals/find-disagreement`, or the Check button on the page.
 */
import type { Plan } from "distlab";

export function findDisagreement(plan: Plan): number[] {
  // plan.play([2, 3]) catches messengers 2 and 3, and may return { delivered: [1], A: "hold", B: "attack" }.
  void plan; // Replace this line and the next with your code.
  return [];
}
