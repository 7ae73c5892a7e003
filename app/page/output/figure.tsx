/** A figure with its caption. It has a wide and a narrow layout, and style/figure.css shows the one that fits. */
import type { ComponentChildren, JSX } from "preact";
import { isObject } from "../../notebook/json";
import { surroundings } from "../surroundings";
import { ShadowContent, sizeOf } from "./shadow";
import { Words } from "./words";

function Layout({ svg, only }: { svg: string; only: "wide" | "narrow" | undefined }): JSX.Element {
  return (
    <div class="figure-layout" data-only={only} style={`--own-width:${sizeOf(svg)?.width ?? 600}px`}>
      <ShadowContent content={svg} make={surroundings.safeSvg} label="Figure" />
    </div>
  );
}

/** @param children what is shown if the value is not a figure */
export function FigureOutput({ value, children }: { value: unknown; children?: ComponentChildren }): JSX.Element {
  const { wide, narrow, caption } = isObject(value) ? value : {};
  if (typeof wide !== "string") return <>{children}</>;
  const hasNarrow = typeof narrow === "string";
  return (
    <figure class="figure">
      <Layout svg={wide} only={hasNarrow ? "wide" : undefined} />
      {hasNarrow ? <Layout svg={narrow} only="narrow" /> : null}
      {typeof caption === "string" ? (
        <figcaption>
          <Words text={caption} />
        </figcaption>
      ) : null}
    </figure>
  );
}
