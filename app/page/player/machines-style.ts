/**
 * The CSS of the player's machines view (nodes as boxes, messages as moving dots), within the player's shadow root. It
 * also hides the diagram's legend, notes and side panel.
 *
 * `dlp` prefixes the player's classes, and `dlm` this view's. `data-offer` is set while the what-if choices are open.
 * `--tall` is the drawing's maximum height, and `--low` asks the script for a compact layout.
 */
export const machinesStyle = `
.dlp.dlp[data-machines]:not([data-offer]) .dlp-panes{height:auto;max-height:none;min-height:0}
[data-code] .dlm-key{display:none}
.dlp[data-machines]:not([data-figure]) .dlp-body.dlp-body{--side:0px}
.dlp[data-machines] :is(.dlp-legend,.dlp-notes:not(:has(.bad)),.dlp-notes p:not(.bad)),.dlp[data-machines]:not([data-figure]) .dlp-side.dlp-side{display:none}
.dlm{--tall:999em;flex:1;min-width:0;display:flex;flex-direction:column}
.dlm[data-large],[data-offer] .dlm{--tall:calc(var(--player-height) - 6em)}
.dlm-stage{position:relative;flex:none;width:min(100%,var(--tall) * var(--ratio));aspect-ratio:var(--ratio);margin:auto}
.dlm-stage>svg{display:block;width:100%;height:100%;user-select:none}
.dlm ul{margin:0;padding:0;list-style:none}
.dlm ul:not(.dlm-words)>li{position:absolute;width:32px;height:32px;translate:-50% -50%}
.dlm li>button{all:unset;position:absolute;inset:0;border-radius:12px;cursor:pointer}
.dlm li>button:hover{box-shadow:0 0 0 3px color-mix(in srgb,var(--dl-accent) 35%,transparent)}
.dlm li>button:focus-visible,.dlm input:focus-visible{outline:2px solid var(--dl-accent);outline-offset:3px}
.dlm-words{position:absolute;width:1px;height:1px;overflow:hidden;clip-path:inset(50%);white-space:nowrap}
.dlm-key{margin:0;padding:0 12px 8px;text-align:center;color:var(--dl-soft);font-size:var(--player-size,12px)}
.dlm-sliders{display:flex;flex-wrap:wrap;align-items:center;gap:0 20px;padding:6px 12px;border-top:1px solid var(--dl-line);color:var(--dl-soft)}
.dlm-sliders label{flex:1 1 16em;max-width:26em;display:flex;align-items:center;gap:8px;color:var(--dl-ink);font-weight:600}
.dlm-sliders input{flex:1;min-width:0;height:32px;margin:0;accent-color:var(--dl-accent)}
.dlm-sliders label>span{width:3.6em;font-weight:400}
@container (min-width:621px){
.dlp.dlp[data-machines][data-code] .dlp-panes{min-height:var(--player-height)}
[data-machines] .dlp-play{display:flex;align-items:center;gap:5px;width:5.9em}
[data-machines] .dlp-play::after{content:attr(aria-label);flex:1;font-weight:650}}
@container (max-width:620px){
.dlm-sliders label{max-width:none;display:grid;grid-template-columns:4em 1fr auto}
.dlm-key{display:var(--machines-key,block)}
.dlm-sliders label[hidden]{display:none}
:is([data-offer],[data-code]) .dlm{--tall:30vh;--low:1}
:is([data-offer],[data-code]) :is(.dlm-key,.dlm-sliders){display:none}}
@media print{.dlm-sliders{display:none}}`;
