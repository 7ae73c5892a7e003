/** Runs the code of cells with the library's sources, without a kernel. */
import * as distlab from "distlab";
import type { PlayerOptions, Run } from "distlab";
import { transformSync } from "esbuild";

/** Runs code that sees all of the library, with these names replaced. */
export function evaluate(code: string, replaced: object = {}): unknown {
  const scope = { ...distlab, ...replaced };
  return new Function("require", "module", ...Object.keys(scope), `{${code}}`)(
    () => scope,
    {},
    ...Object.values(scope),
  );
}

/** The name of the player that these cells show. */
export function playerOf(sources: readonly string[]): string {
  let html = "";
  const player = (run: Run, options?: PlayerOptions): void => {
    html = distlab.player(run, options).toMimeBundle()["text/html"] as string;
  };
  evaluate(transformSync(sources.join("\n"), { loader: "ts", format: "cjs" }).code, { player, show() {} });
  return /data-distlab-player="(\w+)"/.exec(html)![1]!;
}
