/** Judges `25-four-challenges/log` with the library's judge. */
import { grading } from "distlab";

export default grading.challenge("log", {
  difference:
    "The solution claims an offset and stores its record in one compare-and-set, so its servers keep nothing that matters. " +
    "They compete for each offset, and a restarted server searches from 0. Kafka gives each partition one leader instead.",
  levels: [
    {
      points: 2,
      hint: "What has the client appended or committed before, and what is it told now?",
      hints: [
        "Begin with one key per partition, whose value is the list of its records.",
        "A key that was never written reads as null. Keep the committed offset under a second key.",
      ],
    },
    {
      points: 4,
      hint: "Between this server's read and its write, what did another server do?",
      hints: [
        "`kv.compareAndSet(key, old, next)` writes only if the key still has the value that you read.",
        "Read, compute, compare-and-set, and start again if that fails. A commit needs the same loop.",
      ],
    },
    {
      points: 3,
      hint: "If the server stops after any one of its calls, what do the other servers find?",
      hints: [
        "A call without an answer may have taken effect, and a crashed server never finishes its work.",
        "Let a single compare-and-set both choose the offset and store the record.",
      ],
    },
    {
      points: 3,
      hint: "Which of your messages grow with the log, and how many tries does an append need?",
      hints: [
        "Spread a partition over many keys, and remember where it last ended.",
        "Use one key per offset. Compare-and-set it from null, and try the next offset if it is taken.",
      ],
    },
  ],
});
