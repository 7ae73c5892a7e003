/** `explore` agrees with the oracle, with every third combination of options. */
import { testSettings } from "./settings";

testSettings((index) => index % 3 === 0);
