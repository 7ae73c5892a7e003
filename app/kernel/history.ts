/** The kernel's recent inputs, for Jupyter's `history_request`. Stored in memory only. */

export interface Entry {
  readonly line: number;
  readonly input: string;
  /** The text of the cell's last value. */
  readonly output: string | null;
}

type Content = { readonly [field: string]: unknown };

const entriesMax = 1000;
/** There is one session, since a kernel remembers nothing of the one before it. Clients also call the present one 0. */
const session = 1;

export class History {
  readonly #entries: Entry[] = [];

  add(entry: Entry): void {
    this.#entries.push(entry);
    if (this.#entries.length > entriesMax) this.#entries.shift();
  }

  /** The code of each entry, oldest first. */
  inputs(): readonly string[] {
    return this.#entries.map(({ input }) => input);
  }

  /** The answer to a `history_request`. */
  reply(content: Content): Content {
    const withOutput = content["output"] === true;
    const rows = this.#chosen(content).map(({ line, input, output }) => [
      session,
      line,
      withOutput ? [input, output] : input,
    ]);
    return { status: "ok", history: rows };
  }

  #chosen(content: Content): readonly Entry[] {
    const { hist_access_type: access = "tail", n } = content;
    const count = typeof n === "number" ? n : entriesMax;
    if (access === "range") return this.#range(content);
    if (access === "tail") return last(this.#entries, count);
    const pattern = globOf(String(content["pattern"] ?? "*"));
    const found = this.#entries.filter(({ input }) => pattern.test(input));
    // Of equal inputs the newest counts.
    const newest = new Map(found.map((entry) => [entry.input, entry]));
    const wanted = content["unique"] === true ? found.filter((entry) => newest.get(entry.input) === entry) : found;
    return last(wanted, count);
  }

  #range({ session: wanted = 0, start = 0, stop }: Content): readonly Entry[] {
    if (wanted !== 0 && wanted !== session) return [];
    const end = typeof stop === "number" ? stop : Infinity;
    return this.#entries.filter(({ line }) => line >= Number(start) && line < end);
  }
}

const last = <X>(items: readonly X[], count: number): readonly X[] => (count > 0 ? items.slice(-count) : []);

/** `*` stands for any text and `?` for one character, as in the protocol. */
function globOf(pattern: string): RegExp {
  const parts = pattern
    .replaceAll(/[\\^$.|+()[\]{}]/g, String.raw`\$&`)
    .replaceAll("*", ".*")
    .replaceAll("?", ".");
  return new RegExp(`^${parts}$`, "s");
}
