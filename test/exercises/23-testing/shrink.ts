/**
 * Make a failing run small.
 *
 * A test has played a run of many steps, and the run fails. Most of the steps have nothing to do with it. Return the
 * steps that matter: the run must still fail, and it must pass as soon as any single one of your steps is left out.
 * Keep the steps in their order.
 *
 * `fails(steps)` plays these steps and says whether that run fails, too. The whole list always fails, and the same steps
 * always give the same result. A step may occur more than once. Playing a run takes time: for 1,000 steps of which
 * three matter, `fails` may be called at most 400 times.
 *
 * Try it: `npx distlab check 23-testing/shrink`, or the Check button on the page.
 */
export function shrink(steps: string[], fails: (steps: string[]) => boolean): string[] {
  void [steps, fails]; // Replace this line and the next with your code.
  return [];
}
