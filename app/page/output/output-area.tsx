/** A cell's outputs, each rendered in its richest supported MIME type. */
import type { JSX } from "preact";
import {
  controlMime,
  figureMime,
  playerMime,
  predictMime,
  preferredMime,
  problemMime,
  runMime,
  runNamesIn,
  serviceMime,
  tableMime,
  textOf,
  vegaLiteMime,
  vegaMime,
} from "../../notebook/display";
import type { ErrorMark } from "../model/error-lines";
import { joinMultiline, type MimeBundle, type Output } from "../../notebook/notebook";
import type { PredictionSolution } from "../../notebook/prediction";
import { pageEnvironment } from "../environment";
import type { WhatIf } from "../state/running/what-if";
import { Prose } from "../views/common/prose";
import { Chart } from "./chart";
import { ErrorOutput, StderrOutput } from "./error";
import { ControlOutput, type ControlChangeHandler } from "./control";
import { FigureOutput } from "./figure";
import { HtmlOutput } from "./html";
import { PlayerOutput } from "../player/output";
import { StaticRun } from "../player/static-run";
import { VerdictTable } from "../player/verdict-table";
import { PredictOutput } from "./predict";
import { ProblemOutput } from "./practice-problem";
import { ServiceOutput } from "./service-player";
import { ShadowContent, svgSizeOf } from "./shadow-dom";
import { TextOutput } from "./text";
import { isObject, type Json } from "../../notebook/json";

/** What outputs need to know about their cell, and the callbacks that make them interactive. */
export interface OutputContext {
  readonly cellId: string;
  /** The notebook's folder, against which relative links and images are resolved. */
  readonly folder: string;
  readonly executionCount: number | null;
  /** The correct answer to the cell's prediction question, from its metadata. */
  readonly settlement: PredictionSolution | null;
  /** Puts the caret at an error's line. */
  readonly onGoToError: (mark: ErrorMark) => void;
  /** Called when the slider or choice in an output changes. Without this callback, controls are shown as text. */
  readonly onMove?: (outputIndex: number, ...change: Parameters<ControlChangeHandler>) => void;
  /**
   * Returns the "What if?" state, with which the reader changes an output's run. If absent, runs can only be played.
   */
  readonly whatIf?: (outputIndex: number) => WhatIf;
}

/** The bundle without these MIME types, as a fallback. */
function omitMimeTypes(bundle: MimeBundle, ...mimes: string[]): MimeBundle {
  return Object.fromEntries(Object.entries(bundle).filter(([mime]) => !mimes.includes(mime)));
}

/**
 * What the reader needs to change the simulated run in an output: `player` is the name under which the kernel stores
 * the run, and `whatIf` holds the changes. Undefined if the run cannot be changed.
 */
function editableRunOf(
  data: MimeBundle,
  { whatIf }: OutputContext,
  outputIndex: number,
): { readonly player: string; readonly whatIf: WhatIf } | undefined {
  const [player] = runNamesIn({ data });
  return player === undefined || whatIf === undefined ? undefined : { player, whatIf: whatIf(outputIndex) };
}

function Svg({ source, label }: { source: string; label: string }): JSX.Element {
  return <ShadowContent content={source} render={pageEnvironment.sanitizeSvg} label={label} size={svgSizeOf(source)} />;
}

/** JSON, plain text or a bitmap. */
function PlainOutput({ mime, value, label }: { mime: string; value: Json; label: string }): JSX.Element {
  if (mime === "application/json") return <TextOutput text={JSON.stringify(value, null, 2)} />;
  if (mime === "text/plain") return <TextOutput text={joinMultiline(value)} />;
  const source = `data:${mime};base64,${joinMultiline(value).replace(/\s/g, "")}`;
  return <img class="picture" src={source} alt={label || "Picture"} />;
}

function UnsupportedOutput({ kinds }: { kinds: readonly string[] }): JSX.Element | null {
  return kinds.length === 0 ? null : <p class="soft">An output that this page cannot show ({kinds.join(", ")})</p>;
}

interface BundleProperties {
  readonly data: MimeBundle;
  readonly context: OutputContext;
  /** The index among the cell's outputs. */
  readonly outputIndex?: number;
}

export function MimeBundleOutput({ data, context, outputIndex = 0 }: BundleProperties): JSX.Element | null {
  const mime = preferredMime(data);
  if (mime === null) return <UnsupportedOutput kinds={Object.keys(data)} />;
  const value = data[mime] ?? null;
  const { onMove } = context;
  const label = (textOf(data) ?? "").split("\n", 1)[0]!.slice(0, 200);
  const renderWithout = (...mimes: string[]): JSX.Element => (
    <MimeBundleOutput data={omitMimeTypes(data, ...mimes)} context={context} outputIndex={outputIndex} />
  );
  const run = (): ReturnType<typeof editableRunOf> => editableRunOf(data, context, outputIndex);
  switch (mime) {
    case playerMime:
      return (
        <PlayerOutput value={value} run={run()}>
          {renderWithout(playerMime, "text/html")}
        </PlayerOutput>
      );
    case serviceMime:
      return <ServiceOutput value={value} run={run()} still={renderWithout(serviceMime, runMime)} />;
    case figureMime:
      return <FigureOutput value={value}>{renderWithout(figureMime)}</FigureOutput>;
    case tableMime:
      return <VerdictTable value={value} whatIf={context.whatIf?.(outputIndex)} fallback={renderWithout(tableMime)} />;
    case predictMime:
      return (
        <PredictOutput value={value} settlement={context.settlement}>
          {renderWithout(predictMime)}
        </PredictOutput>
      );
    case problemMime:
      return <ProblemOutput value={value}>{renderWithout(problemMime)}</ProblemOutput>;
    case controlMime:
      if (onMove === undefined) return renderWithout(controlMime);
      return (
        <ControlOutput value={value} onMove={(...change) => onMove(outputIndex, ...change)}>
          {renderWithout(controlMime)}
        </ControlOutput>
      );
    case vegaLiteMime:
    case vegaMime:
      if (!isObject(value)) return <TextOutput text={JSON.stringify(value)} />;
      return (
        <Chart spec={value} mode={mime === vegaMime ? "vega" : "vega-lite"} description={label}>
          {renderWithout(vegaLiteMime, vegaMime)}
        </Chart>
      );
    case "text/html":
      return <HtmlOutput html={joinMultiline(value)} />;
    case "text/markdown":
    case "text/latex":
      return <Prose source={joinMultiline(value)} cellId={context.cellId} folder={context.folder} />;
    case "image/svg+xml": {
      const source = joinMultiline(value);
      const name = label || "Drawing";
      if (data[runMime] === undefined) return <Svg source={source} label={name} />;
      return <StaticRun source={source} label={name} size={svgSizeOf(source)} run={run()} />;
    }
    default:
      return <PlainOutput mime={mime} value={value} label={label} />;
  }
}

function OutputItem({
  output,
  context,
  at: outputIndex,
}: {
  output: Output;
  context: OutputContext;
  at: number;
}): JSX.Element {
  switch (output.kind) {
    case "stream":
      if (output.name === "stderr") return <StderrOutput text={output.text} onGoToError={context.onGoToError} />;
      return <TextOutput text={output.text} />;
    case "error":
      return <ErrorOutput error={output} executionCount={context.executionCount} onGoToError={context.onGoToError} />;
    default:
      return <>{MimeBundleOutput({ data: output.data, context, outputIndex })}</>;
  }
}

export function OutputArea({
  outputs,
  context,
}: {
  outputs: readonly Output[];
  context: OutputContext;
}): JSX.Element | null {
  if (outputs.length === 0) return null;
  return (
    <div class="outputs" role="group" aria-label="Output">
      {outputs.map((output, outputIndex) => (
        <div class={`output output-${output.kind}`} key={outputIndex}>
          <OutputItem output={output} context={context} at={outputIndex} />
        </div>
      ))}
    </div>
  );
}
