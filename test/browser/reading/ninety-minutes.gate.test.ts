/** One part of the ninety-minute lesson, with a clicker. */
import { testParts } from "./ninety-minutes";

testParts((words) => words === "An election");
