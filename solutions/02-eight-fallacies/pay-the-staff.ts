/** Pay the staff: a solution. The numbers in the comments are those of the fallacies. */
import { hmacSha256, sequential } from "distlab";
import type { SequentialNode, Steps } from "distlab";

function* payWages(staff: string[], net: Network, memory: Memory): Steps<"paid" | "unknown"> {
  // 7: the contract can change, so a small question checks the cached copy. 1: a read is harmless to repeat.
  const version = yield* retry(net, () => net.contractVersion());
  if (memory.contract?.version !== version) memory.contract = yield* retry(net, () => net.contract());
  const rate = memory.contract.eurosPerHour;
  // 2 and 3: the round trips overlap, and the replies are small.
  const readSheet = (name: string) => retry(net, () => net.sheet({ name, withScan: false }));
  const sheets = yield* net.all(staff.map(readSheet));
  // 6: the office chooses the unit. 8: JSON.parse may have rounded the account's number, but not its text.
  const hoursOf = (sheet: Sheet) => (sheet.unit === "minutes" ? sheet.worked / 60 : sheet.worked);
  const transfers = sheets.map((sheet) => ({ to: sheet.accountText, euros: hoursOf(sheet) * rate }));
  // 5: last week's address may be dead.
  const address = yield* retry(net, () => net.lookUp({ name: "bank" }));
  // 1: a repeated payment would be paid again. 4: the MAC proves that we know the secret, without showing it.
  const isPaid = yield* net.within(1000, net.pay(address, { transfers, mac: sign(transfers) }));
  return isPaid ? "paid" : "unknown";
}

/** What the program remembers from one Friday to the next. */
type Memory = { contract?: Contract };

// You need not change anything below this line.

type Contract = { version: number; eurosPerHour: number; text: string };
type Sheet = { account: number; accountText: string; worked: number; unit: "hours" | "minutes"; scan?: string };
type Transfer = { to: number | string; euros: number };

const secret = "Bob's secret";
export const sign = (transfers: Transfer[]): string => hmacSha256(secret, JSON.stringify(transfers));

class NoAnswer extends Error {}

export function* retry<Reply>(net: Network, call: () => Steps<Reply>): Steps<Reply> {
  for (let attempt = 1; attempt <= 3; attempt += 1) {
    const reply = yield* net.within(1000, call()); // undefined after 1,000 ms
    if (reply !== undefined) return reply;
  }
  throw new NoAnswer();
}

type Network = ReturnType<typeof networkOf>;
const networkOf = (node: SequentialNode) => ({
  within: node.within.bind(node),
  all: node.all.bind(node),
  lookUp: (request: { name: "bank" }) => node.call<string>("dns", { kind: "lookUp", ...request }),
  contract: () => node.call<Contract>("office", { kind: "contract" }),
  contractVersion: () => node.call<number>("office", { kind: "contractVersion" }),
  *sheet(request: { name: string; withScan?: boolean }): Steps<Sheet> {
    return JSON.parse(yield* node.call<string>("office", { kind: "sheet", ...request }));
  },
  pay: (address: string, request: { transfers: Transfer[]; password?: string; mac?: string }) =>
    node.call<boolean>(address, { kind: "pay", ...request }),
});

export const payroll = (staff: string[], fridays: number, weekMs: number) =>
  sequential({
    retryMs: Infinity,
    *main(node) {
      const memory: Memory = {};
      for (let friday = 1; friday <= fridays; friday += 1) {
        let result = "no answer";
        try {
          result = yield* payWages([...staff], networkOf(node), memory);
        } catch (error) {
          if (!(error instanceof NoAnswer)) throw error;
        }
        yield* node.send("bob", { kind: "report", result: String(result) });
        yield* node.sleep(weekMs);
      }
    },
  });
