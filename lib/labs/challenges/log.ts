/** A partitioned log: records get offsets that never change, and committed offsets never go back. */
import { printed } from "../../options/errors";
import type { AnyProtocol, Data, NodeId } from "../../protocol";
import { keyValueService } from "../../sequential";
import { isWhole, scored, serverOf } from "./challenge";
import type { Asked, Auditor, Cast, Challenge, Turn } from "./challenge";
import { crashAll, crashEvery, noNetwork, randomFaults } from "./faults";

type Request = { readonly partition: string } & (
  | { readonly kind: "append"; readonly record: string }
  | { readonly kind: "poll" | "commit"; readonly offset: number }
  | { readonly kind: "committed" }
);

/** A partition's end and committed offset, as clients have observed them when a request begins. */
interface Known {
  readonly end: number;
  readonly committed: number;
}

/** One partition, as clients have seen it. */
class Partition {
  known: Known = { end: 0, committed: 0 };
  private readonly appended = new Set<Data>();
  private readonly commits = new Set<Data>([0]);
  private readonly records = new Map<number, Data>();
  private readonly offsets = new Map<Data, number>();

  constructor(private readonly name: string) {}

  invoked(request: Request): void {
    if (request.kind === "append") this.appended.add(request.record);
    if (request.kind === "commit") this.commits.add(request.offset);
  }

  /** @returns what is wrong, as a sentence without its subject, the server */
  answered(request: Request, result: Data, before: Known): string | undefined {
    if (request.kind === "append") return this.acknowledged(request.record, result, before);
    if (request.kind === "poll") return this.polled(request.offset, result, before);
    const offset = request.kind === "commit" ? request.offset : result;
    const said = `says that the committed offset of ${this.name} is ${printed(result)}`;
    if (!this.commits.has(offset)) return `${said}, which no client has committed`;
    if (request.kind === "committed" && (offset as number) < before.committed)
      return `${said}, although it was already ${before.committed}`;
    this.known = { ...this.known, committed: Math.max(this.known.committed, offset as number) };
    return undefined;
  }

  private acknowledged(record: string, offset: Data, before: Known): string | undefined {
    if (!isWhole(offset)) return `answers an append with ${printed(offset)}; it must be the record's offset`;
    if (offset >= this.appended.size)
      return `gives "${record}" the offset ${offset} of ${this.name}, but the appends so far can only fill the offsets 0 to ${this.appended.size - 1}`;
    const fault = this.place(record, offset);
    if (fault || offset >= before.end) return fault;
    return `gives "${record}" the offset ${offset} of ${this.name}, although offset ${before.end - 1} was taken before that append began`;
  }

  private polled(offset: number, records: Data, before: Known): string | undefined {
    if (!Array.isArray(records)) return `answers a poll with ${printed(records)}; it must be a list of records`;
    if (records.length === 0 && offset < before.end)
      return `finds no record at offset ${offset} of ${this.name}, although a client had already been given offset ${before.end - 1}`;
    for (const [at, record] of (records as readonly Data[]).entries()) {
      const fault = this.appended.has(record)
        ? this.place(record, offset + at)
        : `finds ${printed(record)} in ${this.name}, which no client has appended there`;
      if (fault) return fault;
    }
    return undefined;
  }

  private place(record: Data, offset: number): string | undefined {
    const [other, elsewhere = offset] = [this.records.get(offset) ?? record, this.offsets.get(record)];
    const said = `says that ${printed(record)} is at offset ${offset} of ${this.name}`;
    if (other !== record) return `${said}, but a client was told that ${printed(other)} is there`;
    if (elsewhere !== offset) return `${said}, but a client was told that it is at offset ${elsewhere}`;
    this.records.set(offset, record);
    this.offsets.set(record, offset);
    this.known = { ...this.known, end: Math.max(this.known.end, offset + 1) };
    return undefined;
  }
}

const partitionNames = ["lamps", "desks"];

function auditor(cast: Cast): Auditor<Request> {
  const partitions = new Map(partitionNames.map((name) => [name, new Partition(name)]));
  const knownAtRequest = new Map<NodeId, Known>();
  return {
    invoked({ client, operation }) {
      const partition = partitions.get(operation.partition)!;
      partition.invoked(operation);
      knownAtRequest.set(client, partition.known);
    },
    answered({ client, operation, result = null }) {
      const fault = partitions.get(operation.partition)!.answered(operation, result, knownAtRequest.get(client)!);
      return fault && `${serverOf(cast, client)} ${fault}`;
    },
    missing(recent) {
      for (const name of cast.clients) {
        const isAnswered = (kind: string): boolean =>
          recent.some(
            ({ client, operation, returned }: Asked<Request>) =>
              client === name && operation.kind === kind && returned !== undefined,
          );
        const kind = ["append", "poll"].find((one) => !isAnswered(one));
        if (kind) return `${serverOf(cast, name)} answers no ${kind}`;
      }
      return undefined;
    },
  };
}

/** A client's notes have, for each partition, the offset up to which it has read. */
function next({ isBusy, choose, notes, unique }: Turn): Request {
  const chosen = isBusy
    ? choose([
        "in turn",
        "append",
        "append",
        "append",
        "poll",
        "poll",
        "poll",
        "replay",
        "commit",
        "committed",
      ] as const)
    : "in turn";
  const kind = chosen !== "in turn" ? chosen : notes["last"] === "append" ? "poll" : "append";
  const partition = choose(partitionNames);
  const offset = (notes[partition] ?? 0) as number;
  notes["last"] = kind;
  if (kind === "append") return { kind, partition, record: `r${unique}` };
  if (kind === "replay") return { kind: "poll", partition, offset: offset >> 1 };
  return kind === "committed" ? { kind, partition } : { kind, partition, offset };
}

/** The share of all records that the average client has not reached when the run ends, in per cent. */
function unreadShare(history: readonly Asked<Request>[]): number {
  const reached = new Map<string, number>();
  for (const { client, operation, result } of history) {
    if (operation.kind !== "poll" || !Array.isArray(result)) continue;
    const key = `${client} ${operation.partition}`;
    reached.set(key, Math.max(reached.get(key) ?? 0, operation.offset + result.length));
  }
  const records = history.filter(({ operation }) => operation.kind === "append").length;
  const clients = new Set(history.map(({ client }) => client)).size;
  return Math.round(100 - (100 * [...reached.values()].reduce((sum, end) => sum + end, 0)) / (records * clients));
}

const sound = { servers: 3, requests: 40, pauseMs: [1, 30], calmAtMs: 1500 } as const;
const faulty = { ...sound, calmAtMs: 3000, excusesSilence: true } as const;

export const log: Challenge<Request> = {
  rule: "the answers fit one log",
  answerWithinMs: 500,
  services: { kv: keyValueService({ durable: false }) as unknown as AnyProtocol },
  next,
  note(notes, request, result) {
    if (request.kind !== "poll" || !Array.isArray(result)) return;
    notes[request.partition] = Math.max((notes[request.partition] ?? 0) as number, request.offset + result.length);
  },
  auditor,
  levels: [
    {
      title: "One server",
      claim: "one server keeps a log and a committed offset for each partition",
      trials: [{ ...sound, title: "one server works without faults", servers: 1, runs: [3, 5] }],
    },
    {
      title: "Three servers",
      claim: "three servers keep the same logs and committed offsets",
      trials: [{ ...sound, title: "three servers work without faults", runs: [4, 12], calmAtMs: 2500 }],
    },
    {
      title: "Faults",
      claim: "crashes and a bad network lose no record, repeat none and leave no gap",
      trials: [
        {
          ...faulty,
          title: "all servers crash and restart, twice",
          runs: [1, 2],
          calmAtMs: 1500,
          faults: crashAll(0.2, 0.95),
        },
        { ...faulty, title: "the servers crash again and again", runs: [2, 6], calmAtMs: 6000, faults: crashEvery(11) },
        { ...faulty, title: "no server can reach another node for 3 s", runs: [1, 1], faults: noNetwork },
        { ...faulty, title: "servers and network fail at random", runs: [5, 30], faults: randomFaults("recovery") },
      ],
    },
    {
      title: "A long log",
      claim: "an operation takes few and short messages, however long the log is",
      trials: [
        {
          title: "three servers get about 600 requests",
          servers: 3,
          runs: [1, 1],
          requests: 1000,
          pauseMs: [20, 40],
          calmAtMs: 10_000,
          latencyMs: 5,
          score: ({ messages, characters, operations }, history) => [
            scored("messages per operation", messages / operations, "messages", 5),
            scored("characters per operation", Math.round(characters / operations), "characters", 300),
            scored("records not yet read", unreadShare(history as readonly Asked<Request>[]), "%", 25),
          ],
        },
      ],
    },
  ],
};
