/** Runs handlers again in this process without what they print: their own processes have printed that already. */

const ways = ["log", "info", "debug", "warn", "error", "table"] as const;

export function unheard<Result>(work: () => Result): Result {
  const before = Object.fromEntries(ways.map((way) => [way, console[way]]));
  for (const way of ways) console[way] = () => undefined;
  try {
    return work();
  } finally {
    Object.assign(console, before);
  }
}
