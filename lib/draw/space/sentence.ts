/** The title and alt text of a space-time diagram. */
import { count, list } from "../words";
import type { Mark, SpaceTimeStory } from "./items";
import type { Plan } from "./shown";

const maxDescribedEvents = 12;

/** Summarises the messages and notable events (`marks`) of a run's drawable items (`story`) between two times. */
export function describe({ story, nodes, from, to, title }: Plan): {
  readonly title: string;
  readonly description: string;
} {
  const unit = story.time === "ms" ? "ms" : "steps";
  const isInWindow = (at: number): boolean => at >= from && at <= to;
  const messages = story.messages.filter((message) => isInWindow(message.sentAt));
  const lostCount = messages.filter((message) => message.copies.some((copy) => copy.fate !== "delivered")).length;
  const marks = story.marks.filter((mark) => isInWindow(mark.at) && mark.kind !== "timer" && mark.kind !== "condition");
  const sentences = marks.slice(0, maxDescribedEvents).map((mark) => sentenceOf(story, mark));
  const omittedNote =
    marks.length > maxDescribedEvents ? [`and ${count(marks.length - maxDescribedEvents, "more event")}`] : [];
  const traffic = `${count(messages.length, "message")}${lostCount > 0 ? `, ${lostCount} lost` : ""}`;
  const span = `from ${formatTime(from)} to ${formatTime(to)} ${unit}`;
  return {
    title: title ?? `Space-time diagram of ${list(nodes)} ${span}`,
    description:
      `${traffic} ${span}. ${[...sentences, ...omittedNote].join("; ")}${marks.length > 0 ? "." : ""}`.trim(),
  };
}

function formatTime(at: number): string {
  return String(Number(at.toFixed(1)));
}

function sentenceOf(
  { time }: SpaceTimeStory,
  { kind, node, at, text, words: decisionText = `decides ${text}` }: Mark,
): string {
  const when = time === "ms" ? `at ${formatTime(at)} ms` : `in step ${at}`;
  switch (kind) {
    case "crash":
      return `${node} crashes ${when}`;
    case "restart":
      return `${node} restarts ${when}`;
    case "role":
      return `${node} becomes ${text} ${when}`;
    case "decided":
      return `${node} ${decisionText} ${when}`;
    case "violation":
      return `violation ${when}: ${text}`;
    default:
      return `${node ?? "the run"} ${when}: ${text}`;
  }
}
