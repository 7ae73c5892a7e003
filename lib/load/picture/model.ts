/** What a cell's output stores of a service's run. The page computes the sentences and the drawing from it. */
import { serviceLimits } from "../limits";
import type { ServiceResult } from "../result";
import { withCurrentNames } from "./migrations/option-names";
import type { Sample, SampledRun } from "./request-sample";

export const serviceMimeType = "application/vnd.distlab.service+json";

export interface HeadlineFigure {
  readonly name: string;
  readonly value: string;
  /** A colour of the theme. The picture uses "n2" for rejections, and "n4" for stale reads. */
  readonly tone: "good" | "bad" | "n2" | "n4" | "ink";
  /** The earlier value, or the goal. */
  readonly note?: string;
}

export interface ServiceModel extends SampledRun {
  readonly title?: string | undefined;
  readonly begin?: "start" | "worst" | undefined;
  /** The requests per second for which the chart has room, at least. */
  readonly scaleUpTo?: number | undefined;
  readonly before?: ServiceResult | undefined;
  readonly beforeSample?: Sample | undefined;
  /** A judge's metrics, which replace the usual ones, and its sentence. */
  readonly verdict?: {
    readonly figures: readonly HeadlineFigure[];
    readonly text: string;
    readonly hasPassed?: boolean;
    readonly second?: number | undefined;
  };
}

/** The model is stored as one text, because a notebook's file would give each number a line. */
export const packModel = (model: ServiceModel): { readonly version: 1; readonly model: string } => ({
  version: 1,
  model: JSON.stringify(model),
});

/** @throws if the output is of another version, or larger than any run */
export function unpackModel(output: unknown): ServiceModel {
  const { version, model } = output as ReturnType<typeof packModel>;
  if (version !== 1) throw new RangeError(`the picture's version is ${String(version)}; it must be 1`);
  const unpacked = JSON.parse(model) as ServiceModel;
  const { result, before } = unpacked;
  const { seconds } = result;
  if (seconds >= 1 && seconds <= serviceLimits.seconds)
    return { ...unpacked, result: withCurrentNames(result), before: before && withCurrentNames(before) };
  throw new RangeError(`the run lasts ${seconds} s; it must last from 1 to ${serviceLimits.seconds} s`);
}
