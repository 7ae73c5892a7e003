/** Every other hostile answer under `distlab grade`. */
import { hostileAnswers } from "./answers";
import { isInGate, testHostileAnswers } from "./test-answers";

testHostileAnswers(
  "under grade",
  hostileAnswers.filter((answer) => !isInGate(answer)),
);
