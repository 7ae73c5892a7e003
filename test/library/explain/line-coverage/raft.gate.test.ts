/** What *Show code* shows of Raft: the paper's rules, as they ran, and only the extensions that a run uses. */
import { readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, relative } from "node:path";
import ts from "typescript";
import { build } from "esbuild";
import { beforeAll, expect, test } from "vitest";
import type * as Library from "distlab";
import { withCounters } from "../../../../lib/explain/line-coverage/counters";
import type { CodeFile } from "../../../../lib/explain/line-coverage/model";
import {
  filesUsedBy,
  hasRules,
  isProtocolFile,
  protocolName,
} from "../../../../lib/explain/line-coverage/protocol-file-titles";
import { keyLinesOf } from "../../../../lib/explain/line-coverage/effects";
import { rulesOf } from "../../../../lib/explain/line-coverage/hits-to-lines";
import type { linesOfRun } from "../../../../lib/explain/line-coverage/replay-with-counters";
import { lazy } from "../../../support/lazy";

const protocols = join(import.meta.dirname, "../../../../lib/protocols");
const files = new Map<string, CodeFile>();
/** The library as a kernel has it: with counters in Raft's files. */
let counted: typeof Library & { linesOfRun: typeof linesOfRun };

beforeAll(async () => {
  const contents = ["../sim", "./index", "../explain/line-coverage/replay-with-counters"]
    .map((path) => `export * from "${path}";`)
    .join("");
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: protocols },
    bundle: true,
    write: false,
    platform: "node",
    packages: "external",
    plugins: [
      {
        name: "counters",
        setup: ({ onLoad }) =>
          onLoad({ filter: /protocols[\\/]raft[\\/]/ }, ({ path }) => {
            const below = relative(protocols, path).replaceAll("\\", "/");
            if (!hasRules(below)) return undefined;
            const name = protocolName(below);
            const { file, code } = withCounters(ts, { name, text: readFileSync(path, "utf8") }, `"${name}"`);
            files.set(name, file);
            return { contents: code.replaceAll("__ran?.", "globalThis.__ran?."), loader: "ts" };
          }),
      },
    ],
  });
  const module = { exports: {} as typeof counted };
  new Function("module", "require", outputFiles[0]!.text)(module, createRequire(import.meta.url));
  counted = module.exports;
});

const book = (name: string) => ({ kind: "put", key: "seat", value: name }) as const;
const whoseSeat = { kind: "get", key: "seat" } as const;
type Operations = NonNullable<Library.ClientOptions["operations"]>;

/** Chapter 15's first run: the leader is cut off with Sam's booking, and a new one takes Ben's. */
function stepsOf(options: Library.RaftOptions = {}, samsNext: Operations = [], make = counted.raft) {
  const { linesOfRun, partition, simulate, withClients } = counted;
  const run = simulate({
    protocol: withClients(make({ members: 5, firstLeader: "A", ...options }), {
      Sam: { operations: [book("Sam"), ...samsNext], pauseMs: [120, 120], timeoutMs: 500 },
      Ben: { operations: [book("Ben")], pauseMs: [480, 480], servers: ["C", "D", "E"] },
    }),
    faults: [partition([["A", "B", "Sam"]], { atMs: 100, healAtMs: 700 })],
    network: { latencyMs: 5 },
    seed: 3,
    untilMs: 2000,
  });
  const lines = linesOfRun(run);
  expect(lines.differsAt).toBeUndefined();
  const ran = lines.files.map((name) => files.get(name as string)!);
  return lines.steps
    .filter(({ node }) => node.length === 1)
    .map((step) => ({
      event: run.trace.events[step.event]!,
      fields: step.changes.map(({ field }) => field),
      keyLines: keyLinesOf(ran, step).map(({ line, isEffect }) => `${isEffect ? "* " : ""}${line.text.trim()}`),
      rules: rulesOf(ran, step).map(({ file, rule }) => ({ file: ran[file]!.name, ...ran[file]!.rules[rule]! })),
    }));
}

type Steps = ReturnType<typeof stepsOf>;

const plainRun = lazy(() => stepsOf());
const withRead = lazy(() => stepsOf({}, [whoseSeat]));
const withLease = lazy(() => stepsOf({ reads: "lease" }, [whoseSeat]));
const withChange = lazy(() => stepsOf({}, [{ kind: "changeMembers", members: ["A", "C", "D", "E"] }]));

const filesIn = (steps: Steps): string[] =>
  [...new Set(steps.flatMap(({ rules }) => rules.map(({ file }) => file)))].toSorted();

/** A boot puts the state together, and the machine applies what is committed. */
const always = ["raft", "raft-election", "raft/key-value", "raft/start"];

function openings(steps: Steps): string[] {
  const lines = steps.flatMap(({ event, rules: [first] }) => {
    if (event.kind !== "deliver" && event.kind !== "timer") return [];
    const cause = event.kind === "timer" ? event.timer : (event.message as Library.RaftMessage).kind;
    return `${cause}: ${first!.name} in ${first!.file}`;
  });
  return [...new Set(lines)].toSorted();
}

const figure2 = [
  "AppendEntries: appendEntries in raft",
  "AppendEntriesReply: appendEntriesReply in raft",
  "ClientRequest: clientRequest in raft",
  "RequestVote: requestVote in raft",
  "RequestVoteReply: requestVoteReply in raft",
  "election: electionTimeout in raft",
  "heartbeat: heartbeat in raft",
];

test("each step opens on the paper's rule, under its name", () => {
  expect(openings(plainRun())).toEqual(figure2);
});

test("a leader's commit opens on the majority rule and the new commit index, without the dispatcher", () => {
  const { keyLines } = plainRun().find(
    ({ event, fields }) => event.kind === "deliver" && fields.includes("commitIndex"),
  )!;
  expect(keyLines).toContain("const index = committedIndex(this.members(), state.matchIndex);");
  expect(keyLines).toContain("* state.commitIndex += 1;");
  expect(keyLines.join()).not.toContain("this.leads(");
  expect(keyLines.length).toBeLessThan(15);
});

test("each change after the boot has a line, and a log's entries go by their indexes", () => {
  const steps = plainRun().filter(({ event }) => event.kind !== "start");
  for (const { fields, keyLines } of steps) {
    const effects = keyLines.filter((line) => line.startsWith("*")).join();
    for (const [name] of fields.flatMap((field) => [...field.matchAll(/^\w+/g)])) expect(effects).toContain(name);
  }
  expect(steps.flatMap(({ fields }) => fields).find((field) => field.startsWith("log"))).toBe("log[1]");
});

test("a read changes nothing about that, and opens on the rule for reads", () => {
  expect(openings(withRead())).toEqual([...figure2, "ClientRequest: clientRequest in raft/reads"].toSorted());
});

test("a run without extensions runs every rule of raft.ts, and after the boot no other but the machine's", () => {
  const steps = plainRun();
  const ran = new Set(steps.flatMap(({ rules }) => rules.flatMap(({ file, from }) => (file === "raft" ? from : []))));
  const neverRan = files.get("raft")!.rules.filter(({ name, from }) => name !== "constructor" && !ran.has(from));
  // The complete server reads its members from its state.
  expect(neverRan.map(({ name }) => name)).toEqual(["members"]);
  expect(filesIn(steps.filter(({ event }) => event.kind !== "start"))).toEqual(["raft", "raft/key-value"]);
});

test.each<[string[], () => Steps]>([
  [[], plainRun],
  [["raft/pre-vote"], () => stepsOf({ preVote: true })],
  [["raft/snapshots"], () => stepsOf({ snapshotAfter: 2 })],
  [["raft/reads"], withRead],
  [["raft/reads"], withLease],
  [["raft/membership"], withChange],
])("only the extensions that a run uses take part in it: %j", (used, steps) => {
  expect(filesIn(steps())).toEqual([...always, ...used].toSorted());
});

test("a change of members is shown with the line that makes it", () => {
  const steps = withChange();
  const changing = steps.filter(({ event, fields }) => event.kind !== "start" && fields.includes("members"));
  expect(changing).not.toEqual([]);
  for (const { rules } of changing) expect(rules.map(({ name }) => name)).toContain("findMembers");
});

test("leases take part only where reads use them", () => {
  const usesLease = (steps: Steps): boolean =>
    steps.some(({ rules }) => rules.some(({ name }) => /Lease|mayVote/.test(name)));
  expect([usesLease(withRead()), usesLease(withLease())]).toEqual([false, true]);
});

test("Read the protocol opens chapter 15 on the paper's rules", () => {
  const { cells } = JSON.parse(readFileSync(join(protocols, "../../notebooks/15-raft-log.ipynb"), "utf8")) as {
    cells: { source: string[] }[];
  };
  const all = readdirSync(protocols, { recursive: true })
    .map((path) => String(path).replaceAll("\\", "/"))
    .filter(isProtocolFile)
    .map((path) => ({ name: `${protocolName(path)}.ts`, text: readFileSync(join(protocols, path), "utf8") }));
  expect(filesUsedBy(cells.map(({ source }) => source.join("")).join("\n"), all)[0]!.name).toBe("raft.ts");
});

test("a rule that was replaced is not shown, and a rule from a cell brings no extension along", () => {
  const steps = stepsOf({}, [], counted.raftLogWith({ isCommitted: (_entry, replicas) => replicas >= 3 }));
  const committing = steps.flatMap(({ rules }) => rules.filter(({ name }) => name === "advanceCommit"));
  expect(new Set(committing.map(({ file }) => file))).toEqual(new Set(["raft/log-rules"]));
  expect(filesIn(steps)).toEqual([...always, "raft/log-rules"].toSorted());
});
