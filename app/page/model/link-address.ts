/**
 * The URL fragment of a shared link to code (`#code-4-two-bobs_bY5B…`) or a run (`#run-4-two-bobs_bY5B…`). The page's
 * first script uses this module, so it imports nothing.
 */

/** Captures the link's kind, format version, cell id and encoded payload. */
const linkPattern = /^#?(code|run)-(\d+)-([a-zA-Z0-9-]+)_([\w-]*)$/;

export interface LinkAddress {
  /** Code is shown beside the reader's cell; a run fills the window. */
  readonly kind: "code" | "run";
  readonly version: string;
  readonly cell: string;
  /** The compressed payload, in base64url. */
  readonly payload: string;
}

/**
 * @param hash the URL fragment
 * @returns null if it is not a link to code or a run
 */
export function parseLinkAddress(hash: string): LinkAddress | null {
  const [, kind, version = "", cell = "", payload = ""] = linkPattern.exec(hash) ?? [];
  return kind === "code" || kind === "run" ? { kind, version, cell, payload } : null;
}

/** Formats a fragment: the inverse of `parseLinkAddress`. */
export const formatLinkAddress = ({ kind, version, cell, payload }: LinkAddress): string =>
  `${kind}-${version}-${cell}_${payload}`;
