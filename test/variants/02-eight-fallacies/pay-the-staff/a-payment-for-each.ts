/** Pays each employee with a list of one transfer, as soon as that sheet has arrived. */
import { hmacSha256, sequential } from "distlab";
import type { SequentialNode, Steps } from "distlab";

function* payWages(staff: string[], net: Network, memory: Memory): Steps<"paid" | "unknown"> {
  const version = yield* retry(net, () => net.contractVersion());
  if (memory.contract?.version !== version) memory.contract = yield* retry(net, () => net.contract());
  const rate = memory.contract.eurosPerHour;
  const address = yield* retry(net, () => net.lookUp({ name: "bank" }));
  function* payOne(name: string): Steps<boolean | undefined> {
    const { accountText, worked, unit } = yield* retry(net, () => net.sheet({ name, withScan: false }));
    const transfers = [{ to: accountText, euros: worked * (unit === "hours" ? rate : rate / 60) }];
    return yield* net.within(500, net.pay(address, { transfers, mac: sign(transfers) }));
  }
  return (yield* net.all(staff.map(payOne))).every(Boolean) ? "paid" : "unknown";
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
