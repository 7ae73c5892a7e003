/** A check on generated inputs: what it finds, and how small the input is that it shows. */
import { grading } from "distlab";
import { expect, test } from "vitest";

type Judged = Omit<Partial<Parameters<typeof grading.generated<readonly [readonly number[]]>>[0]>, "name">;

const largest = (numbers: readonly number[]): number => Math.max(0, ...numbers);

/** The check "finds the largest number", of an answer that exports `largest`. */
function judge(answer: (numbers: number[]) => unknown, how: Judged = {}, seedOffset = 0) {
  const check = grading.generated({
    name: "finds the largest number",
    points: 1,
    input: (random) => [Array.from({ length: random.index(8) }, () => grading.anyCount(random))] as const,
    expected: largest,
    ...how,
  });
  const exercise = grading.exercise({
    id: "00-sample/largest",
    title: "Largest",
    kind: "write",
    exports: ["largest"],
    hints: ["Compare.", "`Math.max`."],
    difference: "None.",
    checks: [check],
  });
  return grading.runChecks(exercise, grading.directAnswer({ largest: answer }), { seedOffset })[0]!;
}

test("an answer that agrees with the reference passes, and the number of inputs is told", () => {
  expect(judge(largest)).toMatchObject({ passed: true, coverage: "1000 of 1000 generated inputs" });
  expect(judge(largest, { count: 20 })).toMatchObject({ passed: true, coverage: "20 of 20 generated inputs" });
});

test("the smallest wrong input is shown: numbers that are sorted as text go wrong from 10 on", () => {
  const result = judge((numbers) => numbers.toSorted().at(-1) ?? 0);
  expect(result).toMatchObject({ passed: false, expected: "10" });
  expect(result.message).toMatch(/^largest\(\[(10,[2-9]|[2-9],10)\]\): expected 10, got [2-9]$/);
});

test("an answer that throws is told the input for which it does", () => {
  const result = judge((numbers) => numbers.reduce((one, other) => Math.max(one, other)));
  expect(result.message).toMatch(/^largest\(\[\]\): expected 0, got an error: .*empty array/);
});

test("an answer that returns nothing is told so, with the input, and not where the check failed on it", () => {
  const call = (answer: grading.Answer, [numbers]: readonly [readonly number[]]) =>
    (answer.call("largest", [...numbers]) as { readonly found: number }).found;
  const result = judge(() => undefined, { call });
  expect(result.message).toMatch(/^largest\(\[\]\): expected 0, got nothing, or a result that does not have the form/);
});

test("an example says so too", () => {
  const check = grading.example({
    name: "it finds 3",
    points: 1,
    run: (answer) => grading.expectEqual((answer.call("find") as { readonly found: number }).found, 3, "the number"),
  });
  const exercise = grading.exercise({
    kind: "write",
    exports: ["find"],
    hints: ["Look.", "Return it."],
    difference: "None.",
    checks: [check],
  });
  const [result] = grading.runChecks(exercise, grading.directAnswer({ find: () => undefined }));
  expect(result).toMatchObject({ passed: false, hint: expect.stringContaining("`return`") });
  expect(result!.message).toMatch(/^the answer returned nothing/);
});

test("a mistake in the check or its reference is not blamed on the answer", () => {
  const nothing = undefined as unknown as { readonly found: number };
  const told = { passed: false, hint: expect.stringContaining('the mistake is in the check "') };
  const run = (): void => grading.expectEqual(nothing.found, 3, "the number");
  const exercise = grading.exercise({
    kind: "write",
    exports: ["find"],
    hints: ["Look.", "Return it."],
    difference: "None.",
    checks: [grading.example({ name: "it finds 3", points: 1, run })],
  });
  const [result] = grading.runChecks(exercise, grading.directAnswer({ find: () => 3 }));
  expect(result).toMatchObject(told);
  expect(result!.message).toMatch(/^the check itself failed: TypeError: .*found/);

  const reference = (numbers: readonly number[]): number => (numbers.length === 0 ? 0 : nothing.found);
  const compared = judge(largest, { expected: reference });
  expect(compared).toMatchObject(told);
  expect(compared.message).toMatch(/^the check itself failed: TypeError: .*found/);
});

test("an answer without the function is told so", () => {
  expect(judge(undefined as never).message).toContain("largest");
  expect(judge(undefined as never).message).not.toContain("expected");
});

test("the same answer is judged alike each time, and on other inputs for another seed", () => {
  const wrong = (numbers: number[]) => numbers[0] ?? 0;
  expect(judge(wrong)).toEqual(judge(wrong));
  expect(judge(wrong, {}, 500).coverage).not.toBe(judge(wrong).coverage);
});

test("how the answer is asked and what is told of an input can be chosen", () => {
  const result = judge(largest, {
    call: (answer, [numbers]) => [answer.call("largest", numbers)],
    expected: () => [-1],
    describe: ([numbers]) => `${numbers.length} numbers`,
  });
  expect(result.message).toBe("0 numbers: expected [-1], got [0]");
});

test("numbers may differ by what the check allows, deep inside a result too", () => {
  const how = (tolerance: number): Judged => ({
    tolerance,
    call: (answer, [numbers]) => ({ found: [answer.call("largest", numbers)] }),
    expected: (numbers) => ({ found: [largest(numbers)] }),
  });
  const rounded = (numbers: number[]) => largest(numbers) + 0.001;
  expect(judge(rounded, how(0.01)).passed).toBe(true);
  expect(judge(rounded, how(0.0001)).passed).toBe(false);
  expect(judge(() => null, how(0.01)).passed).toBe(false);
});

test("names and numbers of every kind come up", () => {
  const seen = new Set<string>();
  const note = (kind: string): number => seen.add(kind).size;
  const result = judge(largest, {
    input: (random) => {
      note(`${String(grading.anyCount(random)).length} digits`);
      note(`value ${JSON.stringify(grading.anyValue(random))}`);
      const names = grading.anyNames(random, 5);
      expect(new Set(names).size).toBe(5);
      expect(grading.anyCount(random, 3)).toBeLessThanOrEqual(3);
      return [[]] as const;
    },
  });
  // What is thrown above is a failed check.
  expect(result).toMatchObject({ passed: true });
  for (const kind of ["1 digits", "2 digits", "3 digits", "13 digits", "value 0", "value false", 'value ""']) {
    expect(seen).toContain(kind);
  }
});

test("of two records only the fields that differ are shown", () => {
  const largestOf = (numbers: readonly number[]) => ({ largest: largest(numbers), count: numbers.length });
  const call = (answer: grading.Answer, [numbers]: readonly [readonly number[]]) => ({
    largest: answer.call("largest", [...numbers]),
    count: numbers.length,
  });
  const result = judge((numbers) => largest(numbers) + 1, { expected: largestOf, call });
  expect(result.message).toBe('largest([]): expected {"largest":0}, got {"largest":1}');
});

test("a field that only one of two records has differs", () => {
  const call = (answer: grading.Answer, [numbers]: readonly [readonly number[]]) =>
    answer.call("largest", [...numbers]);
  const expected = (numbers: readonly number[]) => ({ kind: "value", largest: largest(numbers) });
  const result = judge(() => ({ kind: "value" }), { expected, call });
  expect(result.message).toBe('largest([]): expected {"largest":0}, got {}');
});
