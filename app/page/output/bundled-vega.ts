/** The page's own copy of Vega, used with a server. A static site shares the in-browser kernel's copy instead. */
export * as vega from "vega";
export * as vegaLite from "vega-lite";
