/**
 * A run that is shown against a wrong answer must not fail the solution too. Only shrinking can make such a run, since
 * the solution passes all that the checks play themselves. The shrunk runs of labs are in `labs/shown-runs.ts`.
 */
import { gateExercise, testShownRuns } from "./evidence";

testShownRuns(gateExercise);
