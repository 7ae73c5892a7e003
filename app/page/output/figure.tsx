/** A figure with its caption. It has a wide and a narrow layout, and style/figure.css shows the one that fits. */
import type { ComponentChildren, JSX } from "preact";
import { isObject } from "../../notebook/json";
import { pageEnvironment } from "../environment";
import { ShadowContent, svgSizeOf } from "./shadow-dom";
import { InlineMarkdown } from "./inline-markdown";

function FigureLayout({ svg, variant }: { svg: string; variant: "wide" | "narrow" | undefined }): JSX.Element {
  return (
    <div class="figure-layout" data-only={variant} style={`--own-width:${svgSizeOf(svg)?.width ?? 600}px`}>
      <ShadowContent content={svg} render={pageEnvironment.sanitizeSvg} label="Figure" />
    </div>
  );
}

/** Renders a figure, or `children` as a fallback if `value` is not a valid figure. */
export function FigureOutput({ value, children }: { value: unknown; children?: ComponentChildren }): JSX.Element {
  const { wide, narrow, caption } = isObject(value) ? value : {};
  if (typeof wide !== "string") return <>{children}</>;
  const hasNarrow = typeof narrow === "string";
  return (
    <figure class="figure">
      <FigureLayout svg={wide} variant={hasNarrow ? "wide" : undefined} />
      {hasNarrow ? <FigureLayout svg={narrow} variant="narrow" /> : null}
      {typeof caption === "string" ? (
        <figcaption>
          <InlineMarkdown text={caption} />
        </figcaption>
      ) : null}
    </figure>
  );
}
