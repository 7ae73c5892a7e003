/** A protocol's contract card with switches: what happens without an assumption, or without a rule? */
import { choice } from "../draw/control";
import { player } from "../draw/player";
import { show } from "../draw/show";
import { table } from "../draw/table";
import type { ContractOptions, Exploration, ExploreOptions } from "../verify/explore";
import { readContract, without } from "../verify/explore/contract";
import { howFar } from "../verify/explore/exploration";

/** How to check the card, as for `checkContract`. Default of `limits`: 50,000 states. */
export type ContractCardOptions = Omit<ContractOptions, "switchOff">;

/**
 * A low limit, because the reader waits after every switch. Most violations are found long before it, and the table
 * says how far the search got. There is no time limit: a card must show the same on every machine.
 */
const defaultLimits = { states: 50_000 };

/**
 * Checks a protocol's contract card, and shows what becomes of each property. In the course's page, the reader can
 * switch off an assumption, a rule of the protocol, or one of each, and sees the shortest run that then goes wrong.
 * The rules are the protocol's guards; `save` stands for everything that it saves.
 * @throws RangeError where the protocol has no contract card
 */
export function contractCard(protocol: ExploreOptions["protocol"], options: ContractCardOptions = {}): void {
  const { assumed, run } = readContract(protocol, { limits: defaultLimits, ...options });
  const own = run();
  const off = chosen(
    "What else may happen",
    "nothing",
    assumed.map((assumption) => without[assumption].replace(/^if /, "")),
  );
  const rules = own.guards.map((guard) => (guard === "save" ? "saves its state" : guard));
  const rule = chosen("Rule switched off", "none", rules);
  const isAsItIs = off === undefined && rule === undefined;
  const found = isAsItIs ? own : run(assumed[off ?? -1], rule === undefined ? [] : [own.guards[rule]!]);
  show(verdictsOf(found));
  if (found.counterexample) show(player(found.counterexample));
}

/** Lets the reader choose one of the options, or none. Returns the option's index. */
function chosen(label: string, nothing: string, options: readonly string[]): number | undefined {
  if (options.length === 0) return undefined;
  const place = options.indexOf(choice(nothing, [nothing, ...options], { label }));
  return place < 0 ? undefined : place;
}

function verdictsOf(found: Exploration): ReturnType<typeof table> {
  const { verdicts, counterexample, failure, subject, stoppedBy } = found;
  // The search ends where something goes wrong: what it had not decided by then is of no interest.
  const decided = counterexample ? verdicts.filter(({ outcome }) => outcome !== "unknown") : verdicts;
  const isCutShort = stoppedBy !== undefined && !counterexample && !failure;
  // Report the extent of an incomplete search once, in the caption, not for every property.
  const result = (text: string): string => (isCutShort ? text.replace(/: checked .*/, "") : text);
  const rows = decided.map(({ property, text }) => ({ property, result: result(text) }));
  const failed = failure ? [{ property: "no handler fails", result: failure.error.message }] : [];
  return table([...failed, ...rows], { caption: isCutShort ? `${subject}; ${howFar(found)}` : subject });
}
