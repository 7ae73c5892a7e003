/** The fallback title of a notebook. */

/** "14-raft-election" → "Raft election". */
export function titleFromId(id: string): string {
  const words = id.replace(/^\d+-/, "").replaceAll("-", " ");
  return words.charAt(0).toUpperCase() + words.slice(1);
}
