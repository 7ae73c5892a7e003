/** The rules that stop a command apply to the code that can change a verdict, however it is reached, and to no other. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { Context } from "../../../app/cli/context";
import { typeErrorsOf } from "../../../app/cli/user-file/type-errors";

const header = `import { always, checkSeeds, explore, fail, sequential, service } from "distlab";
import type { Protocol, World } from "distlab";
import { range, soldOut } from "./helpers.js"; import * as bank from "./bank"; import { both } from "claims";
type State = { count: number; role: "leader" | "follower" };
const isLow = (n: number) => n < 5 || "too high", count = (world: World<State>) => world.state("A")!.count;
const flag = (name: string): string | boolean => process.env[name] ?? false;
const start = (): State => ({ count: 0, role: "leader" });
function* save() { yield 1; }
`;
const node = (body: string): string =>
  `const protocol: Protocol<State, null> = { name: "A", members: ["A"], start, onMessage(state) { ${body} } };`;
const claim = (expression: string): string => `always<State>("claim", (world) => ${expression});`;
const gateway = "class Gateway { calls = 0; limit = 1; charge() { this.calls++; } total() { return this.calls; } }";

const lost = /sentence/;
const outer = /which a node changes/;
const slips: [string, string, RegExp][] = [
  ["a sentence in a claim", claim("isLow(count(world)) && true"), lost],
  ["in its helper", `const all = (w: World<State>) => isLow(count(w)) && true; ${claim("all(world)")}`, lost],
  ["in a package of the workspace", claim("both(count(world))"), lost],
  ["given to a factory", `const of = (f: () => boolean) => always("a", () => f()); of(() => isLow(1) && true);`, lost],
  ["from a list", `for (const f of [() => isLow(1) && true]) always("a", f);`, lost],
  ["through map", `[() => isLow(1) && true].map((f) => always("a", f));`, lost],
  [
    "in a check",
    `${node("")} checkSeeds({ run: () => ({ protocol }), check: (run) => isLow(run.events) && true });`,
    lost,
  ],
  ["a field in a handler", node("state.count = state.cuont;"), /'cuont'/],
  ["a value", claim('world.state("A")!.role !== "leeder"'), /"leeder"/],
  ["a field of a result", `${node("")} void explore({ protocol }).violaton;`, /'violaton'/],
  ["in the options", `${node("")} const c = { drops: 1 }; explore({ protocol, firings: c.dorps });`, /'dorps'/],
  ["a generator", "function* pay() { save(); } sequential(function* () { yield* pay(); });", /never run/],
  ["a counter", `let n = 0; const add = () => n++; ${node("add();")} ${claim("count(world) >= n")}`, outer],
  ["a list", `const log: number[] = []; ${node("log.push(1);")} ${claim("count(world) >= log.length")}`, outer],
  ["another module's counter", `${node("bank.charge();")} ${claim("count(world) >= bank.charges")}`, outer],
  ["an instance", `${gateway} const g = new Gateway(); ${node("g.charge();")} ${claim("g.total() < 2")}`, outer],
  [
    "a stand-in that is passed in",
    `${gateway} const g = new Gateway(); ${claim("g.calls < 2")}
    const shop = (pay: Gateway) => service({ state: {}, requests: { buy: () => pay.charge() } }); shop(g);`,
    outer,
  ],
  [
    "a closure",
    `function counter() { let n = 0; return { add: () => n++, read: () => n }; } const c = counter();
    ${node("c.add();")} ${claim("c.read() < 2")}`,
    outer,
  ],
];

const rightCode: [string, string][] = [
  ["JavaScript helpers", `${node("state.count = range()[0]; soldOut();")} ${claim("count(world) < range()[1]")}`],
  [
    "a flag",
    `if (flag("V")) console.log(1); ${node('if (flag("V")) state.count++;')} ${claim("protocol.members!.length > 0")}`,
  ],
  ["a result that a handler ignores", `function pay() { isLow(1); return true; } ${node("pay();")}`],
  ["slips in other code", "save(); void start().cuont; void (isLow(1) && true);"],
  ["a generator of promises", `${node("void Promise.all(save());")}`],
  ["a field that a call has changed", node('state.role = "leader"; start(); void (state.role === "follower");')],
  [
    "helpers that fail",
    `const low = (n: number) => n < 5 || fail("high"); ${claim("[low(1), low(2)].every(Boolean) && low(3)")}`,
  ],
  [
    "a memo of both",
    `const memo = new Map<number, number>(); const twice = (n: number) => memo.get(n) ?? (memo.set(n, 2 * n), 2 * n);
    ${node("state.count = twice(1);")} ${claim("twice(count(world)) < 9")}`,
  ],
  [
    "a field that no node changes",
    `${gateway} const g = new Gateway(); ${node("g.charge();")} ${claim("count(world) < g.limit")}`,
  ],
  [
    "a list that is filled while loading",
    `const names: string[] = []; function add(list: string[], name: string) { list.push(name); return name; }
    const first = add(names, "A"), others = ["B"].map((name) => add(names, name));
    ${node("add([], first + others[0]);")} ${claim("count(world) < names.length")}`,
  ],
  [
    "local variables",
    `function sum(list: number[]) { let n = 0; for (const one of list) n += one; return n; }
    ${node("const seen = [1]; seen.push(2); state.count = sum(seen);")} ${claim("sum([count(world)]) < 9")}`,
  ],
];

const cwd = realpathSync(mkdtempSync(join(tmpdir(), "distlab-slips-")));
const cases = [...slips, ...rightCode];
let hiding: readonly { file: string; message: string }[];

beforeAll(() => {
  const files = {
    "helpers.js": `export const range = ({ min = 100, max } = {}) => [min, max ?? 3 * min];
      export function soldOut() { const error = new Error("sold out"); error.code = "SOLD_OUT"; return error; }`,
    "bank.ts": "export let charges = 0; export const charge = () => charges++;",
    "claims/index.ts": `const isLow = (n: number) => n < 5 || "too high";\nexport const both = (n: number) => isLow(n) && true;`,
    "main.ts": `${cases.map((_, index) => `import "./${index}";`).join("\n")}\nvoid process;`,
    ...Object.fromEntries(cases.map(([, code], index) => [`${index}.ts`, header + code])),
  };
  for (const folder of ["claims", "node_modules"]) mkdirSync(join(cwd, folder));
  symlinkSync(join(cwd, "claims"), join(cwd, "node_modules/claims"), "junction");
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  ({ hiding } = typeErrorsOf("main.ts", {}, { cwd, root: join(import.meta.dirname, "../../..") } as Context));
});
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

const messagesIn = (...names: string[]): string[] =>
  hiding.filter(({ file }) => names.includes(file)).map(({ message }) => message);
const fileOf = (title: string): string =>
  title === "in a package of the workspace"
    ? join("claims", "index.ts")
    : `${cases.findIndex(([one]) => one === title)}.ts`;

test.each(slips)("stops: %s", (title, _code, message) => {
  expect(messagesIn(fileOf(title))).toEqual([expect.stringMatching(message)]);
});

test.each(rightCode)("allows %s", (title) => {
  expect(messagesIn(fileOf(title), "helpers.js")).toEqual([]);
});
