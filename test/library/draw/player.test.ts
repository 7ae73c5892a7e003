/** The player's model and playback: what it shows at each step is what the run's nodes really were. */
import { runInNewContext } from "node:vm";
import { describe, expect, test } from "vitest";
import { drop, safetyOf, simulate, twoGenerals } from "distlab";
import { player, playerModel } from "../../../lib/draw/player";
import type { PlayerOptions } from "../../../lib/draw/player";
import { playerHtml, viewScript } from "../../../lib/draw/player/html";
import { recentRun, rememberRun } from "../../../lib/draw/player/recent";
import { playerMimeType, playerVersion, readModel } from "../../../lib/draw/player/model";
import { advance, logUpTo, pixelsPerSecond, statesAt, stepAtHeight, timeOf } from "../../../lib/draw/player/playback";
import type { Traced } from "../../../lib/base/trace/replay";
import { allOf, readMarkup } from "./markup";
import { election, randomRun, Scene } from "./scenes";
import { wrongSteps } from "./player-setup";

describe("states", () => {
  test("a model that has lost one change is caught", () => {
    const model = playerModel(election());
    const at = model.steps.findIndex((step) => step.changes.some((change) => change.role === "candidate"));
    const steps = model.steps.map((step, index) => (index === at ? { ...step, changes: [] } : step));
    expect(wrongSteps(election(), { ...model, steps }).length).toBeGreaterThan(0);
  });

  test("what a step changed is told from what it was", () => {
    const model = playerModel(election());
    const at = model.steps.findIndex(({ text }) => text === "timer “election” fires at C");
    const candidate = statesAt(model, at).find(({ lane }) => lane === 2)!;
    expect(candidate).toMatchObject({ role: "candidate", roleChanged: true, isCurrent: true, condition: "up" });
    expect(candidate.fields[0]).toEqual({ name: "term", value: "2", before: "1", isNew: true });
    expect(statesAt(model, at + 1).find(({ lane }) => lane === 2)!.fields[0]).toEqual({
      name: "term",
      value: "2",
      isNew: false,
    });
  });

  test("a crash takes all away, a pause nothing", () => {
    const model = playerModel(election());
    const crash = model.steps.findIndex(({ text }) => text === "A crashes");
    expect(statesAt(model, crash)[0]).toMatchObject({ condition: "down", role: "", fields: [], roleChanged: true });
    const pause = model.steps.findIndex(({ text }) => text === "D pauses");
    expect(statesAt(model, pause)[3]).toMatchObject({ condition: "paused", role: "follower" });
  });

  test("a scripted client shows what it waits for", () => {
    const model = playerModel(election());
    expect(statesAt(model, model.steps.length - 1)[4]!.fields.map(({ name, value }) => `${name}: ${value}`)).toContain(
      "calls: read",
    );
  });

  test("where a window begins, they are those of that moment", () => {
    const model = playerModel(election(), { window: { fromMs: 210, toMs: 240 } });
    const [a, , c] = statesAt(model, -1);
    expect(a!.condition).toBe("down");
    expect(c!.role).toBe("candidate");
  });
});

describe("steps", () => {
  const model = playerModel(election());

  test("tell in a few words what happens, each with what its node did", () => {
    const text = model.steps
      .map(({ at, text: words, log }) =>
        [
          `${at}  ${words}`,
          ...log.map((line) => `       ${line.lane < 0 ? "" : model.layout.lanes[line.lane]!.name} ${line.text}`),
        ].join("\n"),
      )
      .join("\n");
    return expect(`${text}\n`).toMatchFileSnapshot("snapshots/player-steps.txt");
  });

  test("begin in order, each at a place in the diagram", () => {
    for (const [index, step] of model.steps.entries()) {
      if (index > 0) expect(step.y).toBeGreaterThanOrEqual(model.steps[index - 1]!.y);
      expect(step.y).toBeLessThanOrEqual(model.layout.bottom);
    }
  });

  test("are what arrows, marks and labels point to", () => {
    const last = model.steps.length - 1;
    const { arrows, marks, labels, walls, bars } = model.layout;
    for (const { sent, ended } of arrows) {
      expect(sent).toBeLessThanOrEqual(last);
      if (ended >= 0) expect(ended).toBeGreaterThanOrEqual(sent);
    }
    for (const { event } of [...marks, ...labels, ...walls, ...bars]) expect(event).toBeLessThanOrEqual(last);
    const delivered = arrows.find(({ end, to }) => end === "head" && to === 1)!;
    expect(model.steps[delivered.ended]!.text).toBe("Heartbeat · A → B");
  });

  test("the first one shown is the beginning with all of the run in view, the start, the end, or the highlighted event", () => {
    expect(model).toMatchObject({ first: 0, whole: true });
    expect(playerModel(election(), { begin: "start" })).toMatchObject({ first: 0 });
    expect(playerModel(election(), { begin: "start" }).whole).toBeUndefined();
    expect(playerModel(election(), { begin: "end" }).first).toBe(model.steps.length - 1);
    const { first, whole, steps } = playerModel(election(), { begin: model.steps[3]!.at });
    expect([steps[first]!.at <= model.steps[3]!.at, steps[first + 1]!.at > model.steps[3]!.at]).toEqual([true, true]);
    expect(whole).toBeUndefined();
  });

  test("a player that begins at a time does not say before what goes wrong later", () => {
    const system = { protocol: twoGenerals({ acknowledgements: 0 }), faults: [drop({ from: "A", to: "B", nth: 1 })] };
    const run = simulate({ ...system, properties: safetyOf(system) });
    const told = (options: PlayerOptions): string => JSON.stringify(playerModel(run, options).layout.notes);
    expect(told({})).toContain("attacks alone");
    expect(told({ begin: 1 })).not.toContain("attacks alone");
    expect(playerModel(run, { begin: 1 }).layout.description).not.toContain("attacks alone");
    expect(player(run, { begin: 1 }).toSvg()).not.toContain("attacks alone");
  });

  test("a player that begins at a time describes the part that it draws", () => {
    const scene = new Scene(["A", "B"]);
    for (let at = 0; at < 250; at++) scene.say(at, "A", "B", "hi", { arrives: [at + 0.5] });
    const run = scene.run();
    const described = (options: PlayerOptions): string => playerModel(run, options).layout.description;
    expect(described({ begin: 240 })).toBe(described({}));
    expect(described({ begin: 240, maxEvents: 50 })).toBe(described({ maxEvents: 50 }));
    const window = { fromMs: 20, toMs: 60 };
    expect(described({ begin: 240, window })).toBe(described({ window }));
    expect(player(run, { begin: 240, window }).toSvg()).toBe(player(run, { window }).toSvg());
    expect(described({ begin: 40, window })).toBe(described({ window: { fromMs: 20, toMs: 40 } }));
  });

  test("a highlighted event is the first one shown", () => {
    const crash = election().trace.events.findIndex(({ kind }) => kind === "crash");
    const highlighted = playerModel(election(), { highlight: crash });
    expect(highlighted.steps[highlighted.first]!.text).toBe("A crashes");
  });
});

describe("playing", () => {
  const model = playerModel(election());

  test("reaches every step in order, and ends", () => {
    let at = { y: model.steps[0]!.y, index: 0, ended: false };
    const seen = new Set([0]);
    for (let frame = 0; frame < 100_000 && !at.ended; frame++) {
      const next = advance(model, at, 1 / 60, 1);
      expect(next.index).toBeGreaterThanOrEqual(at.index);
      at = next;
      seen.add(at.index);
    }
    expect(at).toMatchObject({ index: model.steps.length - 1, ended: true });
    expect(seen.size).toBeGreaterThan(20);
  });

  test("twice as fast takes half the time", () => {
    const start = { y: 100, index: 0 };
    expect(advance(model, start, 1, 2).y - 100).toBeCloseTo(2 * pixelsPerSecond, 9);
    expect(advance(model, start, 1, 2)).toEqual(advance(model, start, 2, 1));
  });

  test("a place in the diagram is the step above it", () => {
    expect(stepAtHeight(model, 0)).toBe(-1);
    expect(stepAtHeight(model, model.steps[5]!.y + 0.01)).toBeGreaterThanOrEqual(5);
    expect(stepAtHeight(model, 1e9)).toBe(model.steps.length - 1);
  });

  test("the log ends at the step, and can be one node's", () => {
    const at = model.steps.findIndex(({ text }) => text === "A crashes");
    const lines = logUpTo(model, at, undefined, 6);
    expect(lines).toHaveLength(6);
    expect(lines.at(-1)).toMatchObject({ lane: 0, text: "crashes", bad: true, step: at });
    expect(logUpTo(model, at, 1, 50).every(({ lane }) => lane === 1 || lane < 0)).toBe(true);
  });

  test("times are told in the run's own unit", () => {
    expect(timeOf(model, model.steps.length - 1)).toBe("249 ms");
    expect(timeOf(playerModel(new Scene(["A", "B"], "steps").say(3, "A", "B", "hi", { arrives: [4] }).run()), 1)).toBe(
      "step 4",
    );
  });
});

describe("the forms", () => {
  const bundle = player(election()).toMimeBundle();

  test("are the model, HTML that stands alone, a picture and text", () => {
    expect(Object.keys(bundle)).toEqual([playerMimeType, "text/html", "image/svg+xml", "text/plain"]);
  });

  test("are the same bytes each time", () => {
    expect(JSON.stringify(player(election()).toMimeBundle())).toBe(JSON.stringify(bundle));
  });

  test("the model is plain JSON and survives the way through a notebook's file", () => {
    const model = bundle[playerMimeType];
    expect(JSON.parse(JSON.stringify(model))).toEqual(model);
    expect(readModel(model)).toBe(model);
  });

  test("are small: a run of about 60 messages takes less than 200 kB in all", () => {
    const scene = new Scene(["A", "B", "C", "D", "E"]);
    for (const at of [0, 50, 100, 150, 200, 250]) {
      for (const to of ["B", "C", "D", "E"]) {
        scene.say(at, "A", to, { kind: "AppendEntries", term: 3, entries: [] }, { arrives: [at + 5] });
        scene.say(at + 5, to, "A", { kind: "AppendEntriesReply", term: 3, success: true }, { arrives: [at + 10] });
      }
    }
    expect(JSON.stringify(player(scene.run()).toMimeBundle()).length).toBeLessThan(200_000);
  });

  test("load nothing: no address but the name space of SVG", () => {
    const addresses = String(bundle["text/html"]).match(/(?:https?:)?\/\/[\w.-]+\.\w+/g) ?? [];
    expect(new Set(addresses)).toEqual(new Set(["http://www.w3.org"]));
  });

  test("show the picture where scripts are taken out", () => {
    const html = String(bundle["text/html"]).replace(/<script>.*<\/script>/s, "");
    const image = allOf(readMarkup(html.replace(/<img([^>]*)>/, "<img$1/>"))).find(({ tag }) => tag === "img")!;
    expect(image.attributes["alt"]).toContain("A crashes at 200 ms");
    const svg = decodeURIComponent(image.attributes["src"]!.replace("data:image/svg+xml,", ""));
    const elements = allOf(readMarkup(svg));
    expect(elements.filter(({ tag }) => tag === "path").length).toBeGreaterThan(40);
    // An image shows no tooltips: they would only be carried along.
    expect(elements.filter(({ tag }) => tag === "title").map(({ text }) => text)).toEqual([
      "Space-time diagram of A, B, C, D and bob from 0 to 249 ms",
    ]);
  });

  test("keep what a message says out of the script", () => {
    const evil = "</script><script>alert(1)</script><!--\u2028";
    const run = new Scene(["A", "B"]).say(1, "A", "B", { kind: evil }, { arrives: [5] }).run();
    const html = String(player(run).toMimeBundle()["text/html"]);
    expect(html.match(/<\/script>/g)).toHaveLength(1);
    expect(html.match(/<script>/g)).toHaveLength(1);
    const body = /<script>(.*)<\/script>/s.exec(html)![1]!;
    expect(() =>
      runInNewContext(
        `(() => { ${body.replace(/^\(\(\)=>\{|\}\)\(\)$/g, "").replace("distlabPlayer.mountAll", "void ")} })`,
      ),
    ).not.toThrow();
  });

  test("the view's script parses, defines one name and does nothing until it is asked", () => {
    const found: unknown = runInNewContext(`${viewScript()}; typeof distlabPlayer.mountAll`);
    expect(found).toBe("function");
  });

  test("two different runs have different names in a page", () => {
    const name = (run: Traced): string => playerHtml(playerModel(run), "<svg/>", "").name;
    expect(name(randomRun(1))).not.toBe(name(randomRun(2)));
    expect(name(randomRun(1))).toBe(name(randomRun(1)));
  });
});

describe("the runs behind players", () => {
  const runOf = (events: number): Traced => ({
    protocols: {},
    trace: {
      nodes: ["A"],
      time: "ms",
      origin: "",
      events: Array.from({ length: events }, () => ({ kind: "crash", at: 0, node: "A" })),
    },
  });

  test("are forgotten, the oldest first, when there are too many or too long ones; the newest never", () => {
    for (let shown = 0; shown < 205; shown++) rememberRun(`short ${shown}`, { run: runOf(1), options: {} });
    expect(recentRun("short 4")).toBeUndefined();
    expect(recentRun("short 5")).toBeDefined();
    rememberRun("long 1", { run: runOf(300_000), options: {} });
    rememberRun("long 2", { run: runOf(300_000), options: {} });
    expect(recentRun("long 1")).toBeUndefined();
    rememberRun("very long", { run: runOf(600_000), options: {} });
    expect([recentRun("long 2"), recentRun("very long")]).toEqual([undefined, expect.anything()]);
  });
});

describe("a model that cannot be shown", () => {
  test.each([
    [null, "This is not the recording of a run."],
    [{ steps: [] }, "This is not the recording of a run."],
    [
      { ...playerModel(election()), version: playerVersion + 1 },
      "This run was recorded by a newer version of the course.",
    ],
    [{ ...playerModel(election()), steps: [] }, "This run has no events."],
  ])("is named by a sentence", (value, sentence) => {
    expect(readModel(value)).toBe(sentence);
  });
});

test("an option that is not allowed is refused with a sentence", () => {
  expect(() => player(election(), { begin: "middle" as "end" })).toThrow(
    "begin is middle; it must be start, end or a time",
  );
  expect(() => player(election(), { nodes: ["Z"] })).toThrow("nodes has Z");
});
