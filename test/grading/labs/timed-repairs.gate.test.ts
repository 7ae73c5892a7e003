/** The report on the watchdog's stub tells of the time that a start takes. */
import { testCause, watchdog } from "./timed-repairs";

testCause(watchdog, "stub", /5 s into a start that takes 12 s.* Hint: Each restart throws away a start/);
