/** Names the repairs, and checks their stubs, solutions and known wrong answers. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { readMutant } from "../../../app/course/mutants/read";
import { grading, root } from "../answers/both-ways";

export const [topUp, samples] = ["05-two-generals/double-top-up", "08-replication/missing-samples"];
export const [ferry, totals] = ["21-isolation/overloaded-ferry", "22-logs-and-streams/inflated-totals"];
export const [dish, offices] = ["07-clocks/dish-of-the-day", "10-cap/two-box-offices"];
export const [taxis, car] = ["13-paxos/two-taxis", "17-two-and-three-phase-commit/half-sold-car"];
export const [tickets, voucher] = ["14-raft-election/twin-tickets", "15-raft-log/bottomless-voucher"];
export const [medicine, parcel] = ["16-byzantine-generals/recalled-medicine", "20-capstone/parcel-in-two-depots"];
export const sourceOf = (id: string, name: string): string =>
  name === "stub" || name === "solution"
    ? readFileSync(grading.exerciseFiles(root, id)[name], "utf8")
    : readMutant(root, id, name).source;
export const checked = (id: string, name: string, options: Partial<Parameters<typeof grading.checkFile>[0]> = {}) =>
  grading.checkFile({ root, id, source: sourceOf(id, name), types: false, drawings: "none", ...options });

export const failureOfEdited = async (id: string, name: string, old: string | RegExp, edited: string) => {
  const result = await checked(id, name, { source: sourceOf(id, name).replace(old, edited) });
  return grading.explainResult(result).replaceAll(/\s+/g, " ");
};

export function testTwoCores(id: string, name: string, score: number): void {
  test(`${id}: ${name} gets the same result with the last stage first, on two cores`, async () => {
    const seen: { stage?: number; share: number; early?: object }[] = [];
    const shared = await checked(id, name, {
      cores: 2,
      firstStage: 2,
      onProgress: (progress) => seen.push(progress),
    });
    expect(shared).toEqual({ ...(await checked(id, name)), score, milliseconds: shared.milliseconds });
    expect(seen.find(({ stage }) => stage === 1)!.early).toMatchObject({ stage: 2, passed: score === 10 });
    expect(seen).toEqual(seen.toSorted((one, other) => one.share - other.share));
  });
}

export function testHint(id: string, name: string, hint: RegExp): void {
  test(`${id}: the hint for ${name} fits its mistake`, async () =>
    expect((await checked(id, name)).checks.find(({ passed }) => !passed)?.hint).toMatch(hint));
}
