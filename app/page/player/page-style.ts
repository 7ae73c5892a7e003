/**
 * The page's additions to the player's CSS, within its shadow root. `--player-size` is the font size in presentation
 * mode, and `--player-height` is the drawing's height (style/player.css). `offer` is the "What if" panel, `dlp-own` its
 * button, and `dlp-ways` the navigation buttons. `data-quiet` hides the rarer controls until the first interaction.
 */
export const pageStyle = `
.dlp{font-size:var(--player-size,13px);border-radius:0}
.dlp [hidden],.dlp-unseen{display:none}
.dlp-fields{font-size:var(--player-size,11.5px);font-family:var(--player-font,var(--font-code));line-height:1.35}
.dlp-log,.dlp-notes,.dlp-legend{font-size:var(--player-size,12px)}
.dlp-notes .bad{font-size:1.05em}
.dlp-bar{gap:2px 6px;padding:4px 12px 4px}
.dlp-bar>button{margin-top:.55em}
.dlp-bar button,.dlp-bar select{font-size:inherit;height:max(32px,2em)}
.dlp-bar .dlp-own{font-weight:650;color:var(--dl-accent);border-color:var(--dl-accent);padding:0 10px}
.dlp-track{position:relative;flex:1 1 120px;min-width:90px;margin:0 6px;padding-top:1.2em}
.dlp-track input{display:block;width:100%;margin:0}
.dlp-marks{position:absolute;inset:0 8px auto;height:calc(1.2em + 7px)}
.dlp-mark{position:absolute;bottom:0;width:2px;height:7px;margin-left:-1px;background:currentColor;color:var(--dl-soft);cursor:pointer}
.dlp-mark::before{content:"";position:absolute;inset:-8px -5px 2px}
.dlp-mark b{position:absolute;bottom:6px;font-size:var(--player-size,11px);font-weight:500;line-height:1.2;text-align:center;white-space:nowrap}
.dlp-mark:is(.is-crash,.is-broken){color:var(--dl-bad)}
.dlp-mark.is-leader{color:var(--dl-ink)}
.dlp-row{flex:1 0 100%;min-width:0;display:flex;align-items:center;gap:8px}
.dlp-row .dlp-now{flex:1 1 0;min-width:0;white-space:nowrap}
.dlp-row .dlp-now span{flex:none}
.dlp-row .dlp-now strong{overflow:hidden;text-overflow:ellipsis}
.dlp-row .dlp-now strong.bad{white-space:normal}
.dlp[data-quiet] .dlm-sliders{display:none}
.dlp[data-quiet] .dlp-ways{visibility:hidden}
.dlp-ways{display:flex;align-items:center;gap:4px;color:var(--dl-soft)}
.dlp-ways button{height:max(26px,1.6em);min-width:28px;flex:none;white-space:nowrap;border-radius:7px}
.dlp-ways [aria-expanded]::after{content:"";display:inline-block;margin:0 0 2px 6px;border:4px solid transparent;border-bottom:0;border-top-color:currentColor}
.dlp-ways [aria-expanded=true]::after{rotate:180deg}
.dlp-menu{flex:1 0 100%;min-width:0;display:flex;flex-wrap:wrap;align-items:center;gap:6px;margin-top:2px;padding:6px 0 2px;border-top:1px solid var(--dl-line)}
.dlp .dlp-menu select{margin:0}
.dlp-finder{flex:1 0 100%;display:flex;flex-wrap:wrap;align-items:center;gap:6px;padding:4px 0}
.dlp-finder>input{flex:1 1 12em;height:max(32px,2em);margin:0;padding:0 10px;font:inherit;color:inherit;background:var(--dl-panel);border:1px solid var(--dl-line);border-radius:8px}
.dlp-filters{flex:1 0 100%;display:flex;flex-wrap:wrap;align-items:center;gap:0 12px;color:var(--dl-soft)}
.dlp-filters label{display:flex;align-items:center;gap:4px;color:var(--dl-ink)}
.dlp-filters input{flex:none;min-width:0;margin:0}
.dlp .dlp-body{--side:clamp(15em,29%,20em);min-height:0;max-height:none}
.dlp-panes{flex:1 1 0;min-width:0;display:flex;min-height:20em;max-height:var(--player-height);margin-right:var(--side)}
.dlp-pane{flex:1 1 0;min-width:0;display:flex;flex-direction:column}
.dlp-pane+.dlp-pane{border-left:1px solid var(--dl-line)}
.dlp-pane>h4{margin:0;padding:3px 12px 0;font-size:inherit;font-weight:500;color:var(--dl-soft)}
.dlp-pane.is-chosen>h4{font-weight:700;color:var(--dl-accent)}
.dlp .dlp-pane .dlp-scroll{flex:1 1 auto;min-height:0;max-height:none;margin:0;overflow-x:hidden;scrollbar-gutter:stable;scrollbar-width:thin}
.dlp .dlp-scroll svg{min-width:0}
.dlp .dlp-side{width:var(--side);flex-direction:column}
.dlp .dlp-nodes{flex:0 1 auto;scrollbar-width:thin}
.dlp-node button{padding:3px 0}
.dlp-node[data-now]::before{top:5px}
.dlp .dlp-log{flex:1 1 0;min-height:4.6em;border-left:0;border-top:1px solid var(--dl-line);scrollbar-width:thin;mask:linear-gradient(#000 1px,transparent 1px,#000 1.6em)}
.dlp-figure{flex:none;display:flex;justify-content:center;max-height:100%}
.dlp-figure svg{width:100%;height:auto;max-height:calc(.85*var(--player-height))}
.dlp[data-figure]:not([data-offer]) .dlp-body{--side:min(42%,26em)}
.dlp[data-figure] .dlp-side{overflow-y:auto;scrollbar-width:thin}
.dlp[data-figure] .dlp-nodes{flex:none;border-top:1px solid var(--dl-line)}
.dlp[data-figure] .dlp-log,.dlp[data-figure][data-machines] .dlp-nodes{display:none}
@container (min-width:621px){.dlp[data-figure] .dlp-panes{height:var(--player-height)}}
.dlp-offer{display:none;position:absolute;inset:0 0 0 auto;width:var(--offer);border-left:1px solid var(--dl-line);background:var(--dl-panel)}
.dlp[data-offer] .dlp-body{--offer:clamp(18em,36%,27em);--side:clamp(12em,22%,17em)}
.dlp[data-offer] .dlp-offer{display:block}
.dlp[data-offer] .dlp-panes{margin-right:calc(var(--side) + var(--offer));height:var(--player-height)}
.dlp[data-offer] .dlp-side{right:var(--offer)}
.dlp[data-offer] .dlp-log{display:none}
.dlp-code{display:none;position:absolute;inset:0 0 0 auto;width:58%;border-left:1px solid var(--dl-line)}
.dlp[data-code]:not([data-offer]) .dlp-code{display:block}
.dlp[data-code]:not([data-offer]) .dlp-panes{margin-right:58%;height:var(--player-height)}
.dlp[data-code]:not([data-offer]) .dlp-side{display:none}
.dlp-ways .dlp-coder{color:var(--dl-accent);white-space:nowrap}
.dlp-ran{fill:var(--n4);fill-opacity:.25;stroke:var(--n4);stroke-width:2}
.dlp-moments{position:absolute;inset:auto 8px 0;pointer-events:none}
.dlp-moments span{position:absolute;bottom:-2px;width:6px;height:6px;margin-left:-3px;rotate:45deg;background:var(--n4)}
.dlp[data-tall] .dlp-panes{max-height:none!important;height:auto!important}
.dlp-legend summary:focus-visible{outline:2px solid var(--dl-accent);outline-offset:2px}
.dlp-notes{padding:0 12px}
.dlp-notes:has(p){padding:4px 12px;border-top:1px solid var(--dl-line)}
.dlp-legend{margin-left:6px;color:var(--dl-soft)}
.dlp-legend[open]{flex:1 0 90%}
.dlp-legend summary{cursor:pointer;width:max-content;line-height:24px}
.dlp-legend ul{list-style:none;margin:6px 0;padding:0;display:grid;grid-template-columns:repeat(auto-fill,minmax(min(100%,19em),1fr));gap:2px 16px}
.dlp-legend li{display:flex;align-items:center;gap:8px}
.dlp-legend svg{flex:none}
.dlp-legend .dlp-bar{padding:0;border:0}
@media(hover:hover){.dlp:not(:focus-within) .dlp-pane .dlp-scroll{overflow-y:hidden}}
@container (max-width:58em){.dlp[data-offer] .dlp-body{--side:0px;--offer:45%}.dlp[data-offer] .dlp-side{display:none}}
@container (max-width:620px){
.dlp .dlp-panes,.dlp[data-offer] .dlp-panes{flex:none;min-height:0;height:auto;margin:0}
.dlp[data-offer] .dlp-panes{max-height:30vh}
.dlp .dlp-side,.dlp[data-offer] .dlp-side{display:flex;width:auto}
.dlp[data-figure] .dlp-panes{max-height:30vh}
.dlp .dlp-log{flex:none;height:7.5em}
.dlp-offer{position:static;width:auto;height:36vh;border-left:0;border-top:1px solid var(--dl-line)}
.dlp[data-code]:not([data-offer]) .dlp-panes{margin:0;height:auto;max-height:20vh}
.dlp-code{position:static;width:auto;height:44vh;border-left:0;border-top:1px solid var(--dl-line)}
.dlp-track{flex-basis:100%;order:-1}
.dlp-bar{column-gap:4px;padding-inline:8px}
.dlp-bar>button{margin-top:0;padding:0 4px}
.dlp-bar .dlp-own{padding:0 7px}
.dlp-row{flex-wrap:wrap;justify-content:end}
.dlp-row .dlp-now{min-width:14em}
.dlp-now span:first-child{min-width:0}}
@media print{.dlp-panes{max-height:none}}`;
