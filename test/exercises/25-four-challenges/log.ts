/**
 * A partitioned log.
 *
 * Every server runs the protocol that `server` returns, and any server may be asked about any partition. Without
 * faults, it answers within 500 ms. Each handler below returns the result.
 *
 *   append { partition, record }   result: the record's offset. Offsets count from 0 in each partition, without gaps.
 *   poll { partition, offset }     result: the records from that offset on. You may stop early, but if a client has
 *                                  been given this offset or a later one before, there must be at least one record.
 *   commit { partition, offset }   needs no result. An offset below the committed one changes nothing.
 *   committed { partition }        result: the highest offset that was committed, or 0.
 *
 * Each record is a unique string and keeps its offset. It is in the log exactly once or, if its append got no answer,
 * at most once. The node "kv" is a linearizable key-value service that never crashes. A call to it takes effect
 * once, however often `sequential` retries it.
 *
 * Stage 1: one server, no faults.
 * Stage 2: three servers, no faults. A message between them, or to "kv", takes 1 to 15 ms.
 * Stage 3: such messages are lost, copied and delayed, and servers pause, crash and restart. Requests need no
 *   answer then. Within 5 s after the last fault, every server must answer appends and polls again.
 * Stage 4: three servers get about 600 requests. Par is 5 messages and 300 characters of JSON per request, counting
 *   the messages among the servers and "kv". Polls must keep up too: in the end, the average client may have 25 % of
 *   the records left to read.
 *
 * Requests run at the same time. Whatever they share belongs in `state`, and is used through `node.local`.
 */
import { keyValueService, sequential } from "distlab";
import type { ChallengeConfig } from "distlab";

const kv = keyValueService().at("kv");

export const server = ({ servers }: ChallengeConfig) =>
  sequential({
    state: () => ({}),
    requests: {
      *append({ partition, record }: { partition: string; record: string }, node) {
        void [servers, record, node];
        return yield* kv.read(partition);
      },
      *poll({ partition, offset }: { partition: string; offset: number }, node) {
        void [offset, node];
        return yield* kv.read(partition);
      },
      *commit({ partition, offset }: { partition: string; offset: number }) {
        void offset;
        yield* kv.read(partition);
      },
      *committed({ partition }: { partition: string }) {
        return yield* kv.read(partition);
      },
    },
  });
