/** Judges `25-four-challenges/unique-ids` with the library's judge. */
import { grading } from "distlab";

export default grading.challenge("unique-ids", {
  difference:
    "The solution gives each server every nth number, and reserves 50 of them with one save. Its ids say nothing about " +
    "which came first. Ids that begin with the time do, roughly, but they are longer, and must cope with a clock that goes back.",
  levels: [
    {
      points: 2,
      hint: "What does one server know that no other server has?",
      hints: [
        "Each server has its own place in `servers`.",
        "Count the requests, and answer `count * servers.length + place`.",
      ],
    },
    {
      points: 2,
      hint: "What does the server wait for before it answers?",
      hints: [
        "Divide the numbers among the servers in advance.",
        "With every nth number for each server, no messages between servers are needed.",
      ],
    },
    {
      points: 3,
      hint: "What was on the server's disk at the moment when it first handed out this id?",
      hints: [
        "Only what you give to `out.save` survives a crash. It comes back as the second argument of `start`.",
        "Save the count before you answer, and do not rely on the clock.",
      ],
    },
    {
      points: 3,
      hint: "How many ids does one save cover, and what becomes of them in a crash?",
      hints: [
        "One save can promise that the count will stay below some limit.",
        "Save the end of a block of about 50 numbers, and continue from that end after a crash.",
      ],
    },
  ],
});
