/** Builds the template of a single-file export: the page with scripts, styles and fonts inlined, but no chapter. */
import { readFile, readdir } from "node:fs/promises";
import { join } from "node:path";
import { build, type Plugin } from "esbuild";
import browsers from "./browsers.json";
import { embedFile, placeholders } from "./single-file";

/** The content security policy: inline scripts and `data:` workers, and no network access. */
const policy = [
  "default-src 'none'",
  "script-src 'unsafe-inline' 'unsafe-eval'",
  "worker-src data:",
  "style-src 'unsafe-inline'",
  "img-src data: blob:",
  "font-src data:",
  "frame-src data:",
  "base-uri 'none'",
  "form-action 'none'",
].join("; ");

/** The inline script that decompresses the page's embedded script and runs it. */
const bootstrapScript = `
const letters = document.querySelector('[data-file="page.js"]').textContent;
const packed = new Blob([Uint8Array.from(atob(letters), (letter) => letter.codePointAt(0))]);
new Response(packed.stream().pipeThrough(new DecompressionStream("gzip"))).text().then(eval);
`;

/** An esbuild plugin that leaves out the modules needed only with a server. */
const omitServerPlugin: Plugin = {
  name: "without-server",
  setup({ onLoad, onResolve }) {
    onResolve({ filter: /^\.\/(?:server|bundled-vega)-\w+\.js$/ }, ({ path }) => ({ path, namespace: "none" }));
    onLoad({ filter: /./, namespace: "none" }, () => ({ contents: "export {};" }));
  },
};

/** Bundles the page's modules into one script. */
async function bundlePageScript(pageFolder: string, entry: string): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [join(pageFolder, entry)],
    bundle: true,
    minify: true,
    format: "iife",
    target: ["es2023", ...Object.entries(browsers).map(([name, version]) => name + version)],
    plugins: [omitServerPlugin],
    legalComments: "none",
    write: false,
    logLevel: "warning",
  });
  return outputFiles[0]!.text;
}

const dataUrl = (type: string, content: Buffer | string): string =>
  `data:${type};base64,${Buffer.from(content).toString("base64")}`;

/**
 * @param pageFolder the folder of the built page
 * @param frameHtml the document of the iframe in which outputs with scripts run
 * @returns HTML with the placeholders that `assembleSingleFile` fills
 */
export async function buildSingleFileTemplate(pageFolder: string, frameHtml: string): Promise<string> {
  const names = await readdir(pageFolder);
  const readAsset = (prefix: string, suffix: string): Promise<Buffer> =>
    readFile(join(pageFolder, findAsset(prefix, suffix)));
  const findAsset = (prefix: string, suffix: string): string =>
    names.find((name) => name.startsWith(prefix) && name.endsWith(suffix))!;
  const fonts = new Map(
    await Promise.all(
      names
        .filter((name) => name.endsWith(".woff2"))
        .map(async (name) => [name, dataUrl("font/woff2", await readFile(join(pageFolder, name)))] as const),
    ),
  );
  const style = String(await readAsset("main-", ".css")).replaceAll(
    /url\("?(?:\.\/)?([\w-]+\.woff2)"?\)/g,
    (_, name: string) => `url(${fonts.get(name)})`,
  );
  const script = await bundlePageScript(pageFolder, findAsset("main-", ".js"));
  return `<!doctype html>
<html lang="en" data-alone="${placeholders.id}" data-opens="${placeholders.opens}">
  <head>
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <meta name="theme-color" content="#fbfaf7" />
    <meta http-equiv="Content-Security-Policy" content="${policy}" />
    <meta name="referrer" content="no-referrer" />
    <meta name="distlab-site" content="list.json" />
    <meta name="distlab-frame" content="${dataUrl("text/html", frameHtml)}" />
    <title>${placeholders.title}</title>
    <link rel="icon" href="${dataUrl("image/svg+xml", await readAsset("icon-", ".svg"))}" />
    <script>${String(await readAsset("early-", ".js"))}</script>
    <style>${style}</style>
  </head>
  <body>
    <div id="app"></div>
    <p id="how-to-leave" hidden>Press Escape to leave the editor, then an arrow key to go to the next cell.</p>
    <template id="scripts"></template>
    <noscript><p>To read this chapter, turn on JavaScript in your browser.</p></noscript>
    ${placeholders.files}
    ${await embedFile("page.js", script)}
    <script>${bootstrapScript}</script>
  </body>
</html>
`;
}
