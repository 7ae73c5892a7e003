/** Whatever is added to code for its counters stands between two marks, so that it can be taken out again. */

export const marked = (added: string): string => `/*<#*/${added}/*#>*/`;

/** The code as it was. Of the beginning of a line, a counter that is cut in two is taken out too. */
export const withoutCounters = (code: string): string => code.replaceAll(/\/\*<#\*\/.*?(?:\/\*#>\*\/|$)/g, "");
