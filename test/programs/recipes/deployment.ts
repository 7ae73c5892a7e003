/** Two instances of a service that share a recipe's tables, behind the checker of `distlab new --template postgres`. */
import { randomUUID } from "node:crypto";
import { Client } from "pg";
import { afterAll, beforeAll, expect, onTestFinished } from "vitest";
import { startService, type SearchOptions } from "../../../app/cli/template/postgres/checker/index.ts";
import { needs } from "../../support/needs";
import { startInstance, type Instance } from "./instance";
import type { Recipe } from "./printed";

const address = process.env["DISTLAB_POSTGRES"] ?? "";

export const withServer = { ...needs("PostgreSQL at DISTLAB_POSTGRES", address !== "") };

export type Request = (instance: Instance) => Promise<unknown>;

interface Judge {
  /** Gets each request's reply, or its error. */
  check(results: unknown[]): Promise<void>;
  /** SQL or a function, after which `check` must fail. */
  readonly spoil: string | (() => unknown);
}

export interface Deployment {
  readonly a: Instance;
  readonly b: Instance;
  /** The first column of a query's result, read over a separate connection. */
  column(sql: string): Promise<unknown[]>;
  /** Runs two requests in every order of their statements, and returns the verdict. */
  everyOrder(first: Request, second: Request, judge: Judge): Promise<string>;
  /** Runs a request on `a`, with a connection that breaks at each statement. */
  everyLoss(request: Request, judge: Judge): Promise<string>;
}

const uniqueName = (): string => `recipe_${randomUUID().replaceAll("-", "")}`;

async function onServer(sql: string): Promise<void> {
  if (address === "") return;
  const client = new Client({ connectionString: address });
  await client.connect();
  await client.query(sql).finally(() => client.end());
}

/** The URL of a database for this file alone, since the checker refuses a database that others use meanwhile. */
export function useDatabase(): string {
  const name = uniqueName();
  beforeAll(async () => {
    await onServer(`create database ${name}`);
    // The server never crashes here, so commits need not wait for its disk.
    await onServer(`alter database ${name} set synchronous_commit = off`);
  }, withServer.timeout);
  afterAll(() => onServer(`drop database ${name} with (force)`), withServer.timeout);
  return Object.assign(URL.parse(address) ?? {}, { pathname: name }).toString();
}

/** Returns `deploy`, whose `firstRows` is the SQL that inserts the rows with which each run begins. */
export function useDeployments(): (recipe: Recipe, firstRows?: string) => Promise<Deployment> {
  const database = useDatabase();
  return (recipe, firstRows = "") => deploy(database, recipe, firstRows);
}

async function deploy(database: string, { sql, ts }: Recipe, firstRows: string): Promise<Deployment> {
  const schema = uniqueName();
  const databaseUrl = `${database}${database.includes("?") ? "&" : "?"}options=-c%20search_path%3D${schema}`;
  const observer = new Client({ connectionString: databaseUrl });
  await observer.connect();
  await observer.query(`create schema ${schema}; ${sql}; ${firstRows}`);
  function start(url: string) {
    const instance = startInstance(ts, url);
    return { handle: instance, stop: () => instance.pool.end() };
  }
  const service = await startService(start, { databaseUrl, watchMs: 0, patienceMs: 10_000 });
  const { A: a, B: b } = service.instances as Record<"A" | "B", Instance>;
  onTestFinished(async () => {
    const lent = [a, b].map(({ pool }) => pool.totalCount - pool.idleCount);
    await Promise.all([service.stop(), observer.end()]);
    expect(lent, "connections that are not back in their pool").toEqual([0, 0]);
  });

  const deletions = [...sql.matchAll(/create table (\w+)/g)].map(([, table]) => `delete from ${table};`).join("");
  function search(requests: Record<string, Request>, { check, spoil }: Judge, options: SearchOptions): Promise<string> {
    const scenario = {
      reset: () => observer.query(deletions + firstRows),
      requests,
      check: (results: Record<string, PromiseSettledResult<unknown>>) =>
        check(Object.keys(requests).map((name) => valueOrError(results[name]!))),
      spoil: typeof spoil === "string" ? () => observer.query(spoil) : spoil,
    };
    return service.search(scenario, { interruptions: Infinity, ...options });
  }
  return {
    a,
    b,
    column: async (query) => (await observer.query(query)).rows.map((row) => Object.values(row)[0]),
    everyOrder: (A, B, judge) => search({ A, B }, judge, { faults: [] }),
    everyLoss: (A, judge) => search({ A }, judge, { faults: ["before", "after"] }),
  };
}

const valueOrError = (result: PromiseSettledResult<unknown>): unknown =>
  result.status === "fulfilled" ? result.value : result.reason;
