/** The entry point of the web worker that runs cells: sets up the library, and dispatches the page's messages. */
import seedrandom from "seedrandom";
import { callCommHandler } from "../kernel/protocol/comm-requests";
import { CellHost } from "./cell-host";
import { evaluate } from "./evaluate";
import { installNodeGlobals } from "./globals";
import { addExercises, judge, prepareJudge, writeAnswer } from "./grade";
import { addLibraryPart, loadLibrary, registerLibrary } from "./library";
import type { LibraryRequest, FromCellsWorker, PartMessage, PublishedExercises, ToCellsWorker } from "./messages";
import { registerNodeModules } from "./node/builtins";
import { registerModule } from "./node/require";
import { handlePageReply } from "./page-requests";
import { postgresInMemory, type PGliteModule } from "./postgres";
import { hasWebAssembly, onPageMessage, postToPage } from "./worker-scope";

/** Some browsers disable WebAssembly in their high-security mode. */
function throwNoWebAssembly(): never {
  const message = "This browser does not allow WebAssembly, which PostgreSQL needs.";
  throw Object.assign(new Error(message), { code: "NO_WEBASSEMBLY" });
}

/** Installs a part that is loaded on demand: Vega, PostgreSQL, the exercises, or a part of the library. */
function addPart({ name, script, files }: PartMessage): void {
  if (name === "exercises") return addExercises(JSON.parse(script) as PublishedExercises);
  if (name !== "pglite" && name !== "vega") return addLibraryPart(name, script);
  if (name === "pglite" && !hasWebAssembly()) return registerModule("@electric-sql/pglite", throwNoWebAssembly);
  const part = evaluate(`${script};part`, `${name}.js`);
  if (name === "vega") {
    const { vega, vegaLite, vegaInterpreter } = part as { readonly [name: string]: unknown };
    registerModule("vega", () => vega);
    registerModule("vega-lite", () => vegaLite);
    registerModule("vega-interpreter", () => vegaInterpreter);
  } else {
    const engine = postgresInMemory(part as PGliteModule, files);
    registerModule("@electric-sql/pglite", () => engine);
  }
}

installNodeGlobals();
registerNodeModules();
registerModule("seedrandom", () => seedrandom);
registerLibrary();
const host = new CellHost(postToPage);

/** Calls the library's handler named `target`. */
function handleLibraryRequest({ requestId, target, argument }: LibraryRequest): FromCellsWorker {
  let answer: unknown = null;
  try {
    loadLibrary();
    answer = callCommHandler(target, argument) ?? null;
  } catch {
    // Reply with null, as for an unknown target.
  }
  return { kind: "answered", requestId, answer };
}

onPageMessage((data) => {
  const message = data as ToCellsWorker;
  switch (message.kind) {
    case "run":
      return host.run(message);
    case "part":
      return addPart(message);
    case "ask":
      return postToPage(handleLibraryRequest(message));
    case "file":
      return writeAnswer(message.path, message.content);
    case "prepare judge":
      return void prepareJudge(message.checks);
    case "judge":
      // Runs an exercise's checks on a compiled answer.
      return judge(message.task);
    case "reply":
      return handlePageReply(message);
  }
});
