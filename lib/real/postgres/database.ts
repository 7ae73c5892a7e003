/** The interface that `openPostgres` returns, whether PostgreSQL is embedded in this process or runs on a server. */

/** An open database. */
export interface PostgresDatabase {
  /** Runs one statement and returns its rows. Rejects with an error that has PostgreSQL's SQLSTATE as its `code`. */
  query(sql: string): Promise<readonly { readonly [column: string]: unknown }[]>;
  /** Shuts down the embedded server, or closes the connection to an external one. */
  close(): Promise<void>;
  /** Closes and deletes the database, in its folder or on the server. Prepared transactions are rolled back. */
  remove(): Promise<void>;
}
