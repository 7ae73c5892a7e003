/** The page's date format: "3 May 2026, 14:05". */
const format = new Intl.DateTimeFormat("en-GB", { dateStyle: "medium", timeStyle: "short" });

/** @param at ISO 8601 */
export const when = (at: string): string => format.format(new Date(at));
