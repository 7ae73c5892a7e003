/** The script of a notebook's HTML output: finds its placeholder element and mounts the player there. */
import { colourValue, drawnColours } from "../../theme";
import { html } from "./dom";
import { mountPlayer } from "./mount";

/** Sets the page's colour variables while JupyterLab has this theme, which need not be the system's. */
function jupyterTheme(theme: "light" | "dark"): string {
  const variables = drawnColours.map((name) => `--${name}:${colourValue(name, theme)}`).join(";");
  return `[data-jp-theme-light=${theme === "light"}] [data-distlab-player]{${variables}}`;
}

/**
 * Notebooks run an output's scripts each in their own way, so the placeholder is found by name, not relative to the
 * script.
 */
export function mountAll(name: string, model: unknown): void {
  for (const place of document.querySelectorAll<HTMLElement>(`[data-distlab-player="${name}"]`)) {
    if (place.dataset["mounted"] !== undefined) continue;
    place.dataset["mounted"] = "";
    place.append(html("style", {}, jupyterTheme("light") + jupyterTheme("dark")));
    // A shadow root keeps out the notebook's own styles, which give lists their bullets and numbers.
    const inside = document.createElement("div");
    place.attachShadow({ mode: "open" }).append(inside);
    mountPlayer(inside, model);
  }
}
