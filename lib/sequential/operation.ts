/**
 * An operation is what a call or a method of `node` returns: a generator that knows whether it was started, so that a
 * forgotten or repeated `yield*` is noticed.
 */
import type { Data, Millis, NodeId, Out } from "../protocol";
import type { Diagnostics } from "../step/types";
import type { CallRequest } from "./messages";

/** The `out` of `node.local`: a handler's `out` without timers. */
export type LocalOut = Omit<Out<Data, string, Data>, "setTimer" | "cancelTimer">;

/**
 * A command to the node that runs the code. A `call` or a `sleep` is given a ticket at once. A `wait` ends with the
 * ticket that is done first, and its result. A `refuse` fails the step from outside the code, where no `catch` can hide
 * it.
 */
export type StepWish =
  | { readonly kind: "call"; readonly to: NodeId; readonly request: CallRequest }
  | { readonly kind: "sleep"; readonly ms: Millis; readonly maxMs?: Millis }
  | { readonly kind: "wait" | "cancel"; readonly tickets: readonly number[] }
  | { readonly kind: "local"; readonly run: (state: never, out: LocalOut) => unknown }
  | { readonly kind: "refuse"; readonly error: unknown };

/** Sequential code that ends with a result. Run it with `yield*`, which reads like `await`. */
export type Steps<Result = void> = Generator<StepWish, Result, unknown>;

export const isSteps = (value: unknown): value is Steps<unknown> =>
  typeof (value as Partial<Steps> | null | undefined)?.next === "function";

/** The host of the user's code that is running now, and the operations which that code has created. */
let current: { readonly host: Diagnostics; readonly created: Operation[] } | undefined;

/** The call stack that `stackOf` is collecting. */
let frames: Steps<unknown>[] | undefined;

class Operation {
  status: "new" | "reported" | "started" = "new";

  constructor(
    private readonly name: string,
    private readonly body: Steps<unknown>,
  ) {}

  get neverRun(): string {
    return `${this.name}(…) was created but not run. In sequential code, write yield* before it.`;
  }

  [Symbol.iterator](): unknown {
    if (this.status !== "started") return this;
    return refusal(new TypeError(`the same ${this.name}(…) is run a second time; create a new one for each yield*`));
  }

  next(answer: unknown): unknown {
    if (this.status === "reported") current?.host.withdrawRemark?.(this.neverRun);
    this.status = "started";
    return this.body.next(answer);
  }

  throw(error: unknown): unknown {
    return this.body.throw(error);
  }

  return(value: unknown): unknown {
    if (!frames) return this.body.return(value);
    frames.push(this.body);
    return { done: false };
  }
}

function* refusal(error: unknown): Steps {
  yield { kind: "refuse", error };
}

/** @param create checks the arguments. What it throws within a step fails that step, even inside a `try`. */
export function refusing<Result>(create: () => Steps<Result>): Steps<Result> {
  try {
    return create();
  } catch (error) {
    if (!current) throw error;
    return operation("a call with wrong arguments", refusal(error) as Steps<Result>);
  }
}

export function operation<Result>(name: string, body: Steps<Result>): Steps<Result> {
  const created = new Operation(name, body);
  current?.created.push(created);
  return created as unknown as Steps<Result>;
}

/**
 * Runs the user's code, and warns about each operation that it creates and does not start. A later start withdraws the
 * warning.
 */
export function watchingOperations<Result>(host: Diagnostics, run: () => Result): Result {
  const outer = current;
  const { created } = (current = { host, created: [] as Operation[] });
  try {
    const result = run();
    for (const each of created) {
      if (each.status !== "new") continue;
      each.status = "reported";
      host.remark?.(each.neverRun);
    }
    return result;
  } finally {
    current = outer;
  }
}

export function remark(text: string): void {
  current?.host.remark?.(text);
}

/**
 * The prototype that all generators of one realm inherit from. A notebook's cells and the library are in different
 * realms.
 */
const generatorPrototype = (steps: object): Steps<unknown> => Object.getPrototypeOf(Object.getPrototypeOf(steps));
const ownPrototype = generatorPrototype(refusal(null));

/**
 * The call stack of waiting code, innermost first: the operation's body, then each generator that is in a `yield*`.
 * JavaScript reveals it only by passing `return` down, so `return` is intercepted for that moment. The operation at the
 * bottom declines to end, and none of the user's code runs. See docs/decisions/sequential-code.md.
 */
export function stackOf(steps: Steps<unknown>): readonly Steps<unknown>[] {
  const found: Steps<unknown>[] = (frames = []);
  const prototypes = steps instanceof Operation ? [] : new Set([generatorPrototype(steps), ownPrototype]);
  const originals = [...prototypes].map((prototype) => [prototype, prototype.return] as const);
  try {
    for (const [prototype, original] of originals) {
      Reflect.set(prototype, "return", function (this: Steps<unknown>) {
        found.push(this);
        return original.call(this, undefined);
      });
    }
    steps.return(undefined);
  } finally {
    frames = undefined;
    for (const [prototype, original] of originals) Reflect.set(prototype, "return", original);
  }
  // Where the built-ins are frozen, only the outermost generator is known.
  return (found[0] === steps ? found : [steps, ...found]).toReversed();
}
