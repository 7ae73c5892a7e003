/**
 * Loaded with the library, before the code that imports it: `const { random } = Math` and
 * `import { randomInt } from "node:crypto"` then get functions that tell when a handler calls them.
 */
import { watchForGood } from "./machine";

watchForGood();
