/** Renders minimal inline Markdown: code between backticks, and emphasis between asterisks. */
import type { JSX } from "preact";

const emphasisPattern = /(?<![\w*])\*(\S(?:[^*]*\S)?)\*(?![\w*])/;

export function InlineMarkdown({ text }: { readonly text: string }): JSX.Element {
  const parts = text.split("`").map((part, partIndex) => {
    if (partIndex % 2 === 1) return <code key={partIndex}>{part}</code>;
    return part
      .split(emphasisPattern)
      .map((segment, segmentIndex) => (segmentIndex % 2 === 1 ? <em key={segmentIndex}>{segment}</em> : segment));
  });
  return <>{parts}</>;
}
