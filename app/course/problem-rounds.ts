/** Finds the rounds of generated problems that a chapter shows. */
import { problemMime } from "../notebook/display";
import { isObject } from "../notebook/json";
import type { Cell } from "../notebook/notebook";
import type { ProblemRound } from "./api-types";

export const problemRoundsIn = (cells: readonly Cell[]): readonly ProblemRound[] =>
  cells.flatMap((cell) =>
    cell.outputs.flatMap((output) => {
      const round = "data" in output ? output.data[problemMime] : undefined;
      const { id, title } = isObject(round) ? round : {};
      return typeof id === "string" && typeof title === "string" ? [{ id, title, cell: cell.id }] : [];
    }),
  );
