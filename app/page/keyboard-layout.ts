/** Makes letter shortcuts work with non-Latin keyboard layouts. */

/**
 * A key's character. On a non-Latin layout, such as Russian or Greek, returns the Latin letter of the same physical
 * key: Ctrl+Ы is Ctrl+S.
 */
export function latinKeyOf({ key, code }: Pick<KeyboardEvent, "key" | "code">): string {
  const isOtherScript = /^\p{L}/u.test(key) && !/^\p{Script=Latin}/u.test(key);
  return isOtherScript && /^Key[A-Z]$/.test(code) ? code.slice(3).toLowerCase() : key;
}
