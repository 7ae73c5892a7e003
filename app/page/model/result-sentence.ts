/** The first sentence of a cell's result, which a screen reader speaks after a run or the move of a slider. */
import { stripAnsi } from "../../notebook/ansi";
import { controlMime, playerMime, serviceMime, textOf, vegaLiteMime } from "../../notebook/display";
import { isObject } from "../../notebook/json";
import { joinMultiline, type MimeBundle, type Output } from "../../notebook/notebook";

/** Printed text up to this length is spoken whole, and a longer first sentence is cut here. */
const maxPrintedLength = 200;

/** Null if the cell shows nothing but controls. Warnings are spoken only if there is no other output. */
export async function resultSentence(outputs: readonly Output[]): Promise<string | null> {
  const results = outputs.filter((output) =>
    "data" in output ? !(controlMime in output.data) : output.kind === "stream",
  );
  const result = results.find((output) => output.kind !== "stream" || output.name !== "stderr") ?? results[0];
  if (result === undefined || result.kind === "error") return null;
  return (result.kind === "stream" ? printedSentence(result.text) : await sentenceOf(result.data)) || null;
}

async function sentenceOf(data: MimeBundle): Promise<string> {
  const { [vegaLiteMime]: chart, [playerMime]: player, [serviceMime]: service, "text/html": html } = data;
  const text = textOf(data) ?? "A drawing.";
  if (isObject(chart) && typeof chart["description"] === "string") return firstSentence(chart["description"]);
  if (service !== undefined)
    return import("../service/screen-reader-text")
      .then(({ sentenceOfService }) => sentenceOfService(service))
      .catch(() => firstSentence(text));
  const narration = isObject(player) ? player["narration"] : undefined;
  const stop = isObject(narration) && Array.isArray(narration["stops"]) ? narration["stops"][0] : undefined;
  if (isObject(stop)) return String(stop["text"]);
  if (Object.keys(data).length === 1 && html === undefined) return printedSentence(text);
  return tableSentence(joinMultiline(html)) ?? cut(firstSentence(text));
}

/** `The first of 3 rows has node: A; role: leader` */
function tableSentence(html: string): string | undefined {
  if (!html.includes("<table")) return undefined;
  const table = new DOMParser().parseFromString(html, "text/html").querySelector("table");
  const [head, first, ...others] = table?.querySelectorAll("tr") ?? [];
  if (head === undefined || first === undefined) return undefined;
  const cells = [...first.children].map(
    (cell, column) => `${head.children[column]?.textContent ?? ""}: ${cell.textContent}`,
  );
  return `${others.length === 0 ? "" : `The first of ${others.length + 1} rows has `}${cells.join("; ")}`;
}

function printedSentence(output: string): string {
  const text = stripAnsi(output.slice(0, 20 * maxPrintedLength)).trim();
  const oneLine = text.replaceAll(/\s+/g, " ");
  const first = firstSentence(text);
  // A printed list or object may begin with a line that has only its bracket.
  return cut(oneLine.length > maxPrintedLength && /[\p{L}\d]/u.test(first) ? first : oneLine);
}

const firstSentence = (text: string): string => text.trim().split(/\n|(?<=[.?!]) (?=\p{Lu})/u, 1)[0]!;

const cut = (text: string): string =>
  text.length <= maxPrintedLength ? text : `${text.slice(0, maxPrintedLength).replace(/\s\S*$/, "")} …`;
