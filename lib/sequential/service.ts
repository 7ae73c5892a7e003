/** `service`: a server that handles each request in one atomic step, and saves its state to disk. */
import { canonical, frozenCopy, sameData, thawedCopy } from "../model/data";
import { checkBoolean, OptionError } from "../options/errors";
import { option, readOptions, unchecked } from "../options/table";
import type { TableFor } from "../options/table";
import { withUserCode } from "../options/user-code";
import type { Data, NodeId, Out, Protocol } from "../protocol";
import type { Diagnostics } from "../step/types";
import { admit, handlerFor, isRenewal, isRepeat, noteResult, remarkOnReusedId, replyTo, withKind } from "./messages";
import type { Answered, CallRequest } from "./messages";
import { isSteps, watchingOperations } from "./operation";
import { ownFields } from "../model/own-fields";
import type { InferredFields, StateFields } from "./steps";
import { callsTo } from "./typed-calls";
import type { Callable, TypedCall } from "./typed-calls";

/**
 * What a service's handler returns, having changed nothing, to hold a request until a later one has changed the state.
 */
export const notYet: unique symbol = Symbol("not yet");

/** Options of `service`. */
export interface ServiceDefinition<State, Requests> {
  /** Default `service`. */
  readonly name?: string;
  /** The service's state at the first boot. */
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

/** A protocol whose state has the service's own fields, and its request bookkeeping in `serving`. */
export type Service<State extends InferredFields, Calls> = Protocol<
  Extract<State, StateFields> & { serving: Serving },
  Data,
  never,
  Data
> &
  Callable<Calls> & { readonly isService: true };

export const isService = (protocol: object): boolean => "isService" in protocol;

const serviceOptions = {
  name: unchecked,
  state: option.that(
    (state) => typeof state === "object" && state !== null && !Array.isArray(state) && !("serving" in state),
    "an object with the service's fields, none of them called serving",
  ),
  requests: option.that<object>(
    (requests) => typeof requests === "object" && requests !== null,
    "an object with a function for each kind of request",
  ),
  once: unchecked.by(checkBoolean).optional(),
  durable: unchecked.by(checkBoolean).optional(),
} satisfies TableFor<ServiceDefinition<{}, {}>>;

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
export function service<State extends InferredFields, Requests>(
  options: ServiceDefinition<State, Requests>,
): Service<State, ServiceCalls<Requests>> {
  const { name = "service", requests, once = false, durable = true } = checked(options);
  const first = frozenCopy(options.state, "state");
  const server = new Server(requests as Handlers, durable);
  const protocol: Service<StateFields, ServiceCalls<Requests>> = {
    name,
    isService: true,
    start: (_self, saved) =>
      thawedCopy(saved ?? { ...first, serving: { held: [], answered: once ? {} : null } }) as Whole,
    onMessage: (state, message, from, out) => server.receive(state, { from, request: withKind(message) }, out),
    view: ({ serving: _serving, ...fields }) => ({ fields }),
    at: (node) => callsTo(node, requests),
  };
  return withUserCode(protocol, requests) as unknown as Service<State, ServiceCalls<Requests>>;
}

type Whole = StateFields & { serving: Serving };
type Handlers = { readonly [kind: string]: (state: never, request: never, from: NodeId) => unknown };
type ServiceOut = Out<Data, never, Data> & Diagnostics;

const cannotWait = "a plain function, since a service answers in one step; to wait, use sequential({ requests })";

/** A service that is not durable may have a large state, so only this many retries of held requests are compared. */
const comparedMax = 32;

/** Executes, holds and deduplicates the requests of a service. */
class Server {
  private readonly retries = new WeakMap<Whole, number>();

  constructor(
    private readonly requests: Handlers,
    private readonly durable: boolean,
  ) {}

  receive(state: Whole, arrived: Held, out: ServiceOut): void {
    const { serving } = state;
    const { from, request } = arrived;
    const { id } = request;
    const copies = serving.held.filter((held) => held.from === from && isRepeat(held.request, request));
    const original = copies.find((held) => serving.answered || sameData(held.request, request));
    if (original) return remarkOnReusedId(out, original.request, request);
    const verdict = id !== undefined && serving.answered ? admit(serving.answered, from, id, request, out) : "new";
    if (verdict !== "new") return verdict === "ignored" ? undefined : out.send(from, verdict);
    if (!this.serve(state, arrived, out, this.durable)) {
      serving.held = [
        ...serving.held.filter((held) => held.from !== from || !isRenewal(held.request, request)),
        arrived,
      ];
      return;
    }
    // Each executed request may unblock a held one.
    const next = (): number => serving.held.findIndex((held) => this.retry(state, held, out));
    for (let place = next(); place >= 0; place = next()) serving.held.splice(place, 1);
  }

  private retry(state: Whole, held: Held, out: ServiceOut): boolean {
    const retries = this.retries.get(state) ?? 0;
    this.retries.set(state, retries + 1);
    return this.serve(state, held, out, this.durable || retries < comparedMax);
  }

  /** @returns whether the request was executed, and not held */
  private serve(state: Whole, { from, request }: Held, out: ServiceOut, isCompared: boolean): boolean {
    const { id, kind } = request;
    const { serving } = state;
    const before = isCompared ? canonical(ownFields(state), "state") : undefined;
    const hasChanged = (): boolean => isCompared && before !== canonical(ownFields(state), "state");
    const handler = handlerFor(this.requests, kind);
    const returned = watchingOperations(out, () => handler(state as never, thawedCopy(request) as never, from));
    if (state.serving !== serving) throw new RangeError(`${kind} set state.serving, which service adds; rename yours`);
    if (returned === notYet) {
      if (hasChanged())
        out.remark?.(
          `${kind} changed the state and returned notYet, so it runs again after each later request. ` +
            "Make the change in one request, and wait in another.",
        );
      return false;
    }
    const result = resultOf(kind, returned, state, out);
    const isRecorded = id !== undefined && serving.answered !== null;
    if (isRecorded) noteResult(serving.answered!, from, id, result, kind);
    if (this.durable && (isRecorded || hasChanged())) out.save({ ...state, serving: { ...serving, held: [] } });
    if (id !== undefined) out.send(from, replyTo(id, result));
    return true;
  }
}

function resultOf(kind: string, returned: unknown, state: Whole, host: Diagnostics): Data {
  if (isSteps(returned)) throw new TypeError(`${kind} returned a call or a generator; it must be ${cannotWait}`);
  const result = frozenCopy(ownFields((returned ?? null) as Data), `the result of ${kind}`);
  const copy = returned as Whole | undefined;
  if (copy?.serving !== state.serving) return result;
  const changed = Object.keys(state)
    .toSorted()
    .find((field) => field in copy && !sameData(copy[field], state[field]));
  if (changed !== undefined)
    host.remark?.(
      `${kind} returns a changed copy of the state, which is only a reply. To change the state, write state.${changed} = ….`,
    );
  return result;
}

function checked<Options extends object>(options: Options): Options {
  const { requests } = readOptions(serviceOptions, options);
  for (const [kind, handler] of Object.entries(requests)) {
    if (typeof handler !== "function") throw new OptionError(`requests.${kind}`, handler, "a function");
    if (/Async|Generator/.test(handler.constructor.name))
      throw new OptionError(`requests.${kind}`, handler, cannotWait);
  }
  return options;
}
