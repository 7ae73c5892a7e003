/**
 * Two orders, four on the screen.
 *
 * There are two orders in the log. The node `counter` reads both at once. For each of them it adds 1 to the count and
 * saves the count. Then it saves the new offset, and asks the log for more. So it saves three times: the first order is
 * counted, both are counted, the offset is 2.
 *
 * Write a schedule after which the counter is running and shows four orders; a counter that is down shows nothing. The
 * same moves must do no harm to a counter that saves the count and the offset together. There they end at the first
 * move that is impossible.
 *
 * A schedule is a list of moves, in the order in which they happen:
 * - `{ kind: "deliver", from: "counter", to: "log", nth: 1 }`: the first message from the counter to the log arrives;
 * - `{ kind: "deliver", from: "log", to: "counter", nth: 1, effectsKept: 1 }`: the same in the other direction, and the
 *   counter crashes while it handles the message. Of what it does, only the first thing takes place. Saving and sending
 *   a message each count as one thing;
 * - `{ kind: "restart", node: "counter" }`: the counter starts again with what it has saved, and asks for the records
 *   from its offset on.
 *
 * The last check allows at most 7 moves.
 *
 * Try it: `npx distlab check 22-logs-and-streams/count-twice`, or the Check button on the page.
 */
import type { Move } from "distlab";

export const schedule: Move[] = [];
