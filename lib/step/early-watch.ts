/**
 * Loaded with `distlab`, before the code that imports it: `const { random } = Math` and
 * `import { randomInt } from "node:crypto"` then get wrappers that detect calls from handlers. `distlab/core` leaves
 * this out, because it goes into other people's programs.
 */
import { watchForGood } from "./machine";

watchForGood();
