/** `service`: a server that carries out each request in one atomic step, and keeps its state on its disk. */
import { frozenCopy, sameData, thawedCopy } from "../model/data";
import { checkBoolean, OptionError, optionNames, refuseUnknown } from "../options/errors";
import type { Data, NodeId, Out, Protocol } from "../protocol";
import { admit, handlerFor, noteResult, replyTo, withKind } from "./messages";
import type { Answered, CallRequest } from "./messages";
import type { StateFields } from "./steps";
import { callsTo } from "./typed-calls";
import type { Callable, TypedCall } from "./typed-calls";

/** What a service's handler returns, having changed nothing, to hold a request until a later one has changed the state. */
export const notYet: unique symbol = Symbol("not yet");

/** What a service does. */
export interface ServiceDefinition<State, Requests> {
  /** Default `service`. */
  readonly name?: string;
  /** Its state at the first boot. */
  readonly state: State;
  /** A handler for each kind of request. What it returns is the result of the call. */
  readonly requests: Requests & { readonly [kind: string]: (state: State, request: never, from: NodeId) => unknown };
  /** Whether a repeated request gets the earlier reply, and does not take effect again. Default false. */
  readonly once?: boolean;
  /** Whether each change is saved before the reply is sent, which takes time in a large state. Default true. */
  readonly durable?: boolean;
}

type ServiceCalls<Requests> = {
  readonly [Kind in keyof Requests]: Requests[Kind] extends (
    state: never,
    request: infer Fields,
    from: never,
  ) => infer Result
    ? TypedCall<unknown extends Fields ? {} : Fields, Exclude<Result, typeof notYet>>
    : never;
};

type Held = { readonly from: NodeId; readonly request: CallRequest };
type Serving = { held: Held[]; answered: Answered | null };

/** A protocol whose state has the service's own fields, and in `serving` what it remembers of requests. */
export type Service<State extends StateFields, Calls> = Protocol<State & { serving: Serving }, Data, never, Data> &
  Callable<Calls> & { readonly isService: true };

export const isService = (protocol: object): boolean => "isService" in protocol;

const known = optionNames<ServiceDefinition<{}, {}>>({
  name: true,
  state: true,
  requests: true,
  once: true,
  durable: true,
});

/**
 * Makes a protocol of a state and a handler for each kind of request.
 * @throws OptionError where an option is not allowed
 * @example
 * const account = service({
 *   state: { balance: 100 },
 *   requests: { withdraw: (state, { amount }: { amount: number }) => (state.balance -= amount) },
 * });
 * const ann = sequential(() => account.at("bank").withdraw({ amount: 30 }));
 * simulate({ protocol: { ann, bank: account } }).states.bank?.balance; // → 70
 */
export function service<State extends StateFields, Requests>(
  options: ServiceDefinition<State, Requests>,
): Service<State, ServiceCalls<Requests>> {
  const { name = "service", requests, once = false, durable = true } = checked(options);
  const first = frozenCopy(options.state, "state");
  type Whole = State & { serving: Serving };
  const onDisk = (state: Whole): Data => ({ ...state, serving: { ...state.serving, held: [] } });

  /** @returns whether it was carried out */
  function serve(state: Whole, { from, request }: Held, out: Out<Data, never, Data>): boolean {
    const before = durable ? frozenCopy(onDisk(state), "state") : null;
    const returned = handlerFor(requests, request.kind)(state, thawedCopy(request) as never, from);
    if (returned === notYet) return false;
    const { id } = request;
    const result = frozenCopy((returned ?? null) as Data, `the result of ${request.kind}`);
    if (id !== undefined && state.serving.answered) noteResult(state.serving.answered, from, id, result);
    if (durable && !sameData(before, onDisk(state))) out.save(onDisk(state));
    if (id !== undefined) out.send(from, replyTo(id, result));
    return true;
  }

  return {
    name,
    isService: true,
    start: (_self, saved) =>
      thawedCopy(saved ?? { ...first, serving: { held: [], answered: once ? {} : null } }) as Whole,
    onMessage(state, message, from, out) {
      const { serving } = state;
      const arrived = { from, request: withKind(message) };
      const { id } = arrived.request;
      if (serving.held.some((held) => sameData(held, arrived))) return;
      const verdict = id !== undefined && serving.answered ? admit(serving.answered, from, id) : "new";
      if (verdict !== "new") return verdict === "ignored" ? undefined : out.send(from, verdict);
      if (!serve(state, arrived, out)) return void serving.held.push(arrived);
      // Each request that is carried out may let another one through.
      const next = (): number => serving.held.findIndex((held) => serve(state, held, out));
      for (let place = next(); place >= 0; place = next()) serving.held.splice(place, 1);
    },
    view: ({ serving: _serving, ...fields }) => ({ fields: fields as StateFields }),
    at: (node) => callsTo(node, requests),
  };
}

function checked<Options extends object>(options: Options): Options {
  refuseUnknown("", options, known);
  const { state, requests, once = false, durable = true } = options as ServiceDefinition<unknown, {}>;
  if (typeof state !== "object" || state === null || Array.isArray(state) || "serving" in state)
    throw new OptionError("state", state, "an object with the service's fields, none of them called serving");
  if (typeof requests !== "object" || requests === null)
    throw new OptionError("requests", requests, "an object with a function for each kind of request");
  for (const [kind, handler] of Object.entries(requests))
    if (typeof handler !== "function") throw new OptionError(`requests.${kind}`, handler, "a function");
  checkBoolean("once", once);
  checkBoolean("durable", durable);
  return options;
}
