/** Plays chapter 20's ending with a reader's answers or with further faults, and judges each of its sentences. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { narrate, simulate } from "distlab";
import type { Capstone, CapstonePart, Drawing, Narrator, Run } from "distlab";
import { transformSync } from "esbuild";
import { expect } from "vitest";
import { bankOfAnswers } from "../../../lib/course/grading/capstone/bank";
import { evaluate } from "../../support/evaluate";
import { isTrue, observe, sharedClaims, type Claim, type Seen } from "./oracle";
import { codeOf } from "./shown";

export const root = join(import.meta.dirname, "../../..");
export const router = "20-capstone/shard-router";
export const ids = [
  "09-sharding/hash-ring",
  "14-raft-election/request-vote",
  "15-raft-log/append-entries",
  "15-raft-log/advance-commit",
  router,
  "20-capstone/replicated-shard",
  "20-capstone/cross-shard-transfer",
];
export const allPassed = ids.map((exercise): CapstonePart => ({ exercise, whose: "yours", score: "1 of 1" }));

/** What the last cell shows for a bank. By default it has the library's rules, as the reader's own. */
export function endingOf(changes: Partial<Capstone> = {}) {
  const source = codeOf("20-capstone", "my-parts").replace("await capstone()", "reader");
  const shown: unknown[] = [];
  evaluate(transformSync(source, { loader: "ts" }).code, {
    reader: { parts: allPassed, ...bankOfAnswers({}), ...changes },
    player: (run: Run, options: object) => ({ run, ...options }),
    show: (drawing: unknown) => shown.push(drawing),
  });
  const [{ run, narrator }, left] = shown as [{ run: Run; narrator: Narrator }, Drawing?];
  return { run, narrator, left: left?.toMimeBundle()["text/markdown"] as string | undefined };
}

export const groupOf = (name: string): string[] => [1, 2, 3].map((number) => `${name === "Ann" ? "A" : "B"}${number}`);
export const hasDecision = (state: { log: unknown }): boolean => JSON.stringify(state.log).includes('"decide"');
const sentIn = ({ step }: Seen) => step.find(({ kind }) => kind === "send");

/** @param accountOf an account as it was last committed, even if no running server remembers that */
function claimsWith(accountOf: (name: string) => { balance: number; lock: { amount: number } | null }): Claim[] {
  const [ann, bob] = [accountOf("Ann"), accountOf("Bob")];
  const total = ann.balance + bob.balance;
  const isLeader = (state: { role: string }, node: string, name: string) =>
    state.role === "leader" && groupOf(name).includes(node);
  return [
    [
      /Ann sends Bob 30 euros\. Your hash ring has put Ann on shard A, and Bob on shard B\./,
      (seen) => groupOf(sentIn(seen).message.operation.key).includes(sentIn(seen).to),
    ],
    [
      /The network cuts off (\w+), the leader of (\w+)'s shard\./,
      ({ run, isCut, state }, node, name) =>
        isLeader(state(node), node, name) && run.nodes.every((other) => other === node || isCut(node, other)),
    ],
    [/The network is whole again\./, ({ all }) => all("cut").length === all("heal").length],
    [
      /(\w+) does not answer, so your router tries (\w+)\./,
      (seen, old, next) => seen.isCut(seen.event.node, old) && sentIn(seen).to === next,
    ],
    [
      /Your requestVote\(\) gives (\w+) the vote of (\w+)\./,
      ({ event }, node, voter) => event.node === node && event.from === voter && event.message.voteGranted,
    ],
    [
      /(\w+) now leads (\w+)'s shard(, with the decision in its log)?\./,
      ({ state }, node, name, has) => isLeader(state(node), node, name) && hasDecision(state(node)) === Boolean(has),
    ],
    [
      /Your lock\(\) has granted both locks\./,
      ({ all }) =>
        new Set(all("deliver").flatMap(({ message, from }) => (message.result === "granted" ? from[0] : []))).size ===
        2,
    ],
    [
      /Only now does your nextStep\(\) propose “(\w+)”\./,
      (seen, outcome) => sentIn(seen).message.operation.procedure.outcome === outcome,
    ],
    [
      /Your advanceCommit\(\) commits the decision, which a majority of Ann's shard has stored\./,
      ({ all }) =>
        new Set(
          all("deliver", "AppendEntries")
            .filter(({ message }) => hasDecision({ log: message.entries }))
            .flatMap(({ from, node }) => [from, node]),
        ).size >= 2,
    ],
    [
      /(\w+) crashes while it leads (\w+)'s shard\./,
      ({ state, stateBefore }, node, name) => !state(node) && isLeader(stateBefore(node), node, name),
    ],
    [
      /Your finish\(\) (gives|takes) (\d+) euros \w+ (\w+)\./,
      (_, verb, euros, name) => accountOf(name).balance === 100 + (verb === "gives" ? +euros : -euros),
    ],
    [/Teller x crashes halfway\./, ({ state }) => !state("x") && total !== 200],
    [
      /The balances are (\d+) \+ (\d+) = (\d+)[.,]/,
      (_, ...sum) => String(sum) === String([ann.balance, bob.balance, total]),
    ],
    [
      /and the other (\d+) euros are in the lock on (\w+)'s account\./,
      (_, euros, name) => accountOf(name).lock!.amount === +euros && total + +euros === 200,
    ],
    [
      /but the lock on (\w+)'s account has yet to take (\d+) euros from it\./,
      (_, name, euros) => accountOf(name).lock!.amount === -euros && total - +euros === 200,
    ],
    [
      /Every euro is there, and the next teller will finish\./,
      () => total !== 200 && total + (ann.lock?.amount ?? 0) + (bob.lock?.amount ?? 0) === 200,
    ],
    [
      /(\w+) hears from the new leader\. Your appendEntries\(\) deletes a request that \1 accepted but never committed\./,
      ({ event, state, stateBefore }, node) =>
        event.message.kind === "AppendEntries" &&
        stateBefore(node)
          .log.chunks.flat()
          .some(
            (entry: { term: number }, index: number) =>
              index >= stateBefore(node).commitIndex && entry.term !== state(node).log.chunks.flat()[index]?.term,
          ),
    ],
    [
      /Teller (\w) wants (\w+)'s account unlocked, and has proposed “abort”(?:, which would (destroy|create) (\d+) euros)?\./,
      ({ stateBefore }, node, name, verb, euros) =>
        stateBefore(node).asked.operation.procedure.outcome === "abort" &&
        (!verb || (accountOf(name).lock && total === 200 + (verb === "create" ? +euros : -euros))),
    ],
    [
      /Your decide\(\) (?:answers|keeps the first decision:) “(\w+)”\./,
      ({ event }, outcome) => event.message.result === outcome,
    ],
    [/No lock is left, and/, () => !ann.lock && !bob.lock],
    [/A lock waits for the next teller\./, () => ann.lock ?? bob.lock],
    [/Every euro is there\./, () => total === 200],
    [/They should add up to 200\./, () => total !== 200],
    [
      /Teller (\w) has not finished\./,
      ({ state }, node) => state(node).asked || state(node).answered < (node === "x" ? 1 : 2),
    ],
    [
      /(\w+)'s shard can answer nothing until two of its servers reach each other\./,
      ({ state, isCut }, name) =>
        groupOf(name)
          .filter(state)
          .every((one, at, running) => running.slice(at + 1).every((other) => isCut(one, other) || isCut(other, one))),
    ],
    [
      /A shard has no working leader, so the money cannot be counted yet\./,
      ({ state }) =>
        ["Ann", "Bob"].some((name) =>
          groupOf(name)
            .map(state)
            .every((one) => one?.role !== "leader" || one.commitIndex < one.log.length),
        ),
    ],
    ...sharedClaims,
  ];
}

/** A run's stops, after each has been judged. */
export function trueStory({ run, narrator }: { run: Run; narrator: Narrator }): string {
  const { stops, steps, errors } = narrate(run, narrator);
  expect(errors).toEqual([]);
  const seenAt = observe(run, narrator.names!, new Map());
  for (const { text, step, moment } of stops) {
    const soFar = steps.filter(({ after }) => after.event <= moment.event);
    const accountOf = (name: string) =>
      soFar
        .flatMap(({ after }) => groupOf(name).map((node) => after.states[node]))
        .reduce((best, one) => (one.commitIndex > best.commitIndex ? one : best)).machine.values[name] ?? {
        balance: 100,
        lock: null,
      };
    const seen = seenAt(step && run.trace.events.indexOf(step.event), moment.event);
    expect(isTrue(text, seen, claimsWith(accountOf)), text).toBe(true);
    for (const node of run.nodes) narrator.machine!(node, moment);
  }
  return stops.map(({ text }) => text).join("\n");
}

export const rightAnswersTo = (id: string): string[] => [
  `solutions/${id}.ts`,
  ...readdirSync(join(root, "test/variants", id)).map((file) => `test/variants/${id}/${file}`),
];

export async function expectWholeStory(choose: (paths: string[], part: number) => string): Promise<void> {
  const answers = await Promise.all(
    ids.map(async (id, part) => [id, { ...(await import(join(root, choose(rightAnswersTo(id), part)))) }]),
  );
  const story = trueStory(endingOf(bankOfAnswers(Object.fromEntries(answers))));
  expect(story).toMatch(
    /cuts off[^]*crashes while it leads[^]*crashes halfway[^]*keeps the first[^]*Every euro is there\.$/,
  );
  for (const rule of "hash router requestVote appendEntries advanceCommit lock decide finish nextStep".split(" "))
    expect(story).toMatch(new RegExp(`[Yy]our ${rule}`));
}

export function storyWith(faults: NonNullable<Run["options"]["faults"]>): string {
  const { run, narrator } = endingOf();
  return trueStory({
    run: simulate({ ...run.options, faults: [...run.options.faults!, ...faults], untilMs: 6000 }),
    narrator,
  });
}
