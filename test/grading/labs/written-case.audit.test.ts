/** The failing runs that the labs and repairs show. */
import { labs } from "./lab-ids";
import { testShownRuns } from "./shown-runs";

for (const id of labs) testShownRuns(id);
