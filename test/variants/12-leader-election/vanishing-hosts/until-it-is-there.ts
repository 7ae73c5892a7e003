// Ignores the result of the write, and repeats until a read shows the host.
import { sequential } from "distlab";
import type { SequentialNode, Steps } from "distlab";

function* acquire(node: SequentialNode): Steps<number> {
  for (;;) {
    const token = yield* node.call<number | null>("lock", { kind: "acquire", ttlMs: 1000 });
    if (token !== null) return token;
    yield* node.sleep([100, 300]);
  }
}

export const server = () =>
  sequential({
    requests: {
      *addHost({ host }: { host: string }, node) {
        while (!(yield* node.call<string[]>("zone", { kind: "read" })).includes(host)) {
          const epoch = yield* acquire(node);
          const hosts = yield* node.call<string[] | null>("zone", { kind: "read", epoch });
          if (hosts && !hosts.includes(host))
            yield* node.call("zone", { kind: "write", hosts: [host, ...hosts], epoch });
          yield* node.send("lock", { kind: "release", token: epoch });
        }
      },
    },
  });
