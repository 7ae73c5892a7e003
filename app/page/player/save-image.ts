/** Saves a run's diagram as an SVG or PNG file. */
import { markup } from "../../../lib/draw/element";
import type { Layout } from "../../../lib/draw/space/layout";
import { paint } from "../../../lib/draw/space/paint";
import { download } from "../state/sharing/download";

/** The PNG's scale, for print and high-density screens. */
const pixelsPerPoint = 2;

async function renderPng(svg: string, { width, height }: Layout): Promise<Blob> {
  const image = new Image(width, height);
  image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  await image.decode();
  const canvas = document.createElement("canvas");
  canvas.width = width * pixelsPerPoint;
  canvas.height = height * pixelsPerPoint;
  canvas.getContext("2d")!.drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve, reject) => {
    canvas.toBlob(
      (blob) => (blob === null ? reject(new Error("the picture is too large")) : resolve(blob)),
      "image/png",
    );
  });
}

export async function saveDiagramImage(layout: Layout, type: "svg" | "png"): Promise<void> {
  const svg = markup(paint(layout));
  download(type === "svg" ? new Blob([svg], { type: "image/svg+xml" }) : await renderPng(svg, layout), `run.${type}`);
}
