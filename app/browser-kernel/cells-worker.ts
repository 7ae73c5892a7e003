/** The entry point of the web worker that runs cells: sets up the library, and dispatches the page's messages. */
import seedrandom from "seedrandom";
import { answerTo } from "../kernel/asked";
import { CellHost } from "./cell-host";
import { evaluate } from "./evaluate";
import { prepareGlobals } from "./globals";
import { addExercises, judge, writeAnswer } from "./grade";
import { addLibraryPart, loadLibrary, provideLibrary } from "./library";
import type { AskMessage, FromCells, PartMessage, PublishedExercises, ToCells } from "./messages";
import { provideNode } from "./node/provided";
import { provide } from "./node/require";
import { takeReply } from "./page";
import { postgresInMemory, type PGliteModule } from "./postgres";
import { hasWebAssembly, hear, tell } from "./scope";

/** Some browsers disable WebAssembly in their high-security mode. */
function throwNoWebAssembly(): never {
  const message = "This browser does not allow WebAssembly, which PostgreSQL needs.";
  throw Object.assign(new Error(message), { code: "NO_WEBASSEMBLY" });
}

/** Installs a part that is loaded on demand: Vega, PostgreSQL, the exercises, or a part of the library. */
function addPart({ name, script, files }: PartMessage): void {
  if (name === "exercises") return addExercises(JSON.parse(script) as PublishedExercises);
  if (name !== "pglite" && name !== "vega") return addLibraryPart(name, script);
  if (name === "pglite" && !hasWebAssembly()) return provide("@electric-sql/pglite", throwNoWebAssembly);
  const part = evaluate(`${script};part`, `${name}.js`);
  if (name === "vega") {
    const { vega, vegaLite } = part as { readonly vega: unknown; readonly vegaLite: unknown };
    provide("vega", () => vega);
    provide("vega-lite", () => vegaLite);
  } else {
    const engine = postgresInMemory(part as PGliteModule, files);
    provide("@electric-sql/pglite", () => engine);
  }
}

prepareGlobals();
provideNode();
provide("seedrandom", () => seedrandom);
provideLibrary();
const host = new CellHost(tell);

function handleLibraryRequest({ number, target, question }: AskMessage): FromCells {
  let answer: unknown = null;
  try {
    loadLibrary();
    answer = answerTo(target, question) ?? null;
  } catch {
    // Reply with null, as for an unknown target.
  }
  return { kind: "answered", number, answer };
}

hear((data) => {
  const message = data as ToCells;
  switch (message.kind) {
    case "run":
      return host.run(message);
    case "part":
      return addPart(message);
    case "ask":
      return tell(handleLibraryRequest(message));
    case "file":
      return writeAnswer(message.path, message.content);
    case "judge":
      return judge(message.task);
    case "reply":
      return takeReply(message);
  }
});
