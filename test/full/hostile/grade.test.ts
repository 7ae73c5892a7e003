/** Every hostile answer under `distlab grade`, whose submissions cannot be trusted. */
import { hostileAnswers } from "../../hostile/answers";
import { testHostileAnswers } from "../../hostile/test-answers";

testHostileAnswers("under grade", hostileAnswers);
