// Handlers that push a shard straight to its newest owner, and stay silent instead of refusing.
import type { Out, Protocol } from "distlab";

type Owners = { [shard: string]: string };
type Shard = { number: number; values: { [key: string]: string }; done: { [client: string]: number } };
type Disk = { held: { [shard: string]: Shard }; leaving: { [shard: string]: Shard }; got: { [shard: string]: number } };
type State = { self: string; maps: Owners[]; disk: Disk };
type Message =
  | { kind: "get" | "append"; id: number; shard: string; key: string; value: string }
  | { kind: "ok"; id: number; result: Owners[] | { ok: true; value: string } }
  | { kind: "maps" }
  | { kind: "take"; key: string; shard: Shard }
  | { kind: "taken"; key: string; number: number };
type Effects = Out<Message, "poll", Disk>;

const copy = <Value>(value: Value): Value => JSON.parse(JSON.stringify(value));
const without = (all: Disk["held"], key: string) => Object.fromEntries(Object.entries(all).filter(([k]) => k !== key));

function handOver({ self, maps, disk }: State, out: Effects): void {
  for (const [key, shard] of Object.entries(disk.held)) {
    const number = maps.length - 1;
    if (number <= shard.number || maps[number]![key] === self) continue;
    disk.leaving[key] = { ...copy(shard), number };
    disk.held = without(disk.held, key);
    out.save(disk); // frozen
  }
  for (const [key, shard] of Object.entries(disk.leaving)) {
    const to = maps[shard.number]?.[key];
    if (to) out.send(to, { kind: "take", key, shard });
  }
}

export const server = ({ first }: { first: Owners }): Protocol<State, Message, "poll", Disk> => ({
  name: "group",
  start(self, saved, out) {
    const mine = Object.keys(first).filter((key) => first[key] === self);
    const held = Object.fromEntries(mine.map((key) => [key, { number: 0, values: {}, done: {} }]));
    out.setTimer("poll", [1, 100]);
    return { self, maps: [copy(first)], disk: saved ? copy(saved) : { held, leaving: {}, got: {} } };
  },
  onTimer(_state, _timer, out) {
    out.send("controller", { kind: "maps" });
    out.setTimer("poll", [150, 250]);
  },
  onMessage(state, message, from, out) {
    const { disk } = state;
    if (message.kind === "ok" && Array.isArray(message.result)) {
      if (message.result.length > state.maps.length) state.maps = message.result;
      handOver(state, out);
    } else if (message.kind === "take") {
      const { key, shard } = message;
      if (shard.number > (disk.got[key] ?? 0)) {
        disk.got[key] = shard.number;
        disk.held[key] = copy(shard);
        out.save(disk); // installed
      }
      out.send(from, { kind: "taken", key, number: shard.number });
    } else if (message.kind === "taken") {
      if (disk.leaving[message.key]?.number !== message.number) return;
      disk.leaving = without(disk.leaving, message.key);
      out.save(disk);
    } else if (message.kind === "get" || message.kind === "append") {
      const { id, key } = message;
      const shard = disk.held[message.shard];
      if (!shard) return;
      if (message.kind === "append" && id > (shard.done[from] ?? 0)) {
        shard.values[key] = (shard.values[key] ?? "") + message.value;
        shard.done[from] = id;
        out.save(disk);
      }
      out.send(from, { kind: "ok", id, result: { ok: true, value: shard.values[key] ?? "" } });
    }
  },
});
