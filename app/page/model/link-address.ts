/**
 * How an address names what was sent: code (`#code-4-two-bobs_bY5B…`) or a run (`#run-4-two-bobs_bY5B…`). The page's first
 * script reads it, so this imports nothing.
 */

/** What is sent, the version of the form, the id of the course's cell, and the letters that hold the rest. */
const pattern = /^#?(code|run)-(\d+)-([a-zA-Z0-9-]+)_([\w-]*)$/;

export interface LinkAddress {
  /** Code stands beside the reader's cell; a run has the window to itself. */
  readonly kind: "code" | "run";
  readonly version: string;
  readonly cell: string;
  readonly letters: string;
}

/** @param hash what an address says after "#"  @returns null where that is neither code nor a run */
export function linkIn(hash: string): LinkAddress | null {
  const [, kind, version = "", cell = "", letters = ""] = pattern.exec(hash) ?? [];
  return kind === "code" || kind === "run" ? { kind, version, cell, letters } : null;
}

/** The same letters as `linkIn` reads. */
export const linkAddress = ({ kind, version, cell, letters }: LinkAddress): string =>
  `${kind}-${version}-${cell}_${letters}`;
