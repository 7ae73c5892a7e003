/** Offers to import names of the library that a cell uses without an import. The kernel knows which there are. */
import type { Completion } from "@codemirror/autocomplete";
import type { ChapterKernel } from "../client/kernel";

/** The library's exports that begin with `prefix`. Empty while the kernel is busy. */
export async function libraryNames(help: Pick<ChapterKernel, "complete">, prefix: string): Promise<readonly string[]> {
  const start = `import { ${prefix}`;
  const reply = await help.complete(`${start} } from "distlab";`, start.length).catch(() => null);
  // The compiler also suggests the keyword `type` here.
  return reply?.matches.filter((name) => name !== "type") ?? [];
}

interface Insertion {
  readonly from: number;
  readonly insert: string;
}

/** The code up to the last name of an import from the library, which has only comments and other imports before it. */
const libraryImportPattern =
  /^(?:\s|\/\/.*\n|import\s[\w\s$,*{}]*["'][^"'\n]*["'];?)*?import \{[\w\s$,]*[\w$](?=,?\s*\} from ["']distlab["'])/;

/** The edit that imports names: into the code's import from the library, or else as a new first line. */
export function importEditOf(code: string, names: readonly string[]): Insertion {
  const existing = libraryImportPattern.exec(code);
  if (existing !== null) return { from: existing[0].length, insert: `, ${names.join(", ")}` };
  return {
    from: 0,
    insert: `import { ${names.join(", ")} } from "distlab";\n${code.startsWith("import ") ? "" : "\n"}`,
  };
}

/** A completion that also imports its name. */
export const importingCompletion = (label: string): Completion => ({
  label,
  detail: 'import from "distlab"',
  apply(view, _completion, from, to) {
    const { state } = view;
    const changes = state.changes([importEditOf(state.doc.toString(), [label]), { from, to, insert: label }]);
    view.dispatch({ changes, selection: { anchor: changes.mapPos(to, 1) }, userEvent: "input.complete" });
  },
});
