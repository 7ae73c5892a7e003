/** Parses the SQL subset that `sqlStore` runs. Variables and `if` are written as in PostgreSQL's PL/pgSQL. */

export type SqlValue = number | string | null;

/** A table has a primary key, and at most one more column, which holds a number. */
export interface Table {
  readonly name: string;
  readonly key: string;
  readonly column: string | null;
}

/** Constants and names, added up. A name is a variable, or in `update` the column. */
export type Sum = readonly ({ readonly sign: 1 | -1 } & ({ value: number | string } | { name: string }))[];

/** A statement that goes to the database. */
export type Query = { readonly sql: string; readonly into?: string } & (
  | { readonly kind: "commit" | "rollback" }
  | { readonly kind: "count"; readonly table: Table }
  | { readonly kind: "select"; readonly table: Table; readonly key: Sum; readonly locks: boolean }
  | { readonly kind: "take"; readonly table: Table; readonly skipLocked: boolean }
  | { readonly kind: "update" | "insert"; readonly table: Table; readonly key: Sum; readonly value: Sum }
  | { readonly kind: "delete"; readonly table: Table; readonly key: Sum }
);

/** An `if`: unless the comparison holds, the transaction goes on at the line `otherwise`. */
export interface Branch {
  readonly kind: "if";
  readonly left: Sum;
  readonly is: (typeof comparisons)[number];
  readonly right: Sum;
  otherwise: number;
}

export type Line = Query | Branch;

const comparisons = ["=", "<>", "<", "<=", ">", ">="] as const;
const tokenPattern = /--.*|'(?:[^']|'')*'|\w+|<>|<=|>=|\S/g;

/** The parser's token stream. Each error says where it is, what is there and what may be there. */
class Words {
  private readonly words: readonly string[];
  private at = 0;
  private statementAt = 0;
  /** The variables that an earlier `into` has set. */
  readonly variables: string[] = [];

  constructor(
    private readonly place: string,
    text: string,
  ) {
    const words = (text.match(tokenPattern) ?? []).filter((word) => !word.startsWith("--"));
    this.words = words.map((word) => (word.startsWith("'") ? word : word.toLowerCase()));
  }

  get isOver(): boolean {
    return this.at === this.words.length;
  }

  /** The current statement, as far as it has been read. */
  get statement(): string {
    return this.words.slice(this.statementAt, this.at).join(" ").replace("count ( * )", "count(*)");
  }

  refuse(allowed: string): never {
    const found = this.isOver ? "the end" : `"${this.words[this.at]}"`;
    const after = this.at > this.statementAt ? ` after "${this.statement}"` : "";
    throw new RangeError(`${this.place} has ${found}${after}; this small SQL expects ${allowed}`);
  }

  /** Reads these words if they come next. */
  skip(phrase: string): boolean {
    const wanted = phrase.split(" ");
    if (!wanted.every((word, index) => this.words[this.at + index] === word)) return false;
    this.at += wanted.length;
    return true;
  }

  expect<Phrase extends string>(...phrases: readonly Phrase[]): Phrase {
    const found = phrases.find((phrase) => this.skip(phrase));
    return found ?? this.refuse(phrases.map((phrase) => `"${phrase}"`).join(" or "));
  }

  /** Ends a statement. @returns its text */
  end(last = ";"): string {
    const { statement } = this;
    this.expect(last);
    this.statementAt = this.at;
    return statement;
  }

  /** A new name: of a table, a column or a variable. */
  name(taken: readonly (string | null)[] = []): string {
    const word = this.words[this.at] ?? "";
    if (!/^[a-z]\w*$/.test(word)) this.refuse("a name");
    if (taken.includes(word)) this.refuse("a name that is not in use");
    this.at += 1;
    return word;
  }

  table(tables: readonly Table[]): Table {
    const found = tables.find(({ name }) => this.skip(name));
    return found ?? this.refuse(`a table (${tables.map(({ name }) => name).join(" or ") || "there is none"})`);
  }

  sum(names: readonly string[] = this.variables): Sum {
    const terms = [this.term(this.skip("-") ? -1 : 1, names)];
    for (;;) {
      if (this.skip("+")) terms.push(this.term(1, names));
      else if (this.skip("-")) terms.push(this.term(-1, names));
      else return terms;
    }
  }

  private term(sign: 1 | -1, names: readonly string[]): Sum[number] {
    const word = this.words[this.at] ?? "";
    const value = /^\d{1,15}$/.test(word) ? Number(word) : /^'(.*)'$/s.exec(word)?.[1]?.replaceAll("''", "'");
    if (value === undefined && !names.includes(word))
      this.refuse(["a whole number", "a 'text'", ...new Set(names)].join(" or "));
    this.at += 1;
    return value === undefined ? { sign, name: word } : { sign, value };
  }
}

/**
 * Reads `create table` and `insert` statements.
 * @throws RangeError where the text has anything else
 */
export function parseTables(text: string): { readonly tables: readonly Table[]; readonly inserts: readonly Query[] } {
  const words = new Words("tables", text);
  const tables: Table[] = [];
  const inserts: Query[] = [];
  while (!words.isOver) {
    if (words.expect("create table", "insert into") === "create table") {
      const name = words.name(tables.map((table) => table.name));
      words.expect("(");
      const key = words.name();
      words.expect("text primary key", "int primary key");
      const column = words.skip(",") ? words.name([key]) : null;
      words.expect(column === null ? ")" : "int )");
      tables.push({ name, key, column });
    } else {
      const table = words.table(tables);
      words.expect("values");
      do inserts.push({ kind: "insert", table, ...row(words, table), sql: words.statement });
      while (words.skip(","));
    }
    words.end();
  }
  return { tables, inserts };
}

/**
 * Reads one transaction, from `begin` to its last `commit` or `rollback`.
 * @throws RangeError where the text is no such transaction on these tables
 */
export function parseTransaction(place: string, text: string, tables: readonly Table[]): readonly Line[] {
  const words = new Words(place, text);
  const lines: Line[] = [];
  const open: Branch[] = [];
  words.expect("begin");
  words.end();
  for (;;) {
    const last = open.length > 0 ? (["end if"] as const) : [];
    const first = words.expect("select", "update", "insert into", "delete from", "if", "commit", "rollback", ...last);
    if (first === "if") {
      open.push({ kind: "if", left: words.sum(), is: words.expect(...comparisons), right: words.sum(), otherwise: 0 });
      lines.push(open.at(-1)!);
      words.end("then");
    } else if (first === "end if") {
      open.pop()!.otherwise = lines.length;
      words.end();
    } else if (first === "commit" || first === "rollback") {
      lines.push({ kind: first, sql: words.end() });
      if (open.length === 0) return words.isOver ? lines : words.refuse(`nothing after the ${first}`);
    } else lines.push(first === "select" ? select(words, tables) : change(first, words, words.table(tables)));
  }
}

function row(words: Words, { column }: Table): { readonly key: Sum; readonly value: Sum } {
  words.expect("(");
  const key = words.sum();
  if (column !== null) words.expect(",");
  const value: Sum = column === null ? [{ sign: 1, value: 0 }] : words.sum();
  words.expect(")");
  return { key, value };
}

function where(words: Words, table: Table): Sum {
  words.expect(`where ${table.key} =`);
  return words.sum();
}

function change(first: "update" | "insert into" | "delete from", words: Words, table: Table): Query {
  if (first === "delete from") return { kind: "delete", table, key: where(words, table), sql: words.end() };
  if (first === "insert into") {
    words.expect("values");
    return { kind: "insert", table, ...row(words, table), sql: words.end() };
  }
  const column = table.column ?? words.refuse("a table that has a column besides its key");
  words.expect(`set ${column} =`);
  const value = words.sum([...words.variables, column]);
  return { kind: "update", table, value, key: where(words, table), sql: words.end() };
}

function select(words: Words, tables: readonly Table[]): Query {
  const columns = tables.flatMap(({ key, column }) => (column === null ? [key] : [column, key]));
  const wanted = words.skip("count ( * )") ? null : words.expect(...new Set(columns), "count(*)");
  const into = words.skip("into") ? words.name(columns) : undefined;
  words.expect("from");
  const table = words.table(tables.filter(({ key, column }) => wanted === null || [key, column].includes(wanted)));
  let query: Query;
  if (wanted === null) query = { kind: "count", table, sql: words.end() };
  else if (wanted === table.key) {
    words.expect("limit 1 for update");
    query = { kind: "take", table, skipLocked: words.skip("skip locked"), sql: words.end() };
  } else query = { kind: "select", table, key: where(words, table), locks: words.skip("for update"), sql: words.end() };
  if (into === undefined) return query;
  words.variables.push(into);
  return { ...query, into };
}

/**
 * Splits transactions that are written side by side. A `|` separates the columns, and the first line names the clients.
 * @throws RangeError where a name is missing or repeated, or a line has more columns than the first
 * @example
 * sideBySide("Ann | Ben\n begin; | begin;\n commit; | rollback;").Ben; // → "begin;\nrollback;"
 */
export function sideBySide(text: string): { [client: string]: string } {
  if (typeof text !== "string") throw new TypeError(`text is ${String(text)}; it must be a string`);
  const [names = [], ...lines] = text
    .trim()
    .split("\n")
    .map((line) => line.split("|").map((cell) => cell.trim()));
  if (names.includes("") || new Set(names).size < names.length)
    throw new RangeError(`the first line is "${names.join(" | ")}"; it must give each column its own name`);
  const wide = lines.find((cells) => cells.length > names.length);
  if (wide) throw new RangeError(`"${wide.join(" | ")}" has ${wide.length} columns; at most ${names.length} are named`);
  return Object.fromEntries(names.map((name, at) => [name, lines.map((cells) => cells[at] ?? "").join("\n")]));
}
