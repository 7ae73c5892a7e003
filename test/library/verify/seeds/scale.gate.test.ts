/** With all its timers up to 1,000 times as long, a broken protocol is still caught, and its repair still passes. */
import { testWithTimers } from "./scale";

testWithTimers([1, 1000]);
