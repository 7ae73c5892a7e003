/** Compares what an incident says with its run: `testEvents` for the cases with logs, and `testRetries` for the shop. */
import { describe, expect, test } from "vitest";
import {
  chargedTwice,
  hangingTransfers,
  slowShop,
  vanishedChange,
} from "../../../../lib/course/problems/incidents/incident-kinds";
import type { Graph, Outcome, Panel } from "../../../../lib/course/problems/incidents/incident";
import { stopRetries } from "../../../../lib/course/problems/incidents/shop/actions";
import { numbersOf, open } from "./incident-cases";

/** All machines' logs in the order of their times, with lines such as "00:07.00 bank: cancel p1: €30 refunded". */
export const merged = (panels: readonly Panel[]): string =>
  panels
    .flatMap((panel) => ("rows" in panel ? panel.rows.map(({ lead, text }) => `${lead} ${panel.title}: ${text}`) : []))
    .toSorted((left, right) => left.slice(0, 8).localeCompare(right.slice(0, 8)))
    .join("\n");

const lists = (logs: string): string[][] =>
  [...logs.matchAll(/write #\d \[(.*)\]/g)].map(([, all]) => all!.split(", "));
const stamps = (logs: string): string[] => [...logs.matchAll(/ts=(.*)/g)].map(([, stamp]) => stamp!);
const serversAt = (logs: string, second: string): number =>
  new Set(logs.match(new RegExp(`(?<=^${second}\\.\\d\\d )A\\d(?=: status)`, "gm"))).size;

type Evidence = RegExp | ((logs: string, words: RegExpExecArray) => boolean);

/** Words that name an event, and how the logs beside them must show it. */
const events: readonly (readonly [words: RegExp, evidence: Evidence])[] = [
  [/leader (?:has |had )?crashed/, (logs) => /restarted/.test(logs) || serversAt(logs, "00:31") < 3],
  [/network (?:became slow|did become slower)/, /round trip is now/],
  [/every election/, (logs) => /round trip[^]*election for/.test(logs) && !/round trip[^]*became leader/.test(logs)],
  [/lost contact with both/, /(A\d): WARN lost contact with (A\d)[^]*\1: WARN lost contact with (?!\2)/],
  [/one server of three is still/, (logs) => serversAt(logs, "01:01") === 1],
  [/All servers were already running/, (logs) => serversAt(logs, "00:31") === 3],
  [/coordinator died/, /batch: FATAL/],
  [/running servers restarted|came back/, /^00:33\S+ A\d: restarted/m],
  [
    /(A\d) won an election/,
    (logs, [, name]) => new RegExp(`^00:(?:3[2-9]|[45]\\d)\\S+ ${name}: became leader`, "m").test(logs),
  ],
  [
    /holds the lock on (\w+)/,
    (logs, [, name]) => new RegExp(`A: tx-2 prepared, account ${name}(?![^]*A: tx-2)`).test(logs),
  ],
  [
    /[sS]hard (A|B) (?:had )?(committed|rolled)/,
    (logs, [, shard, verb]) => logs.includes(`ledger ${shard}: tx-2 ${verb}`),
  ],
  [/(shop-\d) did crash/, (logs, [, name]) => logs.includes(`${name}: WARN restarted after a crash`)],
  [/was refunded/, /charge (p\d): €30 taken[^]*cancel \1: €30 refunded/],
  [/nothing to refund|refund nothing/, /cancel (\S+): nothing to refund[^]*charge \1: €30 taken/],
  [/app was reopened|has a new key/, /pay with key (\S+)\n(?:(?!answer)[^])*app reopened[^]*pay with key (?!\1)/],
  [/purge still deletes/, /stores (\S+): paid[^]*purge[^]*looks up \1: not found/],
  [
    /crashes before it stores/,
    (logs) => {
      const [, server, key] = /(shop-\d): (\S+): sending payment[^]*\1: WARN restarted/.exec(logs)!;
      return !logs.includes(`${server} stores ${key}`);
    },
  ],
  [
    /a retry still finds no key/,
    /(shop-\d) looks up (\S+): not found(?:(?!stores \2)[^])*looks up \2: not found[^]*\1 stores \2/,
  ],
  [/stays “in progress”/, /answer: in progress$/],
  [/the answer never comes/, /pay with key(?![^]*answer)/],
  [/lease did expire|expired lease|lease has expired/, /lease \d expired/],
  [
    /outdated list/,
    (logs) =>
      lists(logs)
        .at(-2)!
        .some((item) => !lists(logs).at(-1)!.includes(item)),
  ],
  [/took over/, /taking over/],
  [/a write that db-2 never gets/, /db-1: write (#\d)(?![^]*db-2: replicated up to \1)/],
  [/lower timestamp|timestamp is lower/, (logs) => stamps(logs).at(-1)! < stamps(logs).at(-2)!],
  [/before the write arrives there/, /db-3: read by(?![^]*db-3: read by)[^]*db-3: replicated/],
];

/** The words in a text that name an event which the logs do not show. */
export const falseEvents = (text: string, logs: string): string[] =>
  events.flatMap(([pattern, evidence]) => {
    const words = pattern.exec(text);
    const isShown = words === null || (evidence instanceof RegExp ? evidence.test(logs) : evidence(logs, words));
    return isShown ? [] : words[0];
  });

export function testEvents(isChosen: (number: number) => boolean): void {
  describe.each([vanishedChange, hangingTransfers, chargedTwice])("$title", (complaint) => {
    test.each(numbersOf(complaint).filter(isChosen))(
      "case %i: each event that a finding or a reason names is in the logs",
      (number) => {
        const { file, act } = open(complaint, number);
        for (const { text } of Object.values(file.findings))
          expect(falseEvents(text, merged(file.evidence)), text).toEqual([]);
        for (const { why, result, evidence } of file.alternatives.map(act)) {
          expect(why).toMatch(/With no action|Without your change|In a replay/);
          // The logs of a lucky timing show no harm.
          if (!result.includes("lucky")) expect(falseEvents(why, merged(evidence)), why).toEqual([]);
        }
      },
    );
  });
}

export const graphIn = ({ evidence }: Pick<Outcome, "evidence">, title: string): Graph =>
  (evidence.find((panel) => panel.title === title) as { graph: Graph }).graph;
const lately = (outcome: Outcome, title: string): number[] =>
  graphIn(outcome, title).series.map(({ values }) => values.at(-1)!);
export const numbersIn = (text: string): number[] =>
  text.match(/\d[\d,]*/g)!.map((digits) => Number(digits.replaceAll(",", "")));

/** @param action removes the cause of the shop's case `number`, but does not end its overload */
export function testRetries(number: number, action: string): void {
  test(`in case ${number}, retries keep the queues full after the cause, as it says`, () => {
    const { act } = open(slowShop, number);
    const outcome = act([action, "Wait"]);
    const control = act([action, stopRetries.label]);
    expect([outcome.verdict, control.verdict]).toEqual(["not fixed", "fixed"]);
    expect(outcome.why).toContain(
      `but retries kept the queues full. In a replay with your actions and no retries after 80 s, ${numbersIn(control.result)[0]}% `,
    );
    const [all, firstTries] = lately(outcome, "Requests");
    expect(all).toBeGreaterThan(1.1 * firstTries!);
    // A queue is too long for the timeout of 1 s.
    expect(lately(outcome, "Latency")[0]).toBe(1000);
  });
}
