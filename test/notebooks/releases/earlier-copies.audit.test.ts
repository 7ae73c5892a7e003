/** A reader's edited copies of released chapters are updated to the live ones: nothing is lost, and a sample runs. */
import { copyInGate, testEarlierCopies } from "./earlier-copies";

testEarlierCopies((copy) => copy !== copyInGate);
