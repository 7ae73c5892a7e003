/**
 * A token bucket.
 *
 * A bucket holds at most `capacity` tokens, and is full at time 0. `capacity` is a whole number, 1 or higher. New
 * tokens arrive at a steady rate of `perSecond`, until the bucket is full. They arrive smoothly: after half the time
 * that a token takes, there is half a token, and fractions add up.
 *
 * `take(atMs)` asks for one whole token. If there is one, it is taken: return `{ taken: true, retryAfterMs: 0 }`. If
 * not, nothing is taken: return `{ taken: false, retryAfterMs }`, with the time until there will be a whole token if
 * no other request comes. Do not round it.
 *
 * Times are in milliseconds, may be fractions, and never go back. Several buckets may be in use at the same time.
 *
 * Try it: `npx distlab check 04-back-pressure/token-bucket`, or the Check button on the page.
 */
import type { TokenBucketAnswer } from "distlab";

export const createBucket: TokenBucketAnswer["createBucket"] = ({ capacity, perSecond }) => {
  void [capacity, perSecond];
  return {
    take(atMs) {
      void atMs; // Replace this line and the next with your code.
      return { taken: false, retryAfterMs: -1 };
    },
  };
};
