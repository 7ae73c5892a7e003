/**
 * The colours of a narrated run. Usually each machine has its own, and a message has its sender's. If the narrator names
 * `values`, each value has a colour and a shape instead, and everything else is black or grey.
 */
import type { PlayerModel } from "../player/model";
import type { Colour } from "../theme";
import { nodeColour } from "../theme";

const shapes = "●▲■◆▼★✚◗";

interface Token {
  readonly colour: Colour;
  /** A character that tells values apart without their colours. */
  readonly shape: string;
}

export function tokenOf({ narration }: PlayerModel, value: string | null | undefined): Token | undefined {
  const index = narration?.values?.names.findIndex((name) => name === value) ?? -1;
  return index < 0 ? undefined : { colour: nodeColour(index), shape: shapes[index % shapes.length]! };
}

export function machineColour({ narration, layout }: PlayerModel, lane: number): Colour {
  return narration?.values ? "ink" : nodeColour(layout.lanes[lane]!.colour);
}

/** The colour of the message with this index among the arrows, and the shape of its value if it carries one. */
export function messageStyle(model: PlayerModel, arrow: number): Partial<Token> & { readonly colour: Colour } {
  const values = model.narration?.values;
  if (!values) return { colour: machineColour(model, model.layout.arrows[arrow]!.from) };
  return tokenOf(model, values.ofArrows[arrow]) ?? { colour: "soft" };
}
