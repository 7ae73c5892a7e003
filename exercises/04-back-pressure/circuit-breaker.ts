/**
 * A circuit breaker.
 *
 * A circuit breaker stands in front of a service. `ask` returns a ticket if the service may be called, and null if
 * not. A ticket is any number that no other call has. `report` says later whether the call with that ticket worked,
 * at most once for each ticket. Calls may end in any order. Times are in milliseconds and never go back.
 *
 * - **Closed**: every call is allowed. After `failuresMax` failures in a row, without a success between them, the
 *   breaker opens.
 * - **Open**: no call is allowed until `restMs` after the last of these failures.
 * - **Half open**, from then on: the next call is allowed, as a trial, and no other. If the trial works, the breaker
 *   closes and counts failures from 0 again. If it fails, the breaker opens again for `restMs` from that failure. If
 *   the trial has no result `restMs` after it began, the next call becomes the new trial.
 *
 * Some results come late. The result of a call from *before* the breaker last opened, or of a trial that another trial
 * has replaced, must change nothing.
 *
 * Try it: `npx distlab check 04-back-pressure/circuit-breaker`, or the Check button on the page.
 */
import type { CircuitBreakerAnswer } from "distlab";

export const createBreaker: CircuitBreakerAnswer["createBreaker"] = ({ failuresMax, restMs }) => {
  void [failuresMax, restMs];
  return {
    ask(atMs) {
      void atMs; // Replace this line and the next with your code.
      return -1;
    },
    report(ticket, worked, atMs) {
      void [ticket, worked, atMs];
    },
  };
};
