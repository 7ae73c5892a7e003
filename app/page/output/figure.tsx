/** A figure with its caption. It has a wide and a narrow layout, and style/figure.css shows the one that fits. */
import type { ComponentChildren, JSX } from "preact";
import { isObject } from "../../notebook/json";
import { surroundings } from "../surroundings";
import { ShadowContent, sizeOf } from "./shadow";
import { Words } from "./words";

function FigureLayout({ svg, only: variant }: { svg: string; only: "wide" | "narrow" | undefined }): JSX.Element {
  return (
    <div class="figure-layout" data-only={variant} style={`--own-width:${sizeOf(svg)?.width ?? 600}px`}>
      <ShadowContent content={svg} make={surroundings.safeSvg} label="Figure" />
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
      <FigureLayout svg={wide} only={hasNarrow ? "wide" : undefined} />
      {hasNarrow ? <FigureLayout svg={narrow} only="narrow" /> : null}
      {typeof caption === "string" ? (
        <figcaption>
          <Words text={caption} />
        </figcaption>
      ) : null}
    </figure>
  );
}
