/** A PostgreSQL database, whether it is embedded in this process or on a server. */

/** An open database. */
export interface PostgresDatabase {
  /** Runs one statement and returns its rows. Rejects with an error that has PostgreSQL's five-letter `code`. */
  query(sql: string): Promise<readonly { readonly [column: string]: unknown }[]>;
  /** Ends the server in good order; or only the connection, where the server is somebody else's. */
  close(): Promise<void>;
  /** Closes it, and removes all that it holds: the folder, or the database on the server. What is in doubt is undone. */
  remove(): Promise<void>;
}
