/**
 * The client of a challenge (a lab defined by its requests and replies). It asks one server, one request at a time, and
 * gives up on a request instead of repeating it.
 */
import type { AnyProtocol, Data, Millis, Protocol } from "../../../base/protocol";
import type { CallRequest } from "../../../base/sequential";
import type { ChallengeNodes, Challenge, ChallengeTrial, RequestContext } from "./challenge";

/** `asked` counts the requests sent, `open` is the pending one, and `notes` is the challenge's own client state. */
type ClientState = { asked: number; open: CallRequest | null; notes: RequestContext["notes"] };

const defaultPauseMs = [20, 95] as const;

/** How long a client waits for an answer. */
export const clientTimeoutMs = ({ answerWithinMs }: Challenge): Millis => 2 * answerWithinMs;

/**
 * Creates the client of the server at `serverIndex`. `challenge.next` chooses each request from a number that is
 * `unique` in the run, and from whether the request is part of the main workload (`isBusy`).
 * @param workloadIds the unique numbers of the workload's requests that remain after shrinking. Default: all.
 */
export function clientOf(
  challenge: Challenge,
  trial: ChallengeTrial,
  { servers }: ChallengeNodes,
  serverIndex: number,
  workloadIds?: ReadonlySet<number>,
): AnyProtocol {
  // The scenario's main workload has `requests` requests per client. In a burst, `pauseMs` applies only to these.
  const { pauseMs = defaultPauseMs, requests, isBurst = false } = trial;
  const timeoutMs = clientTimeoutMs(challenge);
  const client: Protocol<ClientState, Data, "next request"> = {
    name: "client",
    start(_self, _saved, out) {
      out.setTimer("next request", pauseMs);
      return { asked: 0, open: null, notes: {} };
    },
    onTimer(state, _timer, out) {
      const unique = state.asked * servers.length + serverIndex + 1;
      const request = challenge.next({
        unique,
        isBusy: workloadIds?.has(unique) ?? state.asked < requests,
        notes: state.notes,
        choose: (options) => out.choose(options),
      });
      state.asked += 1;
      state.open = request;
      out.invoke(request);
      out.send(servers[serverIndex]!, { ...request, id: state.asked });
      out.setTimer("next request", [timeoutMs, timeoutMs]);
    },
    onMessage(state, message, _from, out) {
      const { kind, id, result = null } = (message ?? {}) as Partial<CallRequest>;
      if (state.open === null || kind !== "ok" || id !== state.asked) return;
      challenge.note?.(state.notes, state.open, result);
      state.open = null;
      out.complete(result);
      out.setTimer("next request", isBurst && state.asked >= requests ? defaultPauseMs : pauseMs);
    },
    view: () => ({ role: "client" }),
  };
  return client as unknown as AnyProtocol;
}
