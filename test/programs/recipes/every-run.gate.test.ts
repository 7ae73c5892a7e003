/** Chapter 23's checker for async code, as the one file that a reader copies. No mistake in a set-up may pass. */
import { spawnSync } from "node:child_process";
import { mkdtempDisposableSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { stripTypeScriptTypes } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runInThisContext } from "node:vm";
import { expect, test } from "vitest";
import { sourceOf, idOf } from "../../../app/notebook/cell-facts";
import { withComputedFields } from "../../../app/notebook/computed-fields";
import { parseNotebook } from "../../../app/notebook/nbformat";

const root = join(import.meta.dirname, "../../..");
const chapter = parseNotebook(readFileSync(join(root, "notebooks/23-testing.ipynb"), "utf8"));
const textOf = (id: string, { cells } = chapter): string => sourceOf(cells.find((cell) => idOf(cell) === id)!);
const listingOf = (id: string, notebook = chapter): string => /^```ts\n([^]*?)^```/m.exec(textOf(id, notebook))![1]!;
const file = listingOf("one-file");

/** Runs `body` after the file's code, and returns its result or the message of its error. */
function run(body: string): Promise<string> {
  const code = stripTypeScriptTypes(file.slice(0, file.indexOf("// #endregion")).replace(/^import .*/m, ""));
  const result: Promise<string> = runInThisContext(`(async () => {${code}\n${body}})()`);
  return result.catch((error: Error) => error.message);
}

/** The verdict on the chapter's test of a webhook with this body, after the statements of `setUp`. */
const verdictOn = (webhook: string, setUp = "", kinds = "allKinds"): Promise<string> =>
  run(`${setUp}; return everyRun(deliveredTwice(async (id, db, provider) => { ${webhook} }), ${kinds});`);

test("the listing has the chapter's cells, and docs/every-run.test.ts is the listing", async () => {
  expect(file).toBe(listingOf("one-file", withComputedFields(chapter)));
  await expect(file).toMatchFileSnapshot(join(root, "docs/every-run.test.ts"));
});

test("the file passes in a project that has only Vitest, and fails there without the key", () => {
  using project = mkdtempDisposableSync(join(tmpdir(), "distlab-every-run-"));
  symlinkSync(join(root, "node_modules/vitest"), join(project.path, "vitest"), "junction");
  writeFileSync(join(project.path, "right.test.ts"), file);
  writeFileSync(join(project.path, "wrong.test.ts"), file.replace("provider.pay(id)", "provider.pay()"));
  const { stdout, stderr } = spawnSync(process.execPath, ["vitest/vitest.mjs", "run", "--maxWorkers=1"], {
    cwd: project.path,
    encoding: "utf8",
    env: { NO_COLOR: "1" },
  });
  expect(file.match(/^import .*/gm)).toEqual(['import { it } from "vitest";']);
  expect(stdout).toMatch(/Tests +1 failed \| 1 passed/);
  expect(stderr).toMatch(/wrong\.test\.ts[^]*✗ paid twice\n1\. A: db\.has\("e1"\) → false/);
});

test.each([
  [2, 3, 20],
  [3, 2, 90],
])("%i handlers of %i calls have as many orders as the multinomial coefficient: %i", async (count, calls, orders) => {
  const verdict = await run(`return everyRun(() => {
    const db = new Events();
    const handler = async (connect) => { for (let i = 0; i < ${calls}; i++) await connect("db", db).insert(i); };
    return { handlers: { ...Array(${count}).fill(handler) }, check() {}, isDone: () => db.has(0) };
  }, [answer]);`);
  expect(verdict).toBe(`✓ in all ${orders} runs; faults per run: at most 0`);
});

const pay = "await provider.pay(id);";
/** Hides the error of `code` from the checker, if a handler can, and then pays correctly. */
const swallowing = (code: string): string => `try { ${code} } catch {} ${pay}`;

test.each([
  ["a missing method", swallowing("await db.hsa(id);"), "", /^✗ db\.hsa is not a method/],
  ["a missing inner client", swallowing("await db.events.has(id);"), "", /^✗ db\.events is not a method/],
  ["a stand-in that throws", swallowing("await db.has(id);"), "Events.prototype.has = () => null.x", /^✗ Cannot read/],
  [
    "an async stand-in that throws",
    swallowing("await db.has(id);"),
    'Events.prototype.has = async () => { throw new Error("not written yet"); }',
    /^✗ not written yet\n1\. A: db\.has\("e1"\)$/,
  ],
  ["a callback", swallowing("await db.has(() => id);"), "", /^✗ db\.has can take only JSON data; a transaction/],
  [
    "a stand-in that waits",
    swallowing("await db.has(id);"),
    "Events.prototype.has = () => new Promise(() => {})",
    /^✗ a stand-in waits.*\n1\. A: db\.has\("e1"\)$/,
  ],
  ["a real timer", `await new Promise((go) => setTimeout(go, 0)); ${pay}`, "", /^✗ A waits, but not for a call/],
  ["a handler that always throws", `${pay} throw new Error("down");`, "", /^✗ in no run does A return/],
  ["a slip on a rare path", `try { ${pay} } catch { retyr(); }`, "", /^✗ retyr is not defined/],
  ["bad JSON on a rare path", `try { ${pay} } catch { JSON.parse("{"); }`, "", /^✗ .*JSON/],
  ["an endless loop", "while (!(await db.has(id)));", "", /^✗ no end after 200 steps/],
  [
    "state that outlives a run",
    `if (isFirst) await db.has(id); isFirst = false; ${pay}`,
    "let isFirst = true",
    /outlive/,
  ],
])("%s does not pass", async (_, webhook, setUp, message) => {
  expect(await verdictOn(webhook, setUp)).toMatch(message);
});

test.each([
  ["no handler", "handlers: {}", /^✗ in no run does a handler return/],
  ["work that is never done", "isDone: () => false", /^✗ in no run does A return with the work done/],
  ["a check that returns false", "check: () => false", /^✗ check returned false/],
  ["a check that returns its error", 'check: () => new Error("wrong")', /^✗ check returned Error: wrong/],
  ["a check that returns its complaints", 'check: () => ["wrong"]', /^✗ check returned wrong/],
  ["a check that reads results as an object", 'check(all) { if ("A" in all) throw new Error("seen"); }', /^✗ seen/],
  ["work that is always done", "isDone: () => true", /^✗ isDone must return false at the start/],
  ["an async isDone", "isDone: async () => false", /^✗ isDone must return false at the start/],
  ["an async check that throws", 'async check() { throw new Error("wrong"); }', /^✗ wrong/],
])("a test with %s does not pass", async (_, field, message) => {
  const body = `return everyRun(() => ({ ...deliveredTwice(payWithKey)(), ${field} }), allKinds);`;
  expect(await run(body)).toMatch(message);
});

test.each([
  ["a handler without connect", "", "const db = new Events()", "db", /^✗ A makes no call through its own connect/],
  ["a shared client", "", "const db = new Events(); let one", '(one ??= connect("db", db))', /^✗ B makes no call/],
  ["a stand-in for all runs", "const db = new Events()", "", 'connect("db", db)', /outlive/],
  ["a stand-in for each handler", "", "const db = new Events()", 'connect("db", new Events())', /^✗ in no run/],
])("%s does not pass", async (_, once, perRun, client, message) => {
  const verdict = await run(`${once}; return everyRun(() => {
    ${perRun};
    const handler = async (connect) => ${client}.insert("e1");
    return { handlers: { A: handler, B: handler }, check() {}, isDone: () => db.has("e1") };
  }, allKinds);`);
  expect(verdict).toMatch(message);
});

test("nested clients are connected", async () => {
  const verdict = await run(`return everyRun(() => {
    const [events, payouts] = [new Events(), new Provider()];
    const handler = async (connect) => {
      const db = connect("db", { shop: { events }, payouts });
      if (!(await db.shop.events.has("e1"))) await db.shop.events.insert("e1").then(() => db.payouts.pay());
    };
    const check = () => { if (payouts.payouts.length > 1) throw new Error("paid twice"); };
    return { handlers: { A: handler, B: handler }, check, isDone: () => events.has("e1") };
  }, [answer]);`);
  expect(verdict).toMatch(/^✗ paid twice\n1\. A: db\.shop\.events\.has\("e1"\) → false\n2\. B: /);
});

test("a handler may take any number of promises to reach its next call, also in the background", async () => {
  const slowly = "for (let turn = 0; turn < 5000; turn += 1) await null;";
  expect(await verdictOn(`${slowly} ${pay}`, "", "[answer]")).toMatch(/^✓ in all 2 runs/);
  const paysAgain = `${pay} void (async () => { ${slowly} await provider.pay(); })();`;
  expect(await verdictOn(paysAgain, "", "[answer]")).toMatch(/^✗ paid twice/);
});

/** The verdict on one handler that tries `attempt` so many times. If the last try fails too, it records a refund. */
const verdictOnRetries = (attempts: number, attempt: string): Promise<string> =>
  run(`return everyRun(() => {
    const [events, payouts] = [new Events(), new Provider()];
    async function A(connect) {
      const [db, provider] = [connect("db", events), connect("provider", payouts)];
      for (let tried = 0; tried < ${attempts}; tried += 1) try { ${attempt}; return; } catch {}
      await db.insert("refund");
    }
    const isDone = () => payouts.payouts.length === 1;
    return { handlers: { A }, check() { if (isDone() && events.has("refund")) throw new Error("both"); }, isDone };
  }, allKinds);`);

test.each([
  [2, 'await provider.pay("key")'],
  [11, 'await provider.pay("key")'],
  [3, 'await db.has("e1"); await provider.pay("key")'],
  [3, 'await provider.pay("key", 1.8e12 + tried, new Date(tried))'],
])("the code behind %i attempts of %s runs, with one fault", async (attempts, attempt) => {
  const verdict = await verdictOnRetries(attempts, attempt);
  expect(verdict).toMatch(/^✗ both\n[^]*takes effect late/);
  expect(verdict.match(/times out again/g)).toHaveLength(attempts - 1);
});

test("an endless retry passes with a key, and the verdict says how many retries have timed out", async () => {
  const retrying = (key: string): string => `for (;;) try { return await provider.pay(${key}); } catch {}`;
  expect(await verdictOn(retrying("id"))).toMatch(/^✓ .*at most 1; retries that time out too: at most 10$/);
  expect(await verdictOn(retrying(""))).toMatch(/^✗ paid twice/);
});

test("an endless retry of several calls gets its verdict in few runs", async () => {
  const webhook = `for (;;) try { if (!(await db.has(id))) ${pay} return; } catch {}`;
  expect(await verdictOn(webhook, "", "allKinds, { runsMax: 5000 }")).toMatch(/^✓ .*at most 10$/);
});

test.each(['error.code === "ETIMEDOUT"', 'error.name === "TimeoutError"'])("a retry on %s runs", async (isTimeout) => {
  const payment = `await provider.pay().catch((error) => { if (${isTimeout}) return provider.pay(); throw error; });`;
  const webhook = `if (!(await db.insert(id))) throw new Error(); ${payment}`;
  expect(await verdictOn(webhook, "", "[answer, timeout, lateOrLost]")).toMatch(/^✗ paid twice/);
});

test("the chapter's handler that ends a lease finds a worker without a fence", async () => {
  const verdictWith = (clock: string, complete: string): Promise<string> =>
    run(`return everyRun(() => {
      const jobs = {
        token: 0, isHeld: false, results: 0,
        claim() { return !this.isHeld && this.results === 0 && (this.isHeld = true) && ++this.token; },
        expire() { this.isHeld = false; },
        complete(token = this.token) { if (token === this.token) this.results += 1; },
      };
      const worker = async (connect) => {
        const token = await connect("jobs", jobs).claim();
        if (token) await connect("jobs", jobs).${complete};
      };
      const check = () => { if (jobs.results > 1) throw new Error("done twice"); };
      return { handlers: { A: worker, B: worker, ${clock} }, check, isDone: () => jobs.results === 1 };
    }, allKinds);`);
  const clock = /`(clock: .*?)`/.exec(textOf("own-limits"))![1]!;
  expect(await verdictWith("", "complete()")).toMatch(/^✓/);
  expect(await verdictWith(clock, "complete()")).toMatch(/^✗ done twice/);
  expect(await verdictWith(clock, "complete(token)")).toMatch(/^✓/);
});

test("the finished `sell` passes the test of the chapter's last cell", async () => {
  const lastTest = textOf("your-function").split("await tell")[1]!;
  const code = stripTypeScriptTypes(`${listingOf("own-limits")}; const verdict = ${lastTest}`);
  expect(await run(`${code}; return verdict;`)).toMatch(/^✓ .*at most 1$/);
});

test("a search that is too large gives no verdict", async () => {
  expect(await verdictOn(pay, "", "allKinds, { runsMax: 5 }")).toMatch(/^\? no verdict in 5 runs/);
});

test("the cause of a stand-in's Refusal reaches the handler", async () => {
  const setUp = `const duplicate = Object.assign(new Error("duplicate"), { code: "23505" });
    Events.prototype.insert = function (id) {
      if (this.ids.has(id)) throw new Refusal("duplicate key", { cause: duplicate });
      this.ids.add(id);
    }`;
  const webhook = (code: string): string =>
    `try { await db.insert(id); } catch (error) { if (error.code === "${code}") return; } await provider.pay();`;
  expect(await verdictOn(webhook("23505"), setUp, "[answer]")).toMatch(/^✓/);
  expect(await verdictOn(webhook("other"), setUp, "[answer]")).toMatch(/^✗ paid twice[^]*refused: duplicate key/);
});

test("a call that has timed out can take effect after its retry", async () => {
  const webhook = "if (await db.insert(id)) await provider.pay().catch(() => provider.pay()); else throw new Error();";
  expect(await verdictOn(webhook)).toMatch(/^✗ (?:paid twice[^]*times out[^]*takes effect late)/);
});

test("a crash stops all branches of a handler, and runs no catch", async () => {
  const verdict = await run(`return everyRun(() => {
    let ends = 0;
    const A = async (connect) => {
      const db = connect("db", new Events());
      await Promise.all([1, 2].map((id) => db.has(id).finally(() => (ends += id))));
    };
    const check = () => { if (ends > 5) throw new Error("a dead branch went on"); };
    return { handlers: { A }, check, isDone: () => ends > 0 };
  }, [answer, crash, lateOrLost]);`);
  expect(verdict).toMatch(/^✓ .*at most 1$/);
});

test("a handler that has answered is not started again, so a crash loses its background work", async () => {
  const verdict = await verdictOn("if (await db.insert(id)) void provider.pay(id);", "", "[answer, crash, lateOrLost]");
  expect(verdict).toMatch(/^✗ acknowledged, but never paid[^]*provider\.pay\("e1"\) is sent; A crashes\n/);
});
