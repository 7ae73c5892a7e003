/** `testDesigns` draws random valid designs: no labels overlap or are clipped, and every count is the result's. */
import { simulateService } from "distlab";
import type { ServiceDesign, ServiceFault, ServiceParts, ServiceScene } from "distlab";
import { expect, test } from "vitest";
import { markup, type Shape } from "../../../lib/draw/element";
import { paintChart } from "../../../lib/load/picture/chart";
import { paintDiagram } from "../../../lib/load/picture/diagram";
import { paintDots } from "../../../lib/load/picture/dots";
import { overlap, type Area } from "../../../lib/load/picture/geometry";
import { paintLegend } from "../../../lib/load/picture/legend";
import { sampleService } from "../../../lib/load/picture/sampler";
import { layer, widthOf } from "../../../lib/load/picture/shapes";
import { stageOf, type AnimationStage } from "../../../lib/load/picture/animation";
import { storyOf } from "../../../lib/load/picture/key-moments";
import { createRandom } from "../../../lib/sim/random";
import { serviceScenarios } from "../../support/service-scenarios";

function randomRun(seed: number): { design: ServiceDesign; scene: ServiceScene } {
  const random = createRandom(seed);
  const oneOf = <const Item>(...items: Item[]): Item => items[random.index(items.length)]!;
  const size = () => oneOf("small", "small", "medium", "huge");
  const servers = () => ({ size: size(), count: oneOf(1, 1, 2, 3, 4, 7) });
  const limit = () => oneOf({}, {}, { maxInFlight: 20 }, { dropExpired: true });
  const isOne = random.chance(0.15);
  const replicas = oneOf(0, 0, 1, 2, 3);
  const db = { size: size(), replicas, shards: oneOf(1, 1, 2, 3, 5), writeQuorum: oneOf(1, 1 + replicas), ...limit() };
  const web = { ...servers(), balancer: oneOf("none", "round robin", "least loaded"), ...limit() };
  const overseas = { web: servers(), replicas: isOne ? 0 : oneOf(0, 1), ...oneOf({}, { cache: servers() }) };
  const parts: ServiceParts = {
    ...(isOne ? { machine: { size: size() } } : { web, db }),
    ...(random.chance(0.5) && { cache: servers() }),
    ...(random.chance(0.35) && { queue: oneOf({}, { maxLength: 30 }), workers: servers() }),
    ...(random.chance(0.25) && { overseas }),
    zones: oneOf(1, 1, 2, 3),
  };
  const fault = (): ServiceFault => ({
    kind: oneOf("crash", "crash", "slow", "pause", "break"),
    what: oneOf("db", "db", "web", "web-2", "cache", "proxy", "worker", "queue", "zone-1"),
    atMs: [500, 6000],
    ...oneOf({}, { forMs: 2000 }),
  });
  const upload = { perSecond: oneOf(5, 40), writes: true, keys: oneOf("one", "popular"), processMs: oneOf(0, 100) };
  return {
    design: {
      parts,
      ...(parts.cache && { view: serviceScenarios.cache[0].view }),
      ...(parts.queue && { upload: serviceScenarios.queue[0].upload }),
    },
    scene: {
      requests: { view: { perSecond: oneOf(20, 150), webMs: oneOf(5, 20) }, upload },
      readMs: oneOf(5, 20),
      seconds: 10,
      warmUpSeconds: 2,
      faults: [fault(), fault()],
      ...((parts.overseas || random.chance(0.1)) && { overseas: { share: 0.3, roundTripMs: 150 } }),
      seed,
    },
  };
}

type Label = Area & { readonly text: string };

export function labelsIn(shape: Shape | string): readonly Label[] {
  if (typeof shape === "string") return [];
  if (shape.tag !== "text") return shape.children.flatMap(labelsIn);
  const { x, y, "font-size": size = 12.5, "text-anchor": anchor } = shape.attributes;
  const text = shape.children.join("");
  const width = (widthOf(text) * Number(size)) / 12.5;
  const left = Number(x) - (anchor === "start" ? 0 : anchor === "end" ? width : width / 2);
  return [{ text, x: left, y: Number(y) - 0.78 * Number(size), width, height: 0.95 * Number(size) }];
}

export const collisionsOf = (labels: readonly Label[], width: number, height: number): readonly string[] =>
  labels.flatMap((one, index) => [
    ...(one.text === "" ? ["a label is empty"] : []),
    ...(Math.min(one.x, one.y, width - one.x - one.width, height - one.y - one.height) < 0
      ? [`${one.text} is clipped`]
      : []),
    ...labels.slice(index + 1).flatMap((other) => (overlap(one, other) ? [`${one.text} meets ${other.text}`] : [])),
  ]);

const total = (counts: readonly number[]): number => counts.reduce((sum, count) => sum + count, 0);

function checkFrame(stage: AnimationStage, second: number, where: string): void {
  const { result, boxes, width, height, usersPerDot } = stage;
  const { below, above } = paintDiagram(stage, second);
  const chart = paintChart(stage, second);
  for (const panel of [{ shape: above, height }, paintLegend(stage, second), chart])
    expect.soft(collisionsOf(labelsIn(panel.shape), width, panel.height), where).toEqual([]);
  const dots = paintDots(stage, 1000 * (second + 1));
  expect(markup(layer([below, dots, above, chart.shape])), where).not.toMatch(/NaN|undefined|Infinity/);

  const written = (pattern: RegExp): number[] =>
    labelsIn(above)
      .flatMap(({ text }) => pattern.exec(text.replaceAll(",", ""))?.[1] ?? [])
      .map(Number)
      .toSorted();
  const counted = (series: "waiting" | "refused", least: number): number[] =>
    boxes
      .filter(({ part }) => series === "refused" || part !== "queue")
      .map(({ machines }) => total(machines.map((machine) => machine[series][second]!)))
      .filter((count) => count >= least)
      .toSorted();
  expect.soft(written(/^(\d+)(?: waiting.*)?$/), where).toEqual(counted("waiting", Math.max(5, usersPerDot)));
  expect.soft(written(/^(\d+) rej(?:ected|\.)$/), where).toEqual(counted("refused", 1));
  const jobs = boxes.find(({ part }) => part === "queue")?.machines[0]!.waiting[second];
  expect.soft(written(/^(\d+) jobs?\b/), where).toEqual(jobs ? [jobs] : []);
  for (const lost of written(/^(\d+) .*lost$/)) expect(result.events.map((event) => event.lostWrites)).toContain(lost);

  const texts = labelsIn(chart.shape)
    .map(({ text }) => text)
    .join("|");
  for (const [, share, kind] of texts.matchAll(/([\d.]+)%\|(?:of (\w+) requests|answered) in time/g)) {
    const kinds = kind ? [result.requests[kind]!] : Object.values(result.requests);
    const count = total(kinds.map(({ bySecond }) => bySecond.inTime[second]!));
    const users = total(kinds.map(({ bySecond }) => bySecond.users[second]!));
    expect(Math.abs(Number(share) - (100 * count) / users), where).toBeLessThanOrEqual(0.5);
  }
  expect(texts, where).toMatch(/%\|(?:of \w+ requests|answered) in time/);
}

function checkSeed(seed: number): void {
  const { design, scene: scenario } = randomRun(seed);
  const run = sampleService(design, scenario);
  expect(run.result).toEqual(simulateService(design, scenario));
  const model = { ...run, ...(seed % 2 === 0 && { verdict: { figures: [], text: "" } }) };
  const seconds = new Set(storyOf(run).stops.map(({ second }) => second));
  for (const width of [320, 360, 600, 830]) {
    const stage = stageOf(model, width);
    const boxes = stage.boxes.map(({ area, machines }) => ({ ...area, text: machines[0]!.id }));
    expect.soft(collisionsOf(boxes, width, stage.height), `seed ${seed}, ${width} px`).toEqual([]);
    expect(stage.boxes.flatMap(({ machines }) => machines.map(({ id }) => id)).toSorted()).toEqual(
      run.result.machines.map(({ id }) => id).toSorted(),
    );
    for (const second of seconds) checkFrame(stage, second, `seed ${seed}, ${width} px, ${second} s`);
  }
}

export function testDesigns(firstSeed: number, lastSeed: number): void {
  for (let seed = firstSeed; seed <= lastSeed; seed++)
    test(`random design ${seed} is drawn legibly and truly`, () => checkSeed(seed));
}
