/**
 * Placeholders for widgets that a saved notebook refers to, but whose kernel has exited. Each shows the saved outputs,
 * where JupyterLab would otherwise say "model not found".
 */
import { readFileSync } from "node:fs";
import { isObject } from "../../notebook/json";
import { readNotebook, type Cell } from "../../notebook/notebook";
import { classFields, displayOutput, viewMime, type Fields } from "./models";

function savedCells(): readonly Cell[] {
  try {
    // Jupyter's server sets this variable to the path of the kernel's notebook.
    return readNotebook(JSON.parse(readFileSync(process.env["JPY_SESSION_NAME"] ?? "", "utf8"))).cells;
  } catch {
    // A console has no file, and a notebook may have been renamed.
    return [];
  }
}

/** The model id and placeholder state of each widget in the saved notebook. */
export function savedWidgets(): readonly (readonly [id: string, state: Fields])[] {
  return savedCells().flatMap((cell) => {
    const widgets: { id: string; outputs: Fields[] }[] = [];
    for (const output of cell.outputs) {
      if (!("data" in output)) continue;
      const { [viewMime]: view, ...data } = output.data;
      if (!isObject(view)) continue;
      // An output with an empty id was shown inside the preceding widget.
      if (view["model_id"] !== "") widgets.push({ id: String(view["model_id"]), outputs: [] });
      widgets.at(-1)?.outputs.push(displayOutput(data, output.metadata));
    }
    return widgets.map(({ id, outputs }) => [id, { ...classFields("Output"), outputs }] as const);
  });
}
