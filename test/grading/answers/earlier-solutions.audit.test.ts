/** The stores of earlier releases still get all points. */
import { isStore, played, testSolutions } from "./earlier-solutions";

testSolutions(played.filter(isStore));
