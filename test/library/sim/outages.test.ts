/** A machine's year of outages. */
import { expect, test } from "vitest";
import { availabilityOf, outagesInAYear } from "distlab";

const machine = { daysBetweenFailures: 30, repairHours: 7 };

test("the same seed gives the same year, another seed another one", () => {
  expect(outagesInAYear({ ...machine, seed: 2 })).toEqual(outagesInAYear({ ...machine, seed: 2 }));
  expect(outagesInAYear({ ...machine, seed: 2 })).not.toEqual(outagesInAYear({ ...machine, seed: 3 }));
});

test("outages come one after the other, and end with the year", () => {
  for (let seed = 0; seed < 50; seed++) {
    let repaired = 0;
    for (const { day, hoursDown } of outagesInAYear({ daysBetweenFailures: 5, repairHours: 100, seed })) {
      expect(day).toBeGreaterThanOrEqual(repaired);
      expect(hoursDown).toBeGreaterThan(0);
      repaired = day + hoursDown / 24;
    }
    expect(repaired).toBeLessThanOrEqual(365 + 1e-9);
  }
});

test("over many years the machine is available as often as its two averages say", () => {
  let hoursDown = 0;
  for (let seed = 0; seed < 5000; seed++) {
    for (const outage of outagesInAYear({ ...machine, seed })) hoursDown += outage.hoursDown;
  }
  const available = 1 - hoursDown / (5000 * 365 * 24);
  expect(Math.abs(available - availabilityOf(30 * 24, 7))).toBeLessThan(0.0002);
});

test("an average that is not above 0 is refused by its name", () => {
  expect(() => outagesInAYear({ ...machine, daysBetweenFailures: 0 })).toThrow("daysBetweenFailures is 0");
  expect(() => outagesInAYear({ ...machine, repairHours: NaN })).toThrow("repairHours is NaN");
});
