/**
 * Checks that pure functions do not mutate their arguments. An answer gets only copies, so a mutating `merge` would
 * otherwise pass here and break real callers.
 */
import type { Data } from "../../model/data";
import type { Answer, Argument } from "../realm/answer";
import { AnswerError, code, isCode } from "../realm/answer";
import { argumentPlace, codeText, numberedSteps } from "../feedback/call-text";
import { Wrong } from "../exercise";

/**
 * The message for a function that changed one of its arguments.
 * @param index from 0
 * @param isHandler whether it changes a state and returns nothing
 */
export function changedText(name: string, index: number, isHandler = false): string {
  return `${name} changed ${argumentPlace(index)}; it should leave it as it is${isHandler ? "" : " and return something new"}`;
}

/** Sent to the answer's realm as source text, so it must be self-contained. */
function deeplyFrozen(given: Data): Data {
  const open: unknown[] = [given];
  for (const value of open) {
    if (typeof value === "object" && value !== null) open.push(...Object.values(Object.freeze(value)));
  }
  return given;
}

/**
 * Calls a function with frozen arguments. Unlike `callPure`, this also finds a change that is undone again.
 * @throws Wrong that shows the call, and names the argument that the function tries to change
 */
export function callFrozen(answer: Answer, name: string, ...args: readonly Argument[]): Data {
  const tried = (frozen: readonly number[]): Data | AnswerError => {
    const given = args.map((one, at) => (frozen.includes(at) && !isCode(one) ? code(deeplyFrozen, one as Data) : one));
    try {
      return answer.call(name, ...given);
    } catch (error) {
      if (error instanceof AnswerError && error.fault === "threw") return error;
      throw error;
    }
  };
  const result = tried([...args.keys()]);
  if (!(result instanceof AnswerError)) return result;
  const texts = args.map((one) => (isCode(one) ? "…" : codeText(one as Data)));
  const changed = tried([]) instanceof AnswerError ? -1 : args.findIndex((_, at) => tried([at]) instanceof AnswerError);
  const call = `${name}(${texts.join(", ")})   ✗ `;
  if (changed < 0) throw new Wrong({ message: result.message, calls: numberedSteps([`${call}fails`]) });
  throw new Wrong({
    message: `${name} tries to change ${argumentPlace(changed)}, ${texts[changed]}`,
    note: `That argument is frozen here, so ${result.message}`,
    calls: numberedSteps([`${call}writes into ${argumentPlace(changed)}`]),
  });
}

/** The callbacks of `watched`. */
export interface Watch {
  /** Called whenever one of the answer's functions is used. */
  readonly onCall: () => void;
  /** Called when a pure function mutates an argument. */
  readonly onFault: () => void;
}

/** Wraps an answer so that every call of the functions named in `pure` is checked for mutated arguments. */
export function watched(answer: Answer, pure: readonly string[], { onCall, onFault }: Watch): Answer {
  const used = (): Answer => {
    onCall();
    return answer;
  };
  return {
    exports: answer.exports,
    value: (name) => answer.value(name),
    create: (name, ...args) => used().create(name, ...args),
    handler: (name) => used().handler(name),
    callPure: (name, ...args) => used().callPure(name, ...args),
    ...(answer.inOneCheck === undefined ? {} : { inOneCheck: answer.inOneCheck }),
    ...(answer.askNodes === undefined ? {} : { askNodes: answer.askNodes }),
    call(name, ...args) {
      if (!pure.includes(name)) return used().call(name, ...args);
      try {
        return used().callPure(name, ...args);
      } catch (error) {
        if (error instanceof AnswerError && error.fault === "changed an argument") onFault();
        throw error;
      }
    },
  };
}
