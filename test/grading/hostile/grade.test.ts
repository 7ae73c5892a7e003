/** Every hostile answer under `distlab grade`, whose submissions cannot be trusted. */
// @module-tag release
import { hostileAnswers } from "./answers";
import { testHostileAnswers } from "./test-answers";

testHostileAnswers("under grade", hostileAnswers);
