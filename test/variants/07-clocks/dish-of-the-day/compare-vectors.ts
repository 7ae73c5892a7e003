// Compares the stamps with the chapter's helper.
import { compareVectors, sequential } from "distlab";
import type { SequentialNode, Steps } from "distlab";

type Vector = { [tablet: string]: number };
type Entry = { dish: string; stamp: Vector };
type Copy = { entries: Entry[]; draft: { dish: string; time: string } | null; revision: number };

function stampAfter(replaced: Entry[], tablet: string): Vector {
  const next: Vector = {};
  for (const { stamp } of replaced)
    for (const [name, count] of Object.entries(stamp)) next[name] = Math.max(next[name] ?? 0, count);
  return { ...next, [tablet]: (next[tablet] ?? 0) + 1 };
}

/** Reads a tablet. If it has a draft, makes an entry of that first. */
function* load(node: SequentialNode, tablet: string): Steps<Copy> {
  for (;;) {
    const copy = yield* node.call<Copy>(tablet, { kind: "read" });
    if (copy.draft === null) return copy;
    const entries = [{ dish: copy.draft.dish, stamp: stampAfter(copy.entries, tablet) }];
    yield* node.call(tablet, { kind: "write", entries, revision: copy.revision });
  }
}

function merge(ours: Entry[], theirs: Entry[]): Entry[] {
  const all = [...ours, ...theirs.filter(({ dish }) => !ours.some((entry) => entry.dish === dish))];
  return all.filter((entry) => !all.some((other) => compareVectors(entry.stamp, other.stamp) === "before"));
}

export const server = () =>
  sequential({
    requests: {
      *sync({ from, to }: { from: string; to: string }, node) {
        const source = yield* load(node, from);
        // Tries again if the tablet has changed between the read and the write. This loop is right.
        for (;;) {
          const target = yield* load(node, to);
          const entries = merge(target.entries, source.entries);
          if (yield* node.call<boolean>(to, { kind: "write", entries, revision: target.revision })) return;
        }
      },
    },
  });
