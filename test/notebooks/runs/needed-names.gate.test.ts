/** Each cell of a chapter compiles after nothing but the cells that it needs: no name and no type is missing. */
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { Compiler } from "../../../app/kernel/compiler/compiler";
import { nodeCompilerDependencies } from "../../../app/kernel/compiler/tslab";
import { codeCellsOf, neededCode } from "./needed-code";

const root = fileURLToPath(new URL("../../..", import.meta.url));

/** What is declared after these codes, or what the compiler objects to; what was compiled before is remembered. */
function declarationsAfter(compiler: Compiler, codes: readonly string[], known: Map<string, string>): string {
  let [declarations, key] = ["", ""];
  for (const code of codes.filter((one) => one !== "")) {
    key += `${code}\n\n`;
    const found = known.get(key);
    if (found === undefined) {
      const compiled = compiler.compile(code, declarations);
      if (compiled.kind === "diagnostics") return `${code}\n${compiled.diagnostics[0]!.messageText}`;
      known.set(key, compiled.declarations);
    }
    declarations = known.get(key)!;
  }
  return "";
}

test("14-raft-election, with the kernel's compiler", () => {
  const compiler = new Compiler(root, nodeCompilerDependencies());
  onTestFinished(() => compiler.close());
  const cells = codeCellsOf("14-raft-election");
  const known = new Map<string, string>();
  const faults = cells.map(({ id }) => declarationsAfter(compiler, neededCode(cells, id), known));
  expect(faults.filter((fault) => fault !== "")).toEqual([]);
});
