/** The lengths of timers between those of scale.gate.test.ts. */
import { testWithTimers } from "./scale";

testWithTimers([10, 100]);
