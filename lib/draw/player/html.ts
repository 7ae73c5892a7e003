/**
 * A player as HTML that stands on its own: a picture of the diagram, and a script that puts the player in its place.
 * Where scripts are taken out, the picture stays.
 */
import { join } from "node:path";
import { scriptOf } from "../../bundler";
import { escaped } from "../element";
import type { Still } from "../machines/still";
import { fingerprint } from "./fingerprint";
import type { PlayerModel } from "./model";

/** The view is for browsers and is not compiled with the library: it is bundled from its source. */
const viewFolder = __dirname.replace(/([\\/])dist([\\/]draw[\\/]player)$/, "$2");

let bundled: string | undefined;

/** Sets a prebuilt view script, for a host that has no bundler. */
export function setViewScript(script: string): void {
  bundled = script;
}

/** The view as one script that defines `distlabPlayer`. */
export function viewScript(): string {
  bundled ??= scriptOf(__filename, {
    entryPoints: [join(viewFolder, "view/standalone.ts")],
    minify: true,
    format: "iife",
    globalName: "distlabPlayer",
    target: ["es2022"],
    charset: "utf8",
    legalComments: "none",
  }).trim();
  return bundled;
}

/**
 * A model as JSON, escaped for a script element, where `<` could end it or begin a comment. Only the page shows its
 * figures.
 */
function scripted(model: PlayerModel): string {
  return JSON.stringify({ ...model, figures: undefined })
    .replaceAll("<", "\\u003c")
    .replaceAll("\u2028", "\\u2028")
    .replaceAll("\u2029", "\\u2029");
}

/** A player's HTML and its name. */
export interface NamedHtml {
  /** A hash of the model's content, so that the same drawing is the same bytes. */
  readonly name: string;
  readonly html: string;
}

/** The name that `playerHtml` gives this model. */
export function playerName(model: PlayerModel): string {
  return fingerprint(scripted(model));
}

function imageOf(svg: string, words: string): string {
  const picture = `data:image/svg+xml,${svg.replace(/[%#"<>&]/g, (character) => encodeURIComponent(character)).replace(/\s+/g, " ")}`;
  return `<img alt="${escaped(words)}" src="${picture}" style="max-width:100%">`;
}

/**
 * @param script the view, as `viewScript` gives it
 * @param machines a still picture that stands above the player: the machines move only in the course's page
 */
export function playerHtml(model: PlayerModel, svg: string, script: string, machines?: Still): NamedHtml {
  const json = scripted(model);
  const name = fingerprint(json);
  const place = `<div data-distlab-player="${name}">${imageOf(svg, `${model.title}. ${model.layout.description}`)}</div>`;
  // The page looks for the name at the beginning.
  const shown = machines
    ? `<div data-distlab-machines="${name}">${imageOf(machines.svg, machines.words)}${place}</div>`
    : place;
  const html = `${shown}<script>(()=>{${script.replaceAll("</", "<\\/")};distlabPlayer.mountAll(${JSON.stringify(name)},${json})})()</script>`;
  return { name, html };
}
