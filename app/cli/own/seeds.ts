/** Runs `distlab seeds`. */
import { remarksOfBoth } from "distlab";
import type { Context } from "../context";
import { exitCodes } from "../errors";
import type { Told, Tried } from "../seeds-thread";
import { bar, StatusLine } from "../terminal";
import { withModule } from "./bundle";
import { Pool } from "./pool";

export interface SeedsFlags {
  /** The first seed and how many. */
  readonly from: number;
  readonly seeds: number;
  /** The number of worker threads. */
  readonly jobs: number;
  readonly adversary?: true;
  readonly json?: true;
  readonly open?: true;
}

/** The most seeds per chunk: few enough that the progress bar keeps moving. */
const chunkMax = 50;
/** As many failing runs are shrunk as `checkSeeds` would. */
const shrunkMax = 5;

export function seeds(file: string, flags: SeedsFlags, context: Context): Promise<number> {
  return withModule(file, context, (url) => check(url, file, flags, context));
}

async function check(url: string, file: string, flags: SeedsFlags, context: Context): Promise<number> {
  const chunks = chunksOf(flags);
  const pool = new Pool(
    context.root,
    { url, isAttacked: flags.adversary === true },
    Math.min(flags.jobs, chunks.length),
    file,
  );
  let interrupted = false;
  const release = context.onInterrupt(() => {
    interrupted = true;
    void pool.end();
  });
  try {
    const found = await tryAll(pool, chunks, flags, context);
    if (interrupted) return stopped(found, context);
    const told = await pool.tell(found, alikeOf(found));
    if (interrupted) return stopped(found, context);
    print(found, told, flags, context);
    return found.failing.length === 0 ? exitCodes.done : exitCodes.failed;
  } finally {
    release();
    await pool.end();
  }
}

function chunksOf({ from, seeds: count, jobs }: SeedsFlags): readonly (readonly number[])[] {
  const size = Math.max(1, Math.min(chunkMax, Math.ceil(count / (4 * jobs))));
  return Array.from({ length: Math.ceil(count / size) }, (_, chunk) => {
    const first = from + chunk * size;
    return Array.from({ length: Math.min(size, from + count - first) }, (_seed, index) => first + index);
  });
}

async function tryAll(
  pool: Pool,
  chunks: readonly (readonly number[])[],
  { seeds: count }: SeedsFlags,
  context: Context,
): Promise<Tried> {
  const line = new StatusLine(context.error);
  let found: Tried = { total: 0, failing: [], neverHeld: [], notJudged: [], remarks: [], events: 0 };
  try {
    await pool.tryAll(chunks, (tried) => {
      found = together(found, tried);
      const { total, failing } = found;
      line.show(`${bar(total / count)} ${total} of ${count} seeds, ${failing.length} failed`);
    });
  } finally {
    line.clear();
  }
  return found;
}

/** Merges the results of two chunks. A property never held only if it never held in both. */
function together(one: Tried, other: Tried): Tried {
  return {
    total: one.total + other.total,
    failing: [...one.failing, ...other.failing].toSorted((left, right) => left.seed - right.seed),
    neverHeld: one.total === 0 ? other.neverHeld : one.neverHeld.filter((name) => other.neverHeld.includes(name)),
    notJudged: [...new Set([...one.notJudged, ...other.notJudged])],
    remarks: one.total === 0 ? other.remarks : remarksOfBoth(one.remarks, other.remarks),
    events: one.events + other.events,
  };
}

/** The first few seeds that violate the same property as the first failure. */
function alikeOf({ failing }: Tried): readonly number[] {
  const alike = failing.filter(({ property }) => property === failing[0]!.property);
  return alike.slice(0, shrunkMax).map(({ seed }) => seed);
}

function print(found: Tried, told: Told, { json }: SeedsFlags, { out }: Context): void {
  const { total, failing, events, remarks } = found;
  if (json) {
    const passed = total - failing.length;
    out.line(
      JSON.stringify(
        { total, passed, failing, events, replay: told.replay, ...(remarks.length === 0 ? {} : { remarks }) },
        null,
        2,
      ),
    );
    return;
  }
  out.line(told.text);
  if (failing.length > 0) out.line(`\n${told.replay}`);
}

function stopped({ total, failing }: Tried, { out }: Context): number {
  out.line(`stopped after ${total} seeds, of which ${failing.length} failed`);
  return exitCodes.interrupted;
}
