/** A service's diagram and chart, drawn for the width that they have. Machines are buttons, and the chart is a slider. */
import { h, type ComponentChild, type JSX } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Shape } from "../../../lib/draw/element";
import { paintChart, secondAt } from "../../../lib/load/picture/chart";
import { paintDiagram } from "../../../lib/load/picture/diagram";
import { paintDots } from "../../../lib/load/picture/dots";
import { paintLegend } from "../../../lib/load/picture/legend";
import { stageOf, type AnimationStage } from "../../../lib/load/picture/animation";
import { MovingDots } from "./moving-dots";
import type { Rerun, ServiceSession } from "./session";

/** The range of widths for which the drawing is laid out, in pixels. Below `least`, it is scaled down. */
const widths = { least: 320, most: 900 };

/** Converts a library's shape to a Preact node. `propertiesOf` adds properties to it and to its descendants. */
function nodeOf(shape: Shape | string, propertiesOf?: (shape: Shape) => object | undefined): ComponentChild {
  if (typeof shape === "string") return shape;
  // The key keeps the focus on a machine while the shapes before it come and go.
  const properties = { key: shape.attributes["data-machine"], ...shape.attributes, ...propertiesOf?.(shape) };
  return h(shape.tag, properties, ...shape.children.map((child) => nodeOf(child, propertiesOf)));
}

interface Properties {
  readonly session: ServiceSession;
  readonly rerun?: Rerun | undefined;
}

interface StageProperties extends Properties {
  readonly stage: AnimationStage;
}

/** The requests' dots as SVG shapes, which print sharply. During playback, `MovingDots` draws them instead. */
function Dots({ session, stage }: StageProperties): JSX.Element | null {
  const { isPlaying, atMs } = session.clock;
  return isPlaying.value ? null : <>{nodeOf(paintDots(stage, atMs.value))}</>;
}

function Diagram({ session, rerun, stage }: StageProperties): JSX.Element {
  const { width, height } = stage;
  const viewBox = `0 0 ${width} ${height}`;
  const { isBefore } = session.shown.value;
  const { below, above } = paintDiagram(stage, session.second.value);
  const asButton = ({ attributes, children }: Shape): object | undefined => {
    const id = attributes["data-machine"];
    if (typeof id !== "string" || !rerun || isBefore) return undefined;
    const onClick = (): void => void session.toggle(id, rerun);
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.key !== "Enter" && event.key !== " ") return;
      event.preventDefault();
      event.stopPropagation();
      onClick();
    };
    const name = `${(children[0] as Shape).children.join("")}. ${session.isDown(id) ? "Restart" : "Crash"} it`;
    return { role: "button", tabindex: 0, "aria-label": name, onClick, onKeyDown };
  };
  return (
    <div class="service-layers">
      <svg viewBox={viewBox} role="presentation">
        {nodeOf(below)}
      </svg>
      {session.clock.isPlaying.value ? <MovingDots clock={session.clock} stage={stage} /> : null}
      <svg class="service-diagram" width={width} viewBox={viewBox} role="group" aria-label="The parts">
        <Dots session={session} stage={stage} />
        {nodeOf(above, asButton)}
      </svg>
    </div>
  );
}

function Legend({ session, stage }: StageProperties): JSX.Element {
  const { shape, height } = paintLegend(stage, session.second.value);
  return (
    <svg class="service-legend" width={stage.width} viewBox={`0 0 ${stage.width} ${height}`}>
      {nodeOf(shape)}
    </svg>
  );
}

function Chart({ session, stage }: StageProperties): JSX.Element {
  const { result, width } = stage;
  const second = session.second.value;
  const { shape, height } = paintChart(stage, second);
  const follow = ({ currentTarget, clientX }: MouseEvent): void => {
    const box = (currentTarget as Element).getBoundingClientRect();
    session.showSecond(secondAt(stage, ((clientX - box.left) / box.width) * width));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = { ArrowLeft: -1, ArrowRight: 1, Home: -Infinity, End: Infinity }[event.key];
    if (step === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    session.showSecond(second + step);
  };
  return (
    <div
      class="service-chart"
      role="slider"
      tabIndex={0}
      aria-label="The second that is shown"
      aria-valuemin={0}
      aria-valuemax={result.seconds - 1}
      aria-valuenow={second}
      onKeyDown={onKeyDown}
    >
      <svg
        width={width}
        viewBox={`0 0 ${width} ${height}`}
        onClick={follow}
        onPointerMove={(event) => event.buttons === 1 && follow(event)}
      >
        {nodeOf(shape)}
      </svg>
    </div>
  );
}

export function ServiceDrawing(properties: Properties): JSX.Element {
  const frame = useRef<HTMLDivElement>(null);
  const [room, setRoom] = useState(Math.min(846, innerWidth - 40));
  useLayoutEffect(() => {
    const element = frame.current!;
    const measure = (): void => setRoom((earlier) => element.clientWidth || earlier);
    const observer = new ResizeObserver(() => requestAnimationFrame(measure));
    measure();
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  const width = Math.max(widths.least, Math.min(widths.most, room));
  const { session } = properties;
  const model = session.current.value;
  const { now, before, minHeight } = useMemo(() => {
    const stages = { now: stageOf(model, width), before: model.before && stageOf(model, width, true) };
    const heightOf = (stage: AnimationStage): string =>
      `min(${stage.height}px, var(--tallest, 999em)) + ${paintLegend(stage, 0).height + paintChart(stage, 0).height}px`;
    // An earlier design gets as much room as this one, so that the page below stays in its place.
    return { ...stages, minHeight: stages.before && `max(${heightOf(stages.before)}, ${heightOf(stages.now)})` };
  }, [model, width]);
  const stage = (session.shown.value.isBefore && before) || now;
  return (
    <div class="service-drawing dl" ref={frame} style={{ minHeight }} aria-busy={session.isRunning.value}>
      <Diagram {...properties} stage={stage} />
      <Legend session={session} stage={stage} />
      <Chart session={session} stage={stage} />
    </div>
  );
}
