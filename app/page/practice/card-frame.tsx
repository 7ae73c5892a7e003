/** What the cards of problems, of repeated predictions and of a round's end share: the frame and its top line. */
import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { Icon } from "../views/common/icons";
import style from "./practice.css" with { type: "text" };

/** The place in a round or a review: how many questions it has, and whether each answer so far was right. */
export interface Progress {
  readonly length: number;
  readonly results: readonly boolean[];
}

interface Properties {
  /** The card's name for screen readers. */
  readonly name: string;
  readonly label: string;
  readonly remark?: ComponentChildren;
  readonly isRight?: boolean | undefined;
  readonly progress?: Progress | undefined;
  readonly title: ComponentChildren;
  /** Whether the reader's own action led here. The title then takes the focus, also whenever the label changes. */
  readonly takesFocus: boolean;
  /** A selector for what then scrolls into view, if that is not the title. */
  readonly scrollsTo?: string | undefined;
  readonly onKeyDown?: (event: KeyboardEvent) => void;
  readonly children: ComponentChildren;
}

function Dots({ length, results }: Progress): JSX.Element {
  const label = `${results.length} of ${length} answered, ${results.filter(Boolean).length} right`;
  return (
    <span class="problem-dots" role="img" aria-label={label}>
      {Array.from({ length }, (_, index) => {
        const isRight = results[index];
        if (isRight === undefined) return <i key={index} />;
        return (
          <i key={index} class={isRight ? "is-right" : "is-wrong"}>
            <Icon name={isRight ? "check" : "close"} />
          </i>
        );
      })}
    </span>
  );
}

export function Frame(properties: Properties): JSX.Element {
  const { name, label, remark, isRight, progress, title, takesFocus, scrollsTo, onKeyDown, children } = properties;
  const heading = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => {
    if (!takesFocus) return;
    heading.current?.focus({ preventScroll: true });
    const shown = scrollsTo === undefined ? heading.current : heading.current?.parentElement?.querySelector(scrollsTo);
    shown?.scrollIntoView({ block: "nearest" });
  }, [label]);
  const verdict = isRight === undefined ? "" : isRight ? " is-right" : " is-wrong";
  return (
    <section class={`predict problem${verdict}`} aria-label={name} onKeyDown={onKeyDown}>
      <style>{style}</style>
      <p class="problem-top">
        <b>{label}</b> <span>{remark}</span>
        {progress && <Dots {...progress} />}
      </p>
      <p class="problem-title" tabIndex={-1} ref={heading}>
        {title}
      </p>
      {children}
    </section>
  );
}
