/** Answers that use up memory or time under `distlab grade`, whose submissions cannot be trusted. */
import { hostileAnswers } from "./answers";
import { isInGate, testHostileAnswers } from "./test-answers";

testHostileAnswers("under grade", hostileAnswers.filter(isInGate));
