/** An empty PostgreSQL is created once, and a cache that cannot be trusted is a miss. */
import { chmodSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeEach, expect, test, vi } from "vitest";
import { cacheEntry } from "../../../lib/real/postgres/empty-database-cache";
import { needs } from "../../support/needs";

let folder: string;
const entry = (...settings: string[]) => cacheEntry("@electric-sql/pglite", settings);
const files = () => readdirSync(folder).map((name) => join(folder, name));

beforeEach(async () => {
  const cache = mkdtempSync(join(tmpdir(), "distlab-cache-"));
  vi.stubEnv("DISTLAB_CACHE", cache);
  folder = join(cache, "postgres");
  await entry()!.write(new Blob(["empty"]));
  return () => rmSync(cache, { recursive: true });
});

test("the files come back only for the same settings", async () => {
  expect(await entry()!.read()?.text()).toBe("empty");
  expect(entry("--set", "a=1")!.read()).toBeUndefined();
});

test("the files are still found when the clocks have changed, since PGlite always uses UTC", async () => {
  const offset = vi.spyOn(Date.prototype, "getTimezoneOffset").mockReturnValue(new Date().getTimezoneOffset() - 60);
  const found = entry()!.read();
  offset.mockRestore();
  expect(await found?.text()).toBe("empty");
});

test("a damaged entry is a miss", () => {
  writeFileSync(files()[0]!, readFileSync(files()[0]!).subarray(0, -1));
  expect(entry()!.read()).toBeUndefined();
});

test("an entry under another's name is a miss", async () => {
  const [own] = files();
  await entry("other")!.write(new Blob(["other"]));
  renameSync(
    files().find((path) => path !== own)!,
    own!,
  );
  expect(entry()!.read()).toBeUndefined();
});

test("a folder that others can write to is not used", needs("permissions", process.platform !== "win32"), () => {
  chmodSync(folder, 0o777);
  expect(entry()).toBeUndefined();
});

test("there is no entry if the cache is off, or cannot be created", () => {
  for (const setting of ["off", files()[0]!]) {
    vi.stubEnv("DISTLAB_CACHE", setting);
    expect(entry()).toBeUndefined();
  }
});
