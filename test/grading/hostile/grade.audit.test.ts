/** Every hostile answer under `distlab grade`, whose submissions cannot be trusted. */
import { hostileAnswers } from "./answers";
import { testHostileAnswers } from "./test-answers";

const sample = ["lists without end", "an endless loop", "buffers without end"];

testHostileAnswers("under grade", hostileAnswers, sample);
