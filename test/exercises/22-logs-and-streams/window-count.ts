/**
 * Counting late orders.
 *
 * Orders arrive one by one, and some arrive late. Count how many happened in each window of `length` seconds. The first
 * window begins at 0 and includes 0, but not `length`; the next one begins at `length`, and so on.
 *
 * `createCounter(length, delay)` returns a counter. Its method `receive(happened)` is called once for each order, with
 * the time at which the order happened. It returns the results that can be published now, as a list of
 * `{ from, count }`: where a window begins, and how many of its orders have arrived.
 *
 * - The watermark is the latest time at which any order so far happened, minus `delay`. It never moves back.
 * - When the watermark reaches the end of a window or passes it, publish this window once. If several windows are due
 *   at the same time, publish the earliest first. Windows without orders are not published.
 * - If the watermark has already reached the end of a window when one of its orders arrives, the order is late. Publish
 *   the window at once, with its new count.
 *
 * All times are whole seconds, 0 or more. `length` is 1 or more, `delay` is 0 or more. Several counters may be in use
 * at the same time.
 *
 * Try it: `npx distlab check 22-logs-and-streams/window-count`, or the Check button on the page.
 */
export type WindowResult = { from: number; count: number };
export type WindowCounter = { receive(happened: number): WindowResult[] };

export function createCounter(length: number, delay: number): WindowCounter {
  void [length, delay];
  return {
    receive(happened) {
      void happened; // Replace this line and the next with your code.
      return [{ from: -1, count: 0 }];
    },
  };
}
