/** Detects an append that was applied more than once: a read contains the piece more often than clients appended it. */
import type { Operation } from "../../protocol";
import type { AnyModel } from "./model";
import type { Fields } from "./operations";
import { isRegister } from "./register";

/** An append that took effect several times. */
export interface Repeated {
  /** The append's index among the operations. */
  readonly append: number;
  readonly times: number;
}

/** Longer strings are not analysed. */
const lengthMax = 10_000;

/**
 * Undefined unless the read saw nothing but written pieces, and one of them too often.
 * @param operations all that concern the read's key
 */
export function appliedTwice(model: AnyModel, operations: readonly Operation[], read: Operation): Repeated | undefined {
  const seen = read.result;
  if (!isRegister(model) || typeof seen !== "string" || seen.length > lengthMax) return undefined;
  const written = operations.map(({ operation, invoked }) => {
    const { value } = operation as Fields;
    return invoked <= read.returned! && (typeof value === "string" || typeof value === "number") ? String(value) : "";
  });
  const pieces = [...written, typeof model.initial === "string" ? model.initial : ""].filter((piece) => piece !== "");
  for (const [append, piece] of written.entries()) {
    if (piece === "" || (operations[append]!.operation as Fields).kind !== "append") continue;
    const times = countIn(seen, piece);
    // Where another piece holds this one, it is not known which of them was repeated.
    if (times < 2 || pieces.filter((other) => other.includes(piece)).length > 1) continue;
    if (fewestUses(seen, pieces, piece) === times) return { append, times };
  }
  return undefined;
}

const countIn = (text: string, piece: string): number => text.split(piece).length - 1;

/** How often `piece` is needed at least to put `text` together from `pieces`; Infinity where that cannot be done. */
function fewestUses(text: string, pieces: readonly string[], piece: string): number {
  const uses = new Map([[0, 0]]);
  for (let at = 0; at < text.length; at++) {
    const before = uses.get(at);
    for (const next of before === undefined ? [] : pieces) {
      const [end, count] = [at + next.length, before! + Number(next === piece)];
      if (text.startsWith(next, at) && count < (uses.get(end) ?? Infinity)) uses.set(end, count);
    }
  }
  return uses.get(text.length) ?? Infinity;
}
