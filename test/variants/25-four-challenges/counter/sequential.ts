// Is sequential code, and the hub sends only one number: the sum of all that the receiver did not add itself.
import { sequential } from "distlab";
import type { ChallengeConfig } from "distlab";

type Sums = { [source: string]: number };

const without = (sums: Sums, left: string): number =>
  Object.entries(sums).reduce((total, [source, sum]) => (source === left ? total : total + sum), 0);

export const server = ({ servers }: ChallengeConfig) =>
  sequential({
    state: (saved: Sums | null) => ({ sums: saved ?? {} }),
    *main(node) {
      while (true) {
        yield* node.sleep(320);
        const sums = yield* node.local((state) => state.sums);
        for (const to of node.self === servers[0] ? servers.slice(1) : [servers[0]!]) {
          yield* node.send(to, { kind: "sum", sum: without(sums, to) });
        }
      }
    },
    requests: {
      add: ({ amount }: { amount: number }, node) =>
        node.local(({ sums }, out) => {
          sums["own"] = (sums["own"] ?? 0) + amount;
          out.save(sums);
        }),
      sum: ({ sum }: { sum: number }, node, from) =>
        node.local(({ sums }, out) => {
          sums[from] = Math.max(sums[from] ?? 0, sum);
          out.save(sums);
        }),
      read: (_request: {}, node) => node.local(({ sums }) => without(sums, "")),
    },
  });
