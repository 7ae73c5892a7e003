/**
 * The better of two choices.
 *
 * Write a load balancer that draws two *different* servers at random, asks both for their load, and picks the less
 * loaded one. All pairs of servers must be equally likely. If both have the same load, it may pick either, but equally
 * loaded servers must get equal shares of the requests. A single server gets every request.
 *
 * `servers` is the number of servers, and `pick(servers, loadOf)` returns the index of one of them, counted from 0.
 * Each call of `loadOf(server)` costs a message: call it at most twice for each request. The number of servers may
 * change between requests. `random()` returns a number from 0 up to, but not including, 1; call it as often as you
 * like.
 *
 * Try it: `npx distlab check 03-building-blocks/two-choices`, or the Check button on the page.
 */
import type { TwoChoicesAnswer } from "distlab";

export const createBalancer: TwoChoicesAnswer["createBalancer"] = (random) => {
  void random;
  return {
    pick(servers, loadOf) {
      void [servers, loadOf]; // Replace this line and the next with your code.
      return -1;
    },
  };
};
