/** The page's date format: "3 May 2026, 14:05". */
const dateFormat = new Intl.DateTimeFormat("en-GB", { dateStyle: "medium", timeStyle: "short" });

/** @param timestamp ISO 8601 */
export const formatDateTime = (timestamp: string): string => dateFormat.format(new Date(timestamp));
