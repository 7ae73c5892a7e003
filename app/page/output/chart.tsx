/** A Vega or Vega-Lite chart. Vega is loaded on demand; until then the output's image or text is shown. */
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { isNotLoaded } from "../client/connected";
import { presenting } from "../state/presenting";
import { theme } from "../theme";
import { loadCharts } from "./load-vega";
import { useNear } from "./use-near";
import type { Room } from "./vega";
import type { JsonObject } from "../../notebook/json";

type Drawn = "waiting" | "drawn" | { readonly failed: string };

/** The height in pixels of what surrounds the plot: the cell's bar, a slider, the axes and the caption. */
const aroundPlot = 250;

/** The space for a chart, less padding. In presentation mode, the chart and its slider must fit the screen. */
function roomIn(figure: HTMLElement): Room {
  const { clientWidth } = figure;
  const zoom = figure.getBoundingClientRect().width / clientWidth;
  return {
    width: clientWidth - 2 * Number.parseFloat(getComputedStyle(figure).getPropertyValue("--cell-pad-x")),
    plotHeight: presenting.peek() ? Math.max(200, innerHeight / zoom - aroundPlot) : Infinity,
  };
}

export function Chart({
  spec,
  mode,
  description,
  children,
}: {
  spec: JsonObject;
  mode: "vega-lite" | "vega";
  description: string;
  /** Shown until the chart is drawn, and if it cannot be. */
  children: ComponentChildren;
}): JSX.Element {
  const figure = useRef<HTMLElement>(null);
  const place = useRef<HTMLDivElement>(null);
  const near = useNear(figure);
  const [drawn, setDrawn] = useState<Drawn>("waiting");
  const currentTheme = theme.value;
  useEffect(() => {
    if (!near) return;
    let stop: (() => void) | null = null;
    let cancelled = false;
    const draw = async (): Promise<void> => {
      const { drawChart } = await loadCharts();
      if (cancelled || place.current === null) return;
      stop = await drawChart(place.current, spec, mode, description, roomIn(figure.current!));
      if (cancelled) stop();
      else setDrawn("drawn");
    };
    draw().catch((error: unknown) => {
      if (!cancelled) setDrawn({ failed: error instanceof Error ? error.message : String(error) });
      // Rethrow a load failure, so that ../missing-part.ts shows its banner.
      if (isNotLoaded(error)) throw error;
    });
    return () => {
      cancelled = true;
      stop?.();
    };
  }, [near, spec, mode, description, currentTheme, presenting.value]);
  return (
    <figure class="chart" ref={figure}>
      <div
        ref={place}
        class={drawn === "drawn" ? "chart-place" : "chart-place unseen"}
        tabIndex={drawn === "drawn" ? 0 : -1}
      />
      {drawn === "drawn" ? null : children}
      {typeof drawn === "object" ? (
        <figcaption class="soft">This chart cannot be drawn: {drawn.failed}</figcaption>
      ) : null}
    </figure>
  );
}
