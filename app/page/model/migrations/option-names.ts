/** A link to a cell of 0.4.0 brings that release's code, in which four options of a service had other names. */

/** `places` was also a usual name for a parameter, so it is renamed only where it follows a queue or a size. */
const renamings: readonly (readonly [former: RegExp, current: string])[] = [
  [/\brush(?=: \{)/g, "spike"],
  [/\bcopiesToConfirm(?=:)/g, "writeQuorum"],
  [/\bdropsLate(?=:)/g, "dropExpired"],
  [/(?<=\bqueue: \{ )places(?=:)/g, "maxLength"],
  [/(?<=\bsize: "\w+", )places(?=:)/g, "maxInFlight"],
];

export const withCurrentOptionNames = (source: string): string =>
  renamings.reduce((code, [former, current]) => code.replaceAll(former, current), source);
