/**
 * A loyal lieutenant with oral messages.
 *
 * Write the lieutenant of the chapter's summary. He is `lieutenant.self`, and m is `lieutenant.traitorsTolerated`.
 * `lieutenant.generals` lists all generals. The first is the commander, who is not always called A.
 *
 * A report is a letter, `{ path, order }`. Its `path` is a list of names, with the commander first and the sender last,
 * and its `order` is "attack" or "retreat". The checks keep the rounds, and drop letters with a false sender.
 *
 * - `relay` is line 4, for one report that has arrived. Return the letters that you send, each as `{ to, report }`, or
 *   an empty list. It is not called for a missing report, since silence counts as "retreat" for the others, too.
 * - `decide` is lines 3 and 5 to 7. `heard` lists only the reports that have arrived, in any order, at most one per
 *   path. Return your decision. Any rule for ties will do, if all lieutenants use the same one.
 *
 * A traitor may tell each general something different, or nothing. If there are more than 3m generals and at most m
 * traitors, all loyal lieutenants must make the same decision; and if the commander is loyal, they must obey his order.
 *
 * Try it: `npx distlab check 16-byzantine-generals/oral-messages`, or the Check button on the page.
 */
import type { Hearsay, Lieutenant, Order } from "distlab";

export function relay(lieutenant: Lieutenant, report: Hearsay): { to: string; report: Hearsay }[] {
  void [lieutenant, report]; // { self, generals, traitorsTolerated } and { path, order }
  throw new Error("not written yet"); // Your answer goes here, instead of these lines.
}

export function decide(lieutenant: Lieutenant, heard: Hearsay[]): Order {
  void [lieutenant, heard];
  throw new Error("not written yet"); // And here.
}
