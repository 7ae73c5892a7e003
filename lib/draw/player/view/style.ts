/** The player's CSS. It takes the page's colours and fonts where there are any: see `theme.ts`. */
import type { Colour } from "../../theme";
import { drawnColours, styleSheet } from "../../theme";

const colourVar = (colour: Colour): string => `var(--dl-${colour})`;

const playerCss = `
.dlp{container-type:inline-size;position:relative;display:block;text-align:start;text-indent:0;text-transform:none;letter-spacing:normal;white-space:normal;font-weight:400;font-style:normal;background:${colourVar("bg")};color:${colourVar("ink")};font-size:13px;line-height:1.45;outline-offset:-2px;border-radius:8px;overflow:hidden}
.dlp *{box-sizing:border-box}
.dlp:focus-visible{outline:0}
.dlp:focus-visible::after{content:"";position:absolute;inset:0;border:2px solid ${colourVar("accent")};border-radius:8px;pointer-events:none;z-index:2}
.dlp-body{position:relative;display:flex;min-height:330px;max-height:clamp(330px,60vh,720px)}
.dlp-scroll{flex:1 1 0;min-width:0;margin-right:clamp(200px,31%,270px);overflow:auto;position:relative;overscroll-behavior:auto}
.dlp-scroll svg{display:block;width:100%;min-width:470px;height:auto}
.dlp-head{position:sticky;top:0;z-index:1;background:${colourVar("bg")}}
.dlp-main{cursor:pointer}
.dlp-side{position:absolute;inset:0 0 0 auto;width:clamp(200px,31%,270px);border-left:1px solid ${colourVar("line")};display:flex;flex-direction:column}
.dlp-nodes{padding:4px 12px;margin:0;list-style:none;flex:0 1 auto;overflow-y:auto;min-height:0}
.dlp-node{position:relative;border-bottom:1px solid ${colourVar("line")}}
.dlp-node:last-child{border:0}
.dlp-node button{all:unset;box-sizing:border-box;display:block;width:100%;padding:6px 0;cursor:pointer;border-radius:4px}
.dlp-node button:focus-visible{outline:2px solid ${colourVar("accent")};outline-offset:1px}
.dlp-name{display:flex;justify-content:space-between;gap:8px;font-weight:650}
.dlp-name span:last-child{font-weight:600}
.dlp-fields{font-family:var(--font-code,"JetBrains Mono","DejaVu Sans Mono",ui-monospace,monospace);font-size:11.5px;color:${colourVar("soft")};overflow-wrap:anywhere}
.dlp-fields mark{background:none;color:${colourVar("ink")};font-weight:700;box-shadow:inset 0 -2px ${colourVar("accent")}}
.dlp-fields del{text-decoration:none;color:${colourVar("soft")}}
.dlp-node[data-now]::before{content:"";position:absolute;left:-9px;top:8px;width:3px;height:15px;border-radius:2px;background:${colourVar("accent")}}
.dlp-node button[aria-pressed=true]{background:color-mix(in srgb,${colourVar("accent")} 12%,transparent);box-shadow:0 0 0 4px color-mix(in srgb,${colourVar("accent")} 12%,transparent)}
.dlp-log{margin:0;padding:8px 12px 10px;border-top:1px solid ${colourVar("line")};list-style:none;font-size:12px;flex:1 1 112px;min-height:84px;overflow-y:auto}
.dlp-log li{display:grid;grid-template-columns:auto 1fr;gap:.4em;padding:2px 0;color:${colourVar("soft")};overflow-wrap:anywhere}
.dlp-log li[data-now]{color:${colourVar("ink")}}
.dlp-log b{min-width:1em;font-weight:650}
.dlp .bad{color:${colourVar("bad")}}
.dlp-bar{display:flex;align-items:center;gap:6px;padding:8px 12px;border-bottom:1px solid ${colourVar("line")};flex-wrap:wrap}
.dlp-bar button,.dlp-bar select{font:600 13px/1 inherit;font-family:inherit;color:${colourVar("ink")};background:${colourVar("panel")};border:1px solid ${colourVar("line")};border-radius:8px;height:32px;min-width:34px;padding:0 8px;cursor:pointer}
.dlp-bar button svg{display:block;width:14px;height:14px;margin:auto;fill:currentColor}
.dlp-bar button:disabled{opacity:.4;cursor:default}
.dlp-bar .dlp-play{background:${colourVar("accent")};border-color:${colourVar("accent")};color:${colourVar("bg")}}
.dlp-log:focus-visible,.dlp-scroll:focus-visible{outline:2px solid ${colourVar("accent")};outline-offset:-2px}
.dlp-bar :focus-visible{outline:2px solid ${colourVar("accent")};outline-offset:2px}
.dlp-bar input{flex:1 1 120px;min-width:90px;margin:0 4px;accent-color:${colourVar("accent")};height:24px}
.dlp-now{flex:1 0 100%;margin:0;display:flex;gap:10px;color:${colourVar("soft")};font-variant-numeric:tabular-nums;min-height:1.5em}
.dlp-now span:first-child{min-width:4.6em}
.dlp-now strong{font-weight:600;color:${colourVar("ink")};overflow-wrap:anywhere}
.dlp-now strong.bad{color:${colourVar("bad")}}
.dlp-notes{display:flex;flex-wrap:wrap;gap:2px 20px;padding:6px 12px 8px;font-size:12px;color:${colourVar("soft")};overflow-wrap:anywhere}
.dlp-notes p{margin:0}
.dlp-notes .bad{flex:1 0 100%;font-size:13px;font-weight:600}
.dlp-line{pointer-events:none}
.dlp-old{opacity:.42}
@container (max-width:620px){.dlp-body{flex-direction:column;min-height:0;max-height:none}.dlp-scroll{flex:none;max-height:60vh;margin:0}.dlp-side{position:static;width:auto;border-left:0;border-top:1px solid ${colourVar("line")}}.dlp-log{max-height:9.5em;overflow-y:auto}.dlp-nodes{display:grid;grid-template-columns:repeat(auto-fill,minmax(150px,1fr));gap:0 14px}.dlp-bar input{flex-basis:100%;order:-1}.dlp-bar select{margin-left:auto}}
@container (min-width:1000px){.dlp-scroll{margin-right:46%}.dlp-side{width:46%;flex-direction:row}.dlp-nodes{flex:1 1 50%}.dlp-log{flex:1 1 50%;border-top:0;border-left:1px solid ${colourVar("line")}}}
@media(forced-colors:active){.dlp-bar button,.dlp-bar select{border-color:ButtonText}}
@media print{.dlp-bar{display:none}.dlp-body{max-height:none}}`;

export function playerStyle(): string {
  return styleSheet(new Set(drawnColours)) + playerCss.replaceAll("\n", "");
}
