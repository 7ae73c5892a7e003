/**
 * The adversary and the oracles find real faults. Each of these was once in the library's protocols; it is put back into
 * a copy of the source, and the subject, unchanged, must fail with the seed that a search has found.
 */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { compileFunction } from "node:vm";
import { context } from "esbuild";
import type { BuildContext, PluginBuild } from "esbuild";
import { beforeAll, expect, test } from "vitest";

const root = join(import.meta.dirname, "../../..");

interface KnownFault {
  readonly fault: string;
  readonly subject: string;
  readonly oracle: string;
  /** After a change to the adversary, `firstFailure` of subject.ts finds a new one. */
  readonly seed: number;
  /** Below lib/protocols. */
  readonly file: string;
  /** Text of the repair, and what stood in its place. */
  readonly undo: readonly (readonly [repair: string, before: string])[];
}

const faults: readonly KnownFault[] = [
  {
    fault: "a refusal of an old term confirms a read",
    subject: "raft",
    oracle: "linearizable as a key-value store",
    seed: 1114,
    file: "raft/reads.ts",
    undo: [["confirms ? request.round : 0", "request.round"]],
  },
  {
    fault: "a late copy of a change of members is applied again",
    subject: "raft, with changing members",
    oracle: "each change of members happens once",
    seed: 326,
    file: "raft/membership.ts",
    undo: [["session !== undefined && serial <= session.serial", "false"]],
  },
  {
    fault: "a replica that sends news is taken for up to date",
    subject: "multiLeader, keep all",
    oracle: "the contract's safety",
    seed: 475,
    file: "replication/multi-leader.ts",
    undo: [["isNews && wasBehind &&", "false &&"]],
  },
  {
    fault: "two view changes make PBFT execute a request twice",
    subject: "pbft",
    oracle: "the contract's safety",
    seed: 190,
    file: "byzantine/pbft.ts",
    undo: [["isRepetition ? null : request", "request"]],
  },
  {
    fault: "one stand-in counts for several replicas",
    subject: "quorumStore, sloppy",
    oracle: "W copies of what is acknowledged",
    seed: 976,
    file: "replication/quorum-store.ts",
    undo: [["if (from === owner) return true;", "return true;"]],
  },
  {
    fault: "a restarted client of a chain counts from 1 again",
    subject: "chainReplication",
    oracle: "linearizable as a register",
    seed: 30,
    file: "replication/chain-replication.ts",
    undo: [["saved?.serial ?? 0", "0"]],
  },
  {
    fault: "a replica of a chain does not ask for its gap",
    subject: "chainReplication",
    oracle: "answered in the end",
    seed: 10,
    file: "replication/chain-replication.ts",
    undo: [['out.send(from, { kind: "Gap", position: state.log.length })', "undefined"]],
  },
  {
    fault: "a copy of a write brings an old value back",
    subject: "multiLeader, last write wins",
    oracle: "regular at each replica",
    seed: 177,
    file: "replication/multi-leader.ts",
    undo: [["ownField(state.latest, client) ?? -Infinity", "-Infinity"]],
  },
];

function sourceWith({ file, undo }: KnownFault): string {
  let source = readFileSync(join(root, "lib/protocols", file), "utf8");
  for (const [repair, before] of undo) {
    expect(source.split(repair), `${file} has this once: ${repair}`).toHaveLength(2);
    source = source.replace(repair, before);
  }
  return source;
}

/** The file that the next bundle has in place of the repaired one. */
let faulty: { readonly path: string; readonly contents: string } | undefined;
/** One bundler for all faults, since it then parses the library only once. */
let bundler: BuildContext<{ write: false }>;

beforeAll(async () => {
  bundler = await context({
    stdin: {
      contents: 'export * from "./index"; export * from "./subject";',
      resolveDir: join(root, "test/library/protocols/subjects"),
    },
    bundle: true,
    write: false,
    platform: "node",
    packages: "external",
    alias: { distlab: join(root, "lib/index.ts") },
    logLevel: "error",
    plugins: [
      {
        name: "the fault",
        setup({ onLoad }: PluginBuild) {
          onLoad({ filter: /[\\/]protocols[\\/]/ }, ({ path }) =>
            path === faulty?.path ? { contents: faulty.contents, loader: "ts" } : undefined,
          );
        },
      },
    ],
  });
  return () => bundler.dispose();
});

/** The failure of the subject, in a copy of the library with the fault. */
async function failureWith(known: KnownFault): Promise<string | undefined> {
  faulty = { path: join(root, "lib/protocols", known.file), contents: sourceWith(known) };
  const { outputFiles } = await bundler.rebuild();
  const copy = {
    exports: {} as typeof import("../protocols/subjects") & typeof import("../protocols/subjects/subject"),
  };
  const given = {
    module: copy,
    require: createRequire(import.meta.url),
    __dirname: root,
    __filename: import.meta.filename,
  };
  compileFunction(outputFiles[0]!.text, Object.keys(given))(...Object.values(given));
  return copy.exports.judge(copy.exports.subjects[known.subject]!, known.seed).wrong;
}

test.each(faults)("$fault", async (known) => {
  expect(await failureWith(known)).toMatch(new RegExp(`^${known.oracle}: `));
});
