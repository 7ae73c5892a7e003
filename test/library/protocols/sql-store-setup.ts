/** What sql-store.test.ts and sql-store.gate.test.ts both use. */
import { sqlStore } from "distlab";
import type { SqlStoreOptions } from "distlab";

export type Level = NonNullable<SqlStoreOptions["isolation"]>;

export const tables = `
  create table t (k text primary key, n int); insert into t values ('x', 0), ('xy', 0);
  create table duty (who int primary key); insert into duty values (1), (10);
  create table booking (who int primary key);`;
export const store = (isolation: Level, bodies: readonly string[], more = {}) =>
  sqlStore({
    isolation,
    tables,
    transactions: Object.fromEntries(bodies.map((body, at) => [`T${at + 1}`, `begin; ${body} commit;`])),
    ...more,
  });
export const read = (key: string) => `select n into v from t where k = '${key}';`;
export const write = (key: string, value: string | number) => `update t set n = ${value} where k = '${key}';`;
export const add = read("x") + write("x", "v + 1");
export const book = (who: number) =>
  `select count(*) into v from booking; if v = 0 then insert into booking values (${who}); end if;`;
