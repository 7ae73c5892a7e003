/**
 * How long to wait before a retry.
 *
 * A call has failed `failures` times, counting the failure that has just happened. Return how many milliseconds to wait
 * before the next attempt, or null to give up:
 *
 * - The wait is drawn at random: all times from 0 up to a limit are equally likely ("full jitter"). The limit is
 *   `baseMs` after the first failure, and doubles with each further one, but it never exceeds `capMs`. There may have
 *   been thousands of failures. You may round the wait to whole milliseconds.
 * - If the server has asked all clients to wait `retryAfterMs` (0 if it has not), wait that long first, and then the
 *   random time as well.
 * - After `attemptsMax` failures, give up.
 *
 * `random()` returns a number from 0 up to, but not including, 1. Whether 0 means the shortest or the longest wait is
 * up to you.
 *
 * Try it: `npx distlab check 04-back-pressure/backoff-with-jitter`, or the Check button on the page.
 */
import type { BackoffWithJitter } from "distlab";

export const nextWait: BackoffWithJitter["nextWait"] = (failures, options, retryAfterMs, random) => {
  void [failures, options, retryAfterMs, random]; // Replace this line and the next with your code.
  return -1;
};
