/**
 * Repair: the vanishing hosts.
 *
 * A server that had paused wrote an old list after its lock had expired. The token is now a fencing token: once the
 * next holder has read the file, the file refuses all earlier holders. So a write succeeds only if no other write has
 * come between it and its read.
 */
import { sequential } from "distlab";
import type { SequentialNode, Steps } from "distlab";

function* acquire(node: SequentialNode): Steps<number> {
  for (;;) {
    const token = yield* node.call<number | null>("lock", { kind: "acquire", ttlMs: 1000 });
    if (token !== null) return token;
    yield* node.sleep([100, 300]);
  }
}

/** Returns false if the file has seen a later holder of the lock. */
function* tryToAdd(node: SequentialNode, host: string, epoch: number): Steps<boolean> {
  const hosts = yield* node.call<string[] | null>("zone", { kind: "read", epoch });
  if (hosts === null) return false;
  if (hosts.includes(host)) return true;
  return yield* node.call<boolean>("zone", { kind: "write", hosts: [...hosts, host], epoch });
}

export const server = () =>
  sequential({
    requests: {
      *addHost({ host }: { host: string }, node) {
        for (;;) {
          const token = yield* acquire(node);
          const isAdded = yield* tryToAdd(node, host, token);
          yield* node.call("lock", { kind: "release", token });
          if (isAdded) return;
        }
      },
    },
  });
