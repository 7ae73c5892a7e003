/** Judges `09-sharding/one-more-node`: any prediction gives its points. */
import { grading } from "distlab";

export default grading.prediction({
  choices: [
    "by remainder 1%, on the ring 1%",
    "by remainder 50%, on the ring 1%",
    "by remainder 99%, on the ring 1%",
    "by remainder 99%, on the ring 50%",
  ],
  right: "by remainder 99%, on the ring 1%",
  hints: [
    "When keys are placed by remainder, a key stays put only if its hash leaves the same remainder when divided by 99 and by 100. For how many of the numbers from 0 to 9,899 is that true?",
    "On the ring, the new machine takes its share of the keys. Do any other keys move?",
  ],
  outcome:
    "By remainder, 99% of the keys move: of the numbers from 0 to 9,899, only the first 99 have the same remainder when divided by 99 and by 100. On the ring, 1% move. That is the new machine's share, so no rule can move fewer.",
});
