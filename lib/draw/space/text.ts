/**
 * Renders a space-time diagram as text for a terminal: one line per event, with a column (lane) for each node. An arrow
 * is drawn where a message arrives or is lost. A run in steps has a shorter form than one in milliseconds: it has no
 * summary, and says when a message was sent only if that was not the step before.
 */
import { padEnd, padStart } from "../measure";
import { operation as formatOperation, formatCompactData, list, number, formatKindAndFields, timeText } from "../words";
import type { Plan } from "./coordinates";
import { describe } from "./sentence";
import type { Copy, Mark, Message, SpaceTimeStory, Weight } from "./items";

interface TextLine {
  readonly at: number;
  /** The event's index in the trace, which orders lines with the same time `at`. */
  readonly event: number;
  readonly description: string;
  /** The description without symbols, if it has any. */
  readonly spoken?: string;
  /**
   * An arrow between two lanes. It ends in a head, in a cross on the way (`lost`), or in one at a crashed node
   * (`atDown`).
   */
  readonly arrow?: { readonly from: number; readonly to: number; readonly ends: "head" | "lost" | "atDown" };
  /** A symbol in one lane, or in all. */
  readonly sign?: { readonly lane: number | "all"; readonly sign: string };
}

/** The `plan` has the diagram's resolved options, and the run's items to draw (`story`). */
export function textOf(plan: Plan): string {
  const { story, nodes } = plan;
  const lines = orderedLines(plan);
  const digits = story.time === "steps" ? 0 : digitsFor(lines);
  const times = lines.map((line) => line.at.toFixed(digits));
  const timeWidth = Math.max(2, story.time.length, ...times.map((time) => time.length));
  const laneWidth = Math.max(4, ...nodes.map((node) => Math.min(12, node.length) + 2));
  const nodeHeaders = nodes.map((node) => padEnd(node.slice(0, 12), laneWidth)).join("");
  const body = lines.map((line, index) =>
    `${padStart(times[index]!, timeWidth)}  ${renderLanes(plan, line, laneWidth)} ${line.description}`.trimEnd(),
  );
  const header = `${padStart(story.time === "ms" ? "ms" : "step", timeWidth)}  ${nodeHeaders}`.trimEnd();
  const heading = [plan.title, story.time === "ms" ? describe(plan).description : ""].filter(Boolean).join(". ");
  const notes = plan.notes.filter((note) => story.time === "ms" || note !== story.origin);
  return [...(heading === "" ? [] : [heading, ""]), header, ...body, ...notes].join("\n");
}

/** The diagram's events in order, and then its notes, for a screen reader. */
export function eventsOf(plan: Plan): readonly string[] {
  const lines = orderedLines(plan);
  const digits = digitsFor(lines);
  const events = lines.map(
    ({ at, description, spoken = description }) =>
      `${timeText(plan.story.time, Number(at.toFixed(digits)))}: ${spoken}`,
  );
  return [...events, ...plan.notes.filter((note) => note !== plan.story.origin)];
}

function orderedLines(plan: Plan): readonly TextLine[] {
  return linesOf(plan)
    .filter((line) => line.at >= plan.from && line.at <= plan.to)
    .toSorted((a, b) => a.at - b.at || a.event - b.event);
}

/** As many decimals as are needed to tell the times apart, and no more than three. */
function digitsFor(lines: readonly TextLine[]): number {
  const times = [...new Set(lines.map((line) => line.at))];
  for (let digits = 0; digits < 3; digits++) {
    if (times.every((at) => Math.abs(at - Number(at.toFixed(digits))) < 1e-9)) return digits;
    if (digits > 0 && new Set(times.map((at) => at.toFixed(digits))).size === times.length) return digits;
  }
  return 3;
}

const lifelineCharacters: { readonly [weight in Weight]: string } = {
  thin: "│",
  thick: "┃",
  dashed: "┊",
  down: " ",
  paused: "·",
};

function renderLanes({ story, nodes }: Plan, line: TextLine, laneWidth: number): string {
  const cells = nodes.map((node) => lifelineCharacters[lineStyleAt(story, node, line.at)]);
  const characters = cells.flatMap((cell) => [cell, ...Array.from({ length: laneWidth - 1 }, () => " ")]);
  for (const lane of nodes.keys())
    if (line.sign?.lane === lane || line.sign?.lane === "all") characters[lane * laneWidth] = line.sign.sign;
  if (line.arrow) drawArrow(characters, line.arrow, laneWidth);
  return characters.join("");
}

function drawArrow(characters: string[], { from, to, ends }: NonNullable<TextLine["arrow"]>, laneWidth: number): void {
  const start = from * laneWidth;
  const end = to * laneWidth;
  if (start === end) {
    characters[start + 1] = ends === "head" ? "↺" : "✕";
    return;
  }
  const direction = end > start ? 1 : -1;
  const lossColumn = start + direction * Math.max(3, Math.floor(Math.abs(end - start) * 0.6));
  const stop = ends === "lost" ? lossColumn : ends === "atDown" ? end : end - direction;
  for (let column = start + direction; column !== stop; column += direction)
    characters[column] = characters[column] === " " ? "─" : "┼";
  characters[stop] = ends !== "head" ? "✕" : direction > 0 ? "▶" : "◀";
}

/** The style of a node's lifeline at a time, from the segments (`stretches`) of that line. */
function lineStyleAt(story: SpaceTimeStory, node: string, at: number): Weight {
  let weight: Weight = "thin";
  for (const stretch of story.stretches) if (stretch.node === node && stretch.from <= at) weight = stretch.weight;
  return weight;
}

function linesOf(plan: Plan): readonly TextLine[] {
  const { story, nodes } = plan;
  const laneOf = new Map(nodes.map((node, index) => [node, index]));
  const visibleMessages = story.messages.filter((message) => laneOf.has(message.from) && laneOf.has(message.to));
  const marks = story.marks.filter((mark) => mark.node === undefined || laneOf.has(mark.node));
  const needsSendLine = ({ copies }: Message): boolean =>
    story.time === "ms" || !copies.some(({ at }) => at <= plan.to);
  return [
    ...visibleMessages.flatMap((message) => message.copies.map((copy) => arrivalLine(plan, message, copy, laneOf))),
    ...sendLines(plan, visibleMessages.filter(needsSendLine)),
    ...marks.map((mark) =>
      mark.kind === "violation" && story.time === "steps" ? conclusionLine(plan, mark) : markLine(mark, laneOf),
    ),
    ...story.walls.flatMap((wall) => partitionLines(wall)),
    ...story.bars.filter((bar) => laneOf.has(bar.client)).flatMap((bar) => operationLines(bar, laneOf)),
  ];
}

const fateTexts: { readonly [fate in Copy["fate"]]: string } = {
  delivered: "",
  loss: "lost",
  drop: "dropped",
  cut: "lost: the link is cut",
  down: "lost: its receiver is down",
};

/** The line for one delivery or loss (`copy`) of a message. */
function arrivalLine({ story }: Plan, message: Message, copy: Copy, laneOf: ReadonlyMap<string, number>): TextLine {
  const notes = [
    fateTexts[copy.fate],
    message.corrupted ? "corrupted" : "",
    message.copies.indexOf(copy) > 0 ? "duplicate" : "",
  ];
  const sentText =
    story.time === "ms" ? `sent at ${number(Number(message.sentAt.toFixed(3)), 8)}` : `sent in step ${message.sentAt}`;
  const content = formatKindAndFields(message.message, 60);
  const arrival =
    copy.fate === "delivered"
      ? `${message.to} receives ${content} from ${message.from}`
      : `${content} from ${message.from} to ${message.to}`;
  const parts = [
    `${message.from} → ${message.to}  ${content}`,
    ...notes.filter((note) => note !== ""),
    ...(story.time === "steps" && copy.at - message.sentAt <= 1 ? [] : [sentText]),
  ];
  return {
    at: copy.at,
    event: copy.event,
    description: parts.join(" · "),
    spoken: [arrival, ...notes.filter((note) => note !== "")].join(", "),
    arrow: { from: laneOf.get(message.from)!, to: laneOf.get(message.to)!, ends: endOf(copy) },
  };
}

function endOf({ fate }: Copy): "head" | "lost" | "atDown" {
  return fate === "delivered" ? "head" : fate === "down" ? "atDown" : "lost";
}

/** One line for all messages of one kind that a node sends at the same time. */
function sendLines({ nodes }: Plan, messages: readonly Message[]): readonly TextLine[] {
  const batches = new Map<string, Message[]>();
  for (const message of messages) {
    const key = `${message.from} ${message.sentAt} ${message.kind}`;
    const batch = batches.get(key);
    if (batch) batch.push(message);
    else batches.set(key, [message]);
  }
  return [...batches.values()].map((batch) => {
    const { from, sentAt, event, kind } = batch[0]!;
    const description = `${from} sends ${kind} to ${list([...new Set(batch.map(({ to }) => to))])}`;
    return { at: sentAt, event, description, sign: { lane: nodes.indexOf(from), sign: "•" } };
  });
}

/** `fail`: a handler threw. `save`: a save failed. `condition`: a node's health changed. `value`: its fields did. */
const markSymbols: { readonly [kind in Mark["kind"]]: string } = {
  crash: "✕",
  fail: "✕",
  violation: "▲",
  restart: "○",
  timer: "◦",
  role: "┃",
  decided: "◆",
  save: "□",
  condition: "═",
  value: "▪",
};

/** The end of a counterexample, across all lanes: the property's own sentence, or else its name. */
function conclusionLine({ properties = [] }: Plan, { at, event, text }: Mark): TextLine {
  const name = properties.find((property) => text.startsWith(`${property}: `));
  const description = name === undefined ? `VIOLATION: ${text}` : text.slice(name.length + 2);
  return { at, event, description, sign: { lane: "all", sign: markSymbols.violation } };
}

function markLine(mark: Mark, laneOf: ReadonlyMap<string, number>): TextLine {
  const { kind, at, event, node, text } = mark;
  const nodePrefix = node === undefined ? "" : `${node} `;
  const textByKind: { readonly [kind in Mark["kind"]]: string } = {
    crash: `${nodePrefix}crashes`,
    restart: `${nodePrefix}restarts`,
    timer: `${nodePrefix}timer ${text}`,
    role: `${nodePrefix}becomes ${text}`,
    decided: nodePrefix + (mark.words ?? `decides ${text}`),
    save: `${nodePrefix}${text}`,
    condition: `${nodePrefix}${text}`,
    value: `${nodePrefix}has ${text}`,
    fail: `${nodePrefix}fails: ${text}`,
    violation: `VIOLATION: ${text}`,
  };
  return {
    at,
    event,
    description: textByKind[kind],
    ...(kind === "timer" && { spoken: `the timer ${text} fires at ${node}` }),
    ...(node === undefined ? {} : { sign: { lane: laneOf.get(node)!, sign: markSymbols[kind] } }),
  };
}

/** The lines for the start and the end of a partition or a set of cut links. */
function partitionLines({
  event,
  from,
  to,
  isHealed,
  groups,
  links,
}: SpaceTimeStory["walls"][number]): readonly TextLine[] {
  const linksText = groups
    ? groups.map((group) => group.join(" ")).join(" ‖ ")
    : links.map(([sender, receiver]) => `${sender}→${receiver}`).join(" ");
  const spokenLinks = groups
    ? `the network between ${list(groups.map((group) => `the side of ${group.join(", ")}`))}`
    : `the network ${list(links.map(([sender, receiver]) => `from ${sender} to ${receiver}`))}`;
  const ending = isHealed ? "healed" : "still cut";
  return [
    { at: from, event, description: `══ cut: ${linksText}`, spoken: `${spokenLinks} is cut` },
    {
      at: to,
      event: Number.MAX_SAFE_INTEGER,
      description: `══ ${ending}: ${linksText}`,
      spoken: `${spokenLinks} is ${ending}`,
    },
  ];
}

/** The lines for the call and the return of a client's operation. */
function operationLines(bar: SpaceTimeStory["bars"][number], laneOf: ReadonlyMap<string, number>): readonly TextLine[] {
  const lane = laneOf.get(bar.client)!;
  const callLine = {
    at: bar.from,
    event: bar.event,
    description: `${bar.client} calls ${formatOperation(bar.operation, 50)}`,
    sign: { lane, sign: "┌" },
  };
  if (bar.to === undefined) return [callLine];
  const description = `${bar.client} gets ${formatCompactData(bar.result ?? null, 40)} for ${formatOperation(bar.operation, 40)}`;
  return [callLine, { at: bar.to, event: bar.returnEvent ?? bar.event, description, sign: { lane, sign: "└" } }];
}
