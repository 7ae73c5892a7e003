// Is sequential code on a tree with two hubs, and each message also acknowledges the other direction.
import { sequential } from "distlab";
import type { ChallengeConfig } from "distlab";

/** What is to be sent to a neighbour, how much of that it has, and how much of its own list has arrived. */
type Link = { outbox: number[]; confirmed: number; received: number };
type State = { values: number[]; links: { [neighbour: string]: Link } };
type Sync = { start: number; values: number[]; received: number };

export function server({ servers }: ChallengeConfig) {
  const hubs = servers.slice(0, 2);
  const hubOf = (name: string) => hubs[servers.indexOf(name) % hubs.length]!;
  const neighboursOf = (self: string) =>
    servers.filter(
      (other) =>
        other !== self &&
        (hubOf(self) === other || (hubs.includes(self) && (hubs.includes(other) || hubOf(other) === self))),
    );
  const linkTo = (state: State, name: string) => (state.links[name] ??= { outbox: [], confirmed: 0, received: 0 });
  function spread(state: State, self: string, from: string, values: number[]): void {
    state.values.push(...values);
    for (const to of neighboursOf(self)) if (to !== from) linkTo(state, to).outbox.push(...values);
  }
  return sequential({
    state: (): State => ({ values: [], links: {} }),
    *main(node) {
      while (true) {
        yield* node.sleep(110);
        yield* node.local((state, out) => {
          for (const to of neighboursOf(node.self)) {
            const { outbox, confirmed, received } = linkTo(state, to);
            out.send(to, { kind: "sync", start: confirmed, values: outbox.slice(confirmed), received });
          }
        });
      }
    },
    requests: {
      broadcast: ({ value }: { value: number }, node) => node.local((state) => spread(state, node.self, "", [value])),
      read: (_request: {}, node) => node.local((state) => state.values),
      sync: ({ start, values, received }: Sync, node, from) =>
        node.local((state) => {
          const link = linkTo(state, from);
          const news = values.slice(link.received - start);
          link.received += news.length;
          link.confirmed = Math.max(link.confirmed, received);
          spread(state, node.self, from, news);
        }),
    },
  });
}
