/** Mutes the console while handlers are rerun in this process: their own processes print their output. */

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
