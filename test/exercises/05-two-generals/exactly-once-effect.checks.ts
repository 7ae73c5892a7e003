/** Judges `05-two-generals/exactly-once-effect`: amounts are powers of ten, so that the balance shows what was taken. */
import { always, crash, cutLinks, delay, grading, sometimes } from "distlab";
import type { AnyProtocol, BankState, Data, PayerState, Property, SimulateOptions, World } from "distlab";

type Accounts = { readonly [payer: string]: readonly number[] };

const one: Accounts = { ann: [1, 10] };
const two: Accounts = { ...one, bob: [100, 1000] };
/** The plainest first, each with what is special about it. */
const cases: readonly (readonly [Accounts, string])[] = [
  [one, ""],
  [two, ""],
  [{ ann: [10, 10] }, ", who pays the same amount twice"],
  [{ constructor: [1, 10] }, ", a payer with the name of something that every JavaScript object inherits"],
  [
    { ann: Array.from({ length: 12 }, (_, index) => Number(`1e${index}`)), ann1: [1e12, 1e13] },
    ", where ann pays 12 times and ann1, whose name begins like hers, pays twice",
  ],
];

function system(answer: grading.Answer, accounts: Accounts): { readonly [node: string]: AnyProtocol } {
  const timeoutMs = 100;
  const view = (state: unknown) => {
    const { balance, paid } = state as Partial<BankState & PayerState>;
    return { fields: balance === undefined ? { paid: paid ?? 0 } : { balance } };
  };
  const protocols = Object.entries(accounts).map(([name, amounts]) => {
    const options = { bank: "bank", amounts: [...amounts], timeoutMs };
    return [name, grading.protocolFrom(answer, "payer", [options], { name: "payer", view })] as const;
  });
  return { ...Object.fromEntries(protocols), bank: grading.protocolFrom(answer, "bank", [], { name: "bank", view }) };
}

type Seen = Pick<World, "state" | "saved">;

/** In memory, or on the disk while it is down. */
function balanceOf(world: Seen): number {
  return ((world.state("bank") ?? world.saved("bank")) as BankState | null)?.balance ?? 0;
}

/** How often the amount is in the balance. */
const times = (balance: number, amount: number): number => Math.floor(balance / amount) % 10;

const takenOnce = (accounts: Accounts): Property =>
  always("no amount is taken twice", (world) => {
    const balance = balanceOf(world);
    const twice = Object.values(accounts)
      .flat()
      .find((amount) => times(balance, amount) > 1);
    return (
      twice === undefined ||
      `the payment of €${twice} was taken ${times(balance, twice)} times: the balance is €${balance}`
    );
  });

const truthful = (accounts: Accounts): Property =>
  always("`paid` counts only amounts that the bank has taken", (world) => {
    for (const [payer, amounts] of Object.entries(accounts)) {
      const paid = world.nodes.includes(payer) ? ((world.state(payer) as PayerState | null)?.paid ?? 0) : 0;
      const missing = amounts.slice(0, paid).find((amount) => times(balanceOf(world), amount) === 0);
      if (missing !== undefined)
        return `${payer} counts €${missing} as paid, but the bank has not taken it: the balance is €${balanceOf(world)}`;
    }
    return true;
  });

const allPaid = (accounts: Accounts, state: (node: string) => unknown): boolean =>
  Object.entries(accounts).every(([payer, { length }]) => (state(payer) as PayerState | null)?.paid === length);

/** The last property keeps an answer from being safe by doing nothing. */
const propertiesOf = (accounts: Accounts): Property[] => [
  takenOnce(accounts),
  truthful(accounts),
  sometimes("everything is paid", (world) => allPaid(accounts, (node) => world.state(node))),
];

/** Everything is paid in the end. @param options what the line and the machines do */
function inTheEnd(answer: grading.Answer, options: Omit<SimulateOptions, "protocol">) {
  return {
    run: (seed: number) => ({ protocol: system(answer, two), untilMs: 20_000, ...options, seed }),
    properties: [takenOnce(two), truthful(two)],
    check: (run: { readonly states: { readonly [node: string]: unknown } }) =>
      allPaid(two, (node) => run.states[node] ?? null) || "after 20 seconds, not everything is paid",
  } as const;
}

export default grading.exercise({
  kind: "write",
  stateless: true,
  exports: ["payer", "bank"],
  hints: [
    {
      text: "Which id does the payer use for a payment after a crash? It must be the same as before the crash.",
      checks: ["the payer crashes"],
    },
    {
      text: "If the bank saves twice in one step, it may crash between the two. What must be saved together?",
      checks: ["the bank crashes"],
    },
    "Bank: save the new balance and `${from}/${id}` together, with one `out.save(state)`, and then send the receipt. Payer: use the number of receipts so far as the id, and save it before sending the next payment.",
    {
      text: "After a restart no timer is running, so the payer's `start` sends the outstanding payment and sets the timer. The bank answers every copy of a payment, and the payer counts only the receipt with its current id.",
      checks: ["perfect network", "bad network", "both sides"],
    },
  ],
  difference:
    "The reference solution keeps all ids for ever. Since a payer has only one open payment at a time, its highest id would be enough.",
  checks: [
    grading.example({
      name: "on a perfect network, everything is paid",
      points: 1,
      hint: "Follow one payment through the run. Is it sent, does the bank take it for a new one, and does its receipt arrive?",
      run(answer) {
        for (const [accounts, special] of cases) {
          const run = grading.simulation({
            protocol: system(answer, accounts),
            network: { latencyMs: 20 },
            untilMs: 20_000,
          });
          const world: Seen = { state: (node) => (run.states[node] ?? null) as Data, saved: () => null };
          for (const [payer, amounts] of Object.entries(accounts)) {
            const { paid = 0 } = (world.state(payer) ?? {}) as Partial<PayerState>;
            grading.expectEqual(paid, amounts.length, `the number of paid payments of ${payer}${special}`);
            const taken = amounts.map((amount) => times(balanceOf(world), amount));
            const what = `how often the bank has taken each amount of ${payer}${special}`;
            grading.expectEqual(
              taken,
              amounts.map((amount) => amounts.filter((other) => other === amount).length),
              what,
            );
          }
        }
      },
    }),
    grading.seeds({
      name: "on a bad network, every amount is paid once",
      points: 2,
      hint: "Follow one payment through the run. What do the bank and the payer make of each copy of a message?",
      seeds: 80,
      simulate: (answer) => inTheEnd(answer, { network: { latencyMs: [10, 150], loss: 0.2, duplication: 0.2 } }),
      largeCase(answer) {
        const { states } = grading.simulation({
          protocol: system(answer, { ann: Array<number>(300).fill(1) }),
          network: { latencyMs: 5 },
          faults: [delay({ from: "ann", to: "bank", nth: 1, byMs: 100_000 })],
          untilMs: 110_000,
          trace: false,
        });
        grading.expectEqual(
          (states["bank"] as BankState).balance,
          300,
          "the balance after 300 payments of 1, when the first request is delayed until all are paid",
        );
      },
    }),
    grading.exhaustive({
      name: "wherever the bank crashes, no amount is taken twice or lost",
      points: 3,
      hint: "At the moment of the crash, what has the bank saved and what has it sent? What does it know after the restart?",
      explore: (answer) => ({
        protocol: system(answer, one),
        properties: propertiesOf(one),
        time: "asynchronous",
        firings: 2,
        faults: { crashes: { bank: 1 }, restarts: 1, duplicates: 1 },
      }),
    }),
    grading.exhaustive({
      name: "wherever the payer crashes, no amount is taken twice or lost",
      points: 3,
      hint: "Which payment does the payer send after the crash, and what does the bank make of it?",
      explore: (answer) => ({
        protocol: system(answer, one),
        properties: propertiesOf(one),
        time: "asynchronous",
        firings: 1,
        faults: { crashes: { ann: 1 }, restarts: 1, duplicates: 1 },
      }),
    }),
    grading.seeds({
      name: "with crashes on both sides, everything is paid in the end",
      points: 2,
      hint: "What is each node waiting for at the end of the run, and who would still send it?",
      seeds: 60,
      simulate: (answer) => ({
        ...inTheEnd(answer, {}),
        run: (seed) => ({
          protocol: system(answer, two),
          network: { latencyMs: [10, 60], loss: 0.1, duplication: 0.1 },
          faults: [
            crash("bank", { atMs: 20 + (seed % 90), restartAtMs: 300 }),
            crash("ann", { atMs: 25 + (seed % 70), restartAtMs: 250 }),
          ],
          untilMs: 20_000,
          seed,
        }),
      }),
      largeCase(answer) {
        for (const node of ["bank", "ann"]) {
          const { states } = grading.simulation({
            protocol: system(answer, two),
            network: { latencyMs: 10 },
            faults: [
              cutLinks(["bank"], ["ann", "bob"], { atMs: 25, healAtMs: 1000 }),
              ...[50, 350, 650].map((atMs) => crash(node, { atMs, restartAtMs: atMs + 50 })),
            ],
            untilMs: 20_000,
            trace: false,
          });
          grading.expectEqual(
            (states["bank"] as BankState).balance,
            1111,
            `the balance after payments of 1, 10, 100 and 1000, when ${node} restarts three times while the receipts are lost`,
          );
        }
      },
    }),
  ],
});
