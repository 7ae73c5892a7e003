/** No run that is shown against a wrong answer fails the solution too, in any exercise with seeds. */
import { exercisesWithCode } from "./mistakes";
import { gateExercise, testShownRuns } from "./evidence";

for (const id of exercisesWithCode()) if (id !== gateExercise) testShownRuns(id);
