/** A run as a still picture: it fits a narrow window whole, and becomes a player when its reader touches it. */
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { ShadowContent, type Size } from "../output/shadow";
import { MadeAtOnce } from "../output/use-near";
import { surroundings } from "../surroundings";
import { PlayerOutput, Progress, type Changeable } from "./output";

/** The smallest scale at which a picture's text is readable. */
const shareLeast = 0.75;

/** Room for the times at the left edge, which keep their width. */
const gutter = 24;

const style = `
  .halo text, svg > text[font-size="11"], svg > text[font-size="12"] { font-size: var(--drawing-letters, 11.5px); }
  :host([data-enlarged]) div > svg { max-width: 100%; }
  .narrow { width: calc(100% - ${gutter}px); margin-left: ${gutter}px; overflow: visible; }
  .narrow * { vector-effect: non-scaling-stroke; }
  .narrow :is(text, circle, rect[rx="2"], [stroke-linecap]), .narrow > g:not(.halo, [stroke-linejoin]) > path:not([stroke-dasharray]) {
    transform-box: fill-box; transform-origin: center; scale: var(--wider) 1;
  }
  .narrow > text[text-anchor="end"] { transform-origin: right; }
  .narrow > :is(rect[rx="6"], text[x="12"]), .narrow .halo > path, :not(.narrow) + .notes { display: none; }
  .notes { margin: 0 10px; font-size: 12px; line-height: 17px; white-space: pre-line; color: var(--soft); }
`;

/** Moves the lanes closer without scaling text and marks. Labels that do not fit are hidden. */
function fit(picture: SVGSVGElement, room: number, { width, height }: Size): void {
  const isNarrow = room > 0 && room < shareLeast * width;
  const labels = [...picture.querySelectorAll<SVGTextElement>(".halo text")];
  const names = [...picture.querySelectorAll<SVGTextElement>('text[font-size="14"]')];
  const notes = picture.querySelector('text[x="12"]');
  const shown = isNarrow && notes ? Number(notes.getAttribute("y")) - 14 : height;
  const wider = width / (room - gutter);
  picture.classList.toggle("narrow", isNarrow);
  picture.setAttribute("viewBox", `0 0 ${width} ${shown}`);
  picture.setAttribute("preserveAspectRatio", isNarrow ? "none" : "xMidYMid");
  picture.style.cssText = isNarrow ? `height:${shown}px;--wider:${wider}` : "";
  for (const text of [...labels, ...names]) text.style.cssText = "";
  if (!isNarrow) return;
  const gap = (room - 2 * gutter) / names.length;
  const widest = Math.max(...names.map((name) => name.getBoundingClientRect().width));
  for (const name of names) name.style.fontSize = `${Math.min(14, (14 * (gap - 2)) / widest)}px`;
  const frame = picture.getBoundingClientRect();
  const boxes = labels.map((label) => label.getBoundingClientRect());
  const taken: DOMRect[] = [];
  for (const [at, { x, y, width: size, right }] of boxes.entries()) {
    const across = Math.max(frame.x + 18 - x, Math.min(0, frame.right - right));
    const box = [0, -7, 7, -13, 13]
      .map((down) => new DOMRect(x + across, y + down, size, 12))
      .find((one) =>
        taken.every((it) => it.y >= one.bottom || one.y >= it.bottom || it.x >= one.right || one.x >= it.right),
      );
    if (box) taken.push(box);
    labels[at]!.style.cssText = box ? `translate:${across * wider}px ${box.y - y}px` : "display:none";
  }
}

function pictureOf(source: string): Node | null {
  const whole = document.createElement("div");
  whole.append(surroundings.safeSvg(source) ?? "");
  const picture = whole.querySelector("svg");
  if (picture === null) return null;
  // Parse the size from the source, since the prerenderer's DOM does not provide it.
  const [, width = 0, height = 0] = /viewBox="0 0 ([\d.]+) ([\d.]+)"/.exec(source)?.map(Number) ?? [];
  whole.setAttribute("style", `min-height:calc(var(--drawing-keeps-height, 0) * ${height}px)`);
  const [notes, sheet] = [document.createElement("p"), document.createElement("style")];
  notes.className = "notes";
  const lines = [...picture.querySelectorAll('text[x="12"]')].map(({ textContent }) => textContent);
  // Rejoin lines that were wrapped at the picture's width.
  notes.textContent = lines
    .map((line) => `${line}${line.length > width / 9 ? " " : "\n"}`)
    .join("")
    .trim();
  sheet.textContent = style;
  whole.append(notes, sheet);
  let room = 0;
  new ResizeObserver(() => {
    if (room === whole.clientWidth) return;
    room = whole.clientWidth;
    requestAnimationFrame(() => fit(picture, room, { width, height }));
  }).observe(whole);
  return whole;
}

interface Properties {
  readonly source: string;
  readonly label: string;
  readonly size: Size | null;
  /** The run behind the picture. Undefined without a kernel. */
  readonly run: Changeable | undefined;
}

export function StillRun({ source, label, size, run }: Properties): JSX.Element {
  const model = run?.whatIf.woken.value?.model ?? null;
  const drawn = useRef(run?.player);
  useLayoutEffect(() => {
    // The cell shows another run now.
    if (run && drawn.current !== run.player && run.whatIf.woken.peek() !== null) void run.whatIf.wake(run.player);
    drawn.current = run?.player;
  }, [run?.player]);
  const picture = <ShadowContent content={source} make={pictureOf} label={label} size={size} />;
  if (run === undefined) return <div class="still-run">{picture}</div>;
  const { player, whatIf } = run;
  if (model !== null) {
    return (
      <MadeAtOnce.Provider value>
        <PlayerOutput value={model} run={run}>
          {picture}
        </PlayerOutput>
      </MadeAtOnce.Provider>
    );
  }
  const touch = (event: MouseEvent): void => {
    const drawing = event.composedPath().find((part) => part instanceof SVGSVGElement);
    if (drawing === undefined || whatIf.isBusy) return;
    const { left, top, width, height } = drawing.getBoundingClientRect();
    const own = drawing.viewBox.baseVal;
    const [x, y] = [((event.clientX - left) / width) * own.width, ((event.clientY - top) / height) * own.height];
    // In a narrow picture, labels are wider than in the layout, so a click on one uses the label's own position.
    const hit = event.composedPath().find((part) => part instanceof SVGTextElement && part.closest(".halo") !== null);
    const point =
      hit instanceof SVGTextElement
        ? { x: Number(hit.getAttribute("x")) + 8, y: Number(hit.getAttribute("y")) - 4 }
        : { x, y };
    void whatIf.wake(player, { kind: "touch", ...point, byFinger: (event as PointerEvent).pointerType === "touch" });
  };
  return (
    <div class="still-run can-wake" onClick={touch}>
      <Progress whatIf={whatIf} />
      {picture}
      <button type="button" class="small" onClick={() => void whatIf.wake(player, { kind: "answer" })}>
        Play or change this run
      </button>
    </div>
  );
}
