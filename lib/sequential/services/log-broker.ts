/** A broker with one topic of one partition, and the committed offset of one consumer group. */
import { checkCount, OptionError, optionNames, refuseUnknown } from "../../options/errors";
import { notYet, service } from "../service";
import type { Service } from "../service";
import { call } from "../steps";
import type { Steps } from "../steps";

/** The calls to a broker. */
export interface LogBrokerCalls {
  /** Gives the record's offset. A retry appends the record again. */
  append(record: string): Steps<number>;
  /** The next records from this offset on. At the end of the log it waits for one. */
  poll(offset: number): Steps<string[]>;
  /** A late retry can set the offset back. */
  commit(offset: number): Steps;
  /** The offset that was committed last; 0 at first. */
  committed(): Steps<number>;
}

/** Options of `logBroker`. */
export interface LogBrokerOptions {
  /** The records, or how many there are: `#0`, `#1` and so on. Default: none. */
  readonly records?: number | readonly string[];
  /** The most records that one poll returns. Default 4. */
  readonly batch?: number;
}

type Topic = { records: string[]; committed: number };

/**
 * A broker. Its view shows where the log ends, the committed offset and the lag.
 * @example
 * const broker = logBroker({ records: 3 });
 * const shop = sequential(() => broker.at("broker").append("lamp"));
 * simulate({ protocol: { shop, broker } }).states.broker?.records; // → ["#0", "#1", "#2", "lamp"]
 */
export function logBroker(options: LogBrokerOptions = {}): Service<Topic, LogBrokerCalls> {
  refuseUnknown("", options, optionNames<LogBrokerOptions>({ records: true, batch: true }));
  const { records = 0, batch = 4 } = options;
  if (typeof records === "number") checkCount("records", records, 0);
  else if (!Array.isArray(records)) throw new OptionError("records", records, "a number, or a list of texts");
  checkCount("batch", batch, 1);
  const first =
    typeof records === "number" ? Array.from({ length: records }, (_, offset) => `#${offset}`) : [...records];
  const requests = {
    append: (topic: Topic, { record }: { record: string }) => ({ offset: topic.records.push(record) - 1 }),
    poll(topic: Topic, { offset }: { offset: number }) {
      checkCount("offset", offset, 0);
      return offset < topic.records.length ? topic.records.slice(offset, offset + batch) : notYet;
    },
    commit: (topic: Topic, { offset }: { offset: number }) => void (topic.committed = offset),
    committed: (topic: Topic) => ({ offset: topic.committed }),
  };
  return {
    ...service({ name: "broker", state: { records: first, committed: 0 }, requests }),
    view: ({ records: { length: end }, committed }) => ({ fields: { end, committed, lag: end - committed } }),
    at: (node) => ({
      append: (record) => offsetOf(call(node, { kind: "append", record })),
      poll: (offset) => call(node, { kind: "poll", offset }),
      commit: (offset) => call(node, { kind: "commit", offset }),
      committed: () => offsetOf(call(node, { kind: "committed" })),
    }),
  };
}

/** Unwraps the offset. Replies carry it in a named field, so that diagrams label it. */
function* offsetOf(reply: Steps<{ offset: number }>): Steps<number> {
  return (yield* reply).offset;
}
