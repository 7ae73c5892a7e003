/** Judges `14-raft-election/no-randomness`: any prediction gives its points. */
import { grading } from "distlab";

export default grading.prediction({
  choices: ["about 150 ms", "about 300 ms", "about a second", "never, within 10 seconds"],
  right: "never, within 10 seconds",
  hints: [
    "Sketch what happens at the moment when the four timers fire. Which server can still give its vote to another one?",
    "How many votes does each candidate get? And what happens after that?",
  ],
  outcome:
    "Never. All four timers fire at the same moment, and each server votes for itself, so no candidate gets a majority. Then the same happens again. With 5 ms of randomness in the timeouts there is a leader after a third of a second.",
});
