/** `explore` agrees with the oracle, with the combinations of options that ticks.test.ts leaves out. */
import { testSettings } from "./settings";

testSettings((index) => index % 3 !== 0);
