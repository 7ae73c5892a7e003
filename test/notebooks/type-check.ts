/** Checks the types of many notebooks in one run of the native compiler, which is far faster than a kernel. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { courseRoot } from "../../app/course/paths";

/** One module for a notebook. Each cell opens a block inside the one before, so that it may declare a name again. */
export function moduleOf(sources: readonly string[]): string {
  const imports = new Map<string, string>();
  const blocks: string[] = [];
  const hoist = (line: string, clause: string, from: string): string => {
    const [, type = "", list] = /^(type )?\{(.*)\}$/s.exec(clause) ?? [];
    if (list === undefined) imports.set(line, line);
    const names = (list?.match(/[^,\s][^,]*/g) ?? []).map((name) => name.trim());
    for (const name of names) imports.set(name.split(" ").at(-1)!, `import { ${type}${name} } from ${from};`);
    // An import also replaces a value that an earlier cell has declared.
    const hidden = names.filter((name) =>
      blocks.some((code) => new RegExp(`^(?:const|function) ${name}\\b`, "m").test(code)),
    );
    return hidden.map((name) => `const { ${name} } = await import(${from});`).join("");
  };
  for (const source of sources)
    blocks.push(`;{\n${source.replace(/^import ([^;"]*) from ("[^"]*");?/gm, hoist).replace(/^export /gm, "")}`);
  return [...imports.values(), "export {};", ...blocks, "}".repeat(blocks.length)].join("\n");
}

/** The first line of each error in these modules, as `name.ts(line,column): message`. */
export function typeErrorsIn(namesByCode: ReadonlyMap<string, string>): readonly string[] {
  const folder = mkdtempSync(join(tmpdir(), "distlab-cell-types-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [code, name] of namesByCode) writeFileSync(join(folder, `${name}.ts`), code);
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
  symlinkSync(join(courseRoot(), "node_modules"), join(folder, "node_modules"), "junction");
  const compilerOptions = { strict: true, skipLibCheck: true, module: "nodenext", lib: ["esnext"], types: ["node"] };
  writeFileSync(join(folder, "tsconfig.json"), JSON.stringify({ compilerOptions }));
  const tsc = join(courseRoot(), "node_modules/typescript-native/bin/tsc");
  const { stdout } = spawnSync(process.execPath, [tsc, "--noEmit"], { cwd: folder, encoding: "utf8" });
  return stdout.match(/^\S.*/gm) ?? [];
}
