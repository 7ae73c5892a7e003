/** Renders minimal inline Markdown: code between backticks, and emphasis between asterisks. */
import type { JSX } from "preact";

const stressed = /(?<![\w*])\*(\S(?:[^*]*\S)?)\*(?![\w*])/;

export function Words({ text }: { readonly text: string }): JSX.Element {
  const parts = text.split("`").map((part, at) => {
    if (at % 2 === 1) return <code key={at}>{part}</code>;
    return part.split(stressed).map((words, place) => (place % 2 === 1 ? <em key={place}>{words}</em> : words));
  });
  return <>{parts}</>;
}
