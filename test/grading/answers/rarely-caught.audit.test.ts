/** No wrong answer to any other exercise needs a rare input to be caught. */
import { exercisesWithCode } from "./mistakes";
import { gateExercises, testWrongAnswers } from "./rarely-caught";

for (const id of exercisesWithCode()) if (!gateExercises.includes(id)) testWrongAnswers(id);
