/** A verdict on a scene as the model of a picture, which opens at the judge's sentence. */
import type { ServiceModel } from "../service/picture/model";
import type { SceneVerdict } from "./verdict";

export const modelOfVerdict = ({
  run,
  sample,
  passed,
  figures,
  sentence,
  control,
  cause,
}: SceneVerdict): ServiceModel => ({
  result: run,
  sample,
  begin: "worst",
  verdict: {
    text: control === undefined ? sentence : `${sentence} ${control}`,
    hasPassed: passed,
    second: cause?.second,
    figures: figures.map(({ name, value, goal, isMet }) => ({
      name,
      value: `${isMet ? "✓" : "✗"} ${value}`,
      tone: isMet ? "good" : "bad",
      note: `goal: ${goal}`,
    })),
  },
});
