/** Each notebook's declared check, repeated with one thing more at a time, gives the results in `records/`. */
import { testWidenings, widenedInGate } from "./widening";

testWidenings((id) => id !== widenedInGate);
