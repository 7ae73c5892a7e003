/** A PostgreSQL database, whether it is embedded in this process or on a server. */

/** An open database. */
export interface PostgresDatabase {
  /** Runs one statement and returns its rows. Rejects with an error that has PostgreSQL's five-letter `code`. */
  query(sql: string): Promise<readonly { readonly [column: string]: unknown }[]>;
  /** Shuts down the embedded server, or closes the connection to an external one. */
  close(): Promise<void>;
  /** Closes and deletes the database, in its folder or on the server. In-doubt transactions are rolled back. */
  remove(): Promise<void>;
}
