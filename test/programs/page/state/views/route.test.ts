/** The first page, *Next* and the tour's card follow the route that the learner has chosen. */
// @vitest-environment-options { "ownProcess": "route" }
import { idOf, newLearner } from "./learner";
import { attributes, texts } from "./dom";
import { expect, test } from "vitest";

const pageOf = (number: number): string => `${idOf(number)}.html`;

test("a new learner is offered the tour, also after a lookup, until they read on in a chapter", async () => {
  const learner = newLearner();
  const offer = { place: "index.html#evening", caption: "Start here", route: "Not chosen yet" };
  expect(await learner.home()).toEqual(offer);
  await learner.lookUp(idOf(12));
  expect(await learner.home()).toEqual({ ...offer, lastRead: pageOf(12) });
  await learner.open(pageOf(2));
  learner.readTo("middle");
  expect(await learner.home()).toEqual({
    place: pageOf(2),
    caption: "Continue where you left off",
    route: "The whole course",
  });
});

test("on the short cut, reading on in its lab moves the place there, and off it does not", async () => {
  const learner = newLearner();
  await learner.choose("service");
  for (const number of [6, 22, 26]) {
    await learner.open(pageOf(number));
    learner.readTo("middle");
  }
  const inLab = { place: pageOf(26), caption: "Continue where you left off", route: "A short cut for your service" };
  expect(await learner.home()).toEqual(inLab);
  await learner.open(pageOf(12));
  learner.readTo("middle");
  expect(await learner.home()).toEqual({ ...inLab, lastRead: pageOf(12) });
});

test("Next leads along the short cut, and from its end to the first chapter that it has left out", async () => {
  const learner = newLearner();
  await learner.choose("service");
  await learner.open(pageOf(6));
  for (const number of [21, 18, 22, 26, 7, 8]) {
    learner.showPager();
    const address = learner.click(".to-next");
    expect(address).toBe(pageOf(number));
    await learner.open(address);
  }
  expect(await learner.home()).toMatchObject({ place: pageOf(8), route: "The whole course" });
});

test("Next says when it leads off the route", async () => {
  const learner = newLearner();
  await learner.choose("service");
  await learner.open(pageOf(13));
  learner.showPager();
  expect(texts(".to-next small")).toEqual(["Next (off your route)"]);
});

test("a passed lab finishes its short cut, which leads on to the whole course", async () => {
  const learner = newLearner();
  await learner.choose("service");
  await learner.check(idOf(21), true);
  expect(await learner.home()).toMatchObject({ place: pageOf(18), caption: "Your next chapter" });
  await learner.check(idOf(26), true);
  expect(await learner.home()).toMatchObject({ place: pageOf(7), route: "The whole course" });
  expect(texts("option[disabled]")).toEqual(["A short cut for your service (finished)"]);
});

test("neither work nor a lookup in other chapters ends the tour", async () => {
  const learner = newLearner();
  await learner.beginStep(2);
  await learner.open(pageOf(17));
  learner.runCell();
  await learner.check(idOf(17), false);
  await learner.continueTour();
  learner.showPager();
  expect(attributes(".to-next", "href")).toEqual(["index.html#evening"]);
  await learner.lookUp(idOf(12));
  await learner.switchBrowser();
  expect(await learner.home()).toEqual({
    place: "index.html#evening",
    caption: "Continue with step 3 of 8",
    lastRead: pageOf(12),
    route: "One evening",
  });
});

test.each(["cell-middle/words", "cell-lost-message/words", "section-one-row"])(
  "a search hit at #%s leaves the place in a step alone",
  async (hit) => {
    const learner = newLearner();
    await learner.beginStep(1);
    learner.readTo("lost-message-middle");
    await learner.open(`${pageOf(5)}#${hit}`);
    expect(await learner.continueTour()).toBe("lost-message-middle");
  },
);

test("after a lookup, the place in a step moves again once the learner is back at it", async () => {
  const learner = newLearner();
  await learner.beginStep(1);
  await learner.lookUp(idOf(5));
  for (const cell of ["lost-message", "lost-message-middle", "lost-message-after"]) learner.readTo(cell);
  expect(await learner.continueTour()).toBe("lost-message-middle");
});

test("the newest reading position wins between two browsers", async () => {
  const learner = newLearner();
  await learner.open(pageOf(22));
  learner.readTo("middle");
  await learner.switchBrowser();
  expect(await learner.open(pageOf(22))).toBe("middle");
  learner.readTo("last");
  await learner.switchBrowser();
  expect(await learner.open(pageOf(22))).toBe("last");
});

test("the tour's reading and exercises do not move the place on the whole course", async () => {
  const learner = newLearner();
  await learner.beginStep(6);
  learner.readTo("break-election-middle");
  await learner.check(idOf(14), false);
  await learner.beginStep(7);
  learner.showEndOfStep(7);
  learner.click(".continue");
  expect(await learner.home()).toMatchObject({ place: pageOf(1), route: "The whole course" });
});
