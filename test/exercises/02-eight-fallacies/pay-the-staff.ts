/**
 * Repair: pay the staff.
 *
 * Every Friday, `payWages` reads the timesheets of up to 30 employees, and sends the bank a list of transfers. It works
 * on Bob's desk, and believes all eight fallacies. Each check tries one of them. Repair it so that these rules hold:
 *
 * - Each employee is paid once, for this week's hours at the current contract's rate, and the function returns "paid".
 *   Only if the payment or the bank's reply is lost may it return "unknown", with the wages paid once or not at all.
 * - It takes at most two seconds, or five if a message is lost. At most one message is lost, a round trip takes up to
 *   150 ms, and the slowest link carries 125 kB per second.
 * - No message contains the secret.
 * - If the contract is the same as last week, the Friday's messages add up to at most 10 kB.
 *
 * The calls, none of which is retried unless your code does it:
 *
 * - `net.contract()` returns `{ version, eurosPerHour, text }`, which has 20 kB, and may change between two Fridays.
 *   `net.contractVersion()` returns only the current version.
 * - `net.sheet({ name, withScan })` returns `{ account, accountText, worked, unit, scan }`, read from JSON. The office
 *   chooses each sheet's `unit`, "hours" or "minutes". The scan has 20 kB, and comes unless `withScan` is false.
 * - `net.lookUp({ name: "bank" })` returns the bank's address, which may change between two Fridays.
 * - `net.pay(address, { transfers, password })` pays the list each time it arrives, and returns true. The bank also
 *   accepts `mac: sign(transfers)` instead of the password, and an account as a number or as a string.
 *
 * `retry(net, () => call)` and `net.within(ms, call)` work as in the chapter. There is no batch, but
 * `yield* net.all([call, call])` makes a list of calls at once and returns their replies, like `Promise.all`.
 *
 * Try it: `npx distlab check 02-eight-fallacies/pay-the-staff`, or the Check button on the page.
 */
import { hmacSha256, sequential } from "distlab";
import type { SequentialNode, Steps } from "distlab";

function* payWages(staff: string[], net: Network, memory: Memory): Steps<"paid" | "unknown"> {
  memory.contract = yield* net.contract();
  const rate = memory.contract.eurosPerHour;
  const sheets = [];
  for (const name of staff) sheets.push(yield* net.sheet({ name }));
  const transfers = sheets.map((sheet) => ({ to: sheet.account, euros: sheet.worked * rate }));
  const isPaid = yield* net.pay("bank-1", { transfers, password: secret });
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
